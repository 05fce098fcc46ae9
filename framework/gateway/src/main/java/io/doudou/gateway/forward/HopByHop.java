package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.http.FieldList;
import io.doudou.http.text.HeaderNames;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The headers that describe one connection, and are not passed on (RFC 9110, 7.6.1). */
final class HopByHop {

    /** With them go those that the server and the client write themselves. */
    private static final NameSet NAMES =
            new NameSet(
                    "connection",
                    "content-length",
                    "expect",
                    "host",
                    "http2-settings",
                    "keep-alive",
                    "proxy-authenticate",
                    "proxy-authorization",
                    "proxy-connection",
                    "te",
                    "trailer",
                    "transfer-encoding",
                    "upgrade");

    private HopByHop() {}

    static boolean has(String name) {
        return NAMES.has(name);
    }

    /**
     * A copy with only the headers that are meant for the other end, and are not in {@code more}.
     */
    static FieldList without(HeaderList headers, NameSet more) {
        var kept = new FieldList();
        for (int i = 0; i < headers.count(); i++) {
            if (!NAMES.has(headers.name(i)) && !more.has(headers.name(i))) {
                kept.add(headers.name(i), headers.value(i));
            }
        }
        return kept;
    }

    /** Removes the further headers that {@code Connection} names. */
    static void removeNamed(HeaderList headers) {
        for (var name : members(headers, HeaderNames.CONNECTION)) {
            if (!NAMES.has(name)) {
                headers.remove(name);
            }
        }
    }

    /** The members of a header that is a list. */
    static List<String> members(HeaderList headers, String name) {
        if (headers.get(name) == null) {
            return List.of();
        }
        var members = new ArrayList<String>();
        for (var value : headers.all(name)) {
            for (var member : value.split(",", -1)) {
                members.add(member.strip());
            }
        }
        return Collections.unmodifiableList(members);
    }
}
