package io.doudou.http.text;

import java.nio.charset.StandardCharsets;

/**
 * Interns common header names, so that they are found from their bytes without allocating a string.
 * Other names are legal; each costs a new string.
 */
public final class HeaderNames {

    public static final String ACCEPT = "Accept";
    public static final String ACCEPT_ENCODING = "Accept-Encoding";
    public static final String ACCEPT_RANGES = "Accept-Ranges";
    public static final String CONNECTION = "Connection";
    public static final String CONTENT_LENGTH = "Content-Length";
    public static final String CONTENT_TYPE = "Content-Type";
    public static final String COOKIE = "Cookie";
    public static final String EXPECT = "Expect";
    public static final String HOST = "Host";
    public static final String ORIGIN = "Origin";
    public static final String TRACE_PARENT = "traceparent";
    public static final String TRACE_STATE = "tracestate";

    /** The status of a method's {@code Reply} or {@code Created}, in the response of an RPC. */
    public static final String REPLY_STATUS = "Doudou-Status";

    public static final String TRANSFER_ENCODING = "Transfer-Encoding";
    public static final String REQUEST_ID = "X-Request-ID";

    private static final String[] KNOWN = {
        ACCEPT,
        ACCEPT_ENCODING,
        CONNECTION,
        CONTENT_LENGTH,
        CONTENT_TYPE,
        COOKIE,
        EXPECT,
        HOST,
        ORIGIN,
        TRACE_PARENT,
        TRACE_STATE,
        TRANSFER_ENCODING,
        REQUEST_ID,
        "Accept-Language",
        "Authorization",
        "Cache-Control",
        MeantRoute.HEADER,
        "Doudou-Trace",
        "If-Modified-Since",
        "If-None-Match",
        "Pragma",
        "Range",
        "Referer",
        "Sec-Fetch-Dest",
        "Sec-Fetch-Mode",
        "Sec-Fetch-Site",
        "Upgrade-Insecure-Requests",
        "User-Agent",
        "Micro-Endpoint",
        "Micro-Error",
        "Micro-Id",
        "Micro-Method",
        "Micro-Service",
        "Timeout",
        "X-Forwarded-For",
        "X-Forwarded-Proto",
        "X-Request-Timeout",
    };

    // The table size: a power of two, several times the number of names, to avoid collisions.
    private static final int SLOTS = 256;
    private static final String[][] TABLE = table();

    private HeaderNames() {}

    /** The name that the bytes spell in any case; a new string when it is not a known one. */
    public static String of(byte[] bytes, int length) {
        for (var name : TABLE[slot(bytes[0], bytes[length - 1], length)]) {
            if (matches(name, bytes, length)) {
                return name;
            }
        }
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    }

    private static boolean matches(String name, byte[] bytes, int length) {
        if (name.length() != length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if ((name.charAt(i) | 0x20) != (bytes[i] | 0x20)) {
                return false;
            }
        }
        return true;
    }

    private static int slot(int first, int last, int length) {
        return (first | 0x20) * 5 + (last | 0x20) * 3 + length * 11 & SLOTS - 1;
    }

    private static String[][] table() {
        var table = new String[SLOTS][0];
        for (var name : KNOWN) {
            var slot = slot(name.charAt(0), name.charAt(name.length() - 1), name.length());
            var more = java.util.Arrays.copyOf(table[slot], table[slot].length + 1);
            more[more.length - 1] = name;
            table[slot] = more;
        }
        return table;
    }
}
