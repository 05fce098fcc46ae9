package io.doudou.http.text;

import io.doudou.call.HeaderList;

/**
 * The header with which a program says that its client certificate only proves the connection,
 * because it makes the call for another caller.
 *
 * <p>A request without it has the certificate's owner as its caller, so other programs need not
 * know it. Only that owner writes to the connection, so the header needs no proof of its origin.
 * Its name begins like that of a gateway's mark, because earlier releases remove such headers from
 * the requests of outside clients, and do not pass them on as metadata.
 */
public final class CertificateMark {

    public static final String HEADER = "Doudou-Gateway-Certificate";

    private static final String CONNECTION = "connection";
    private static final String CALLER = "caller";

    /** Gateways of all releases send it, and never call for themselves. */
    private static final String FORWARDED = "Doudou-Gateway";

    private CertificateMark() {}

    /** Says that the certificate is not the caller. */
    public static void withhold(HeaderList headers) {
        headers.set(HEADER, CONNECTION);
    }

    /** Says that the certificate is the caller, although a gateway forwards the request. */
    public static void lend(HeaderList headers) {
        headers.set(HEADER, CALLER);
    }

    /** Whether the owner of the connection's certificate is the caller of a request. */
    public static boolean isCaller(HeaderList headers) {
        return headers.get(HEADER) == null
                ? headers.get(FORWARDED) == null
                : headers.all(HEADER).stream().allMatch(CALLER::equals);
    }
}
