package io.doudou.management.console;

import io.doudou.codec.tree.Json;

import java.util.Locale;

/** A node that has not answered, and why. */
record Missing(Peer peer, Reason reason, String message) implements Reply {

    /** In lower case, these are the values of {@code reason} in the console's JSON. */
    enum Reason {
        HANGS,
        UNREACHABLE,
        REFUSES,
        OLDER,
        OFF,
        FOREIGN,
        DEAD,
        INVALID;

        /** Whether the node is probably not serving either. */
        boolean isOutage() {
            return this == HANGS || this == UNREACHABLE || this == DEAD;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Json json() {
        return Json.object()
                .put("node", peer.id())
                .put("services", Json.texts(peer.services()))
                .put("reason", reason.word())
                .put("message", message);
    }
}
