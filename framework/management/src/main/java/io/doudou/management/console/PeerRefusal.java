package io.doudou.management.console;

import java.util.Arrays;
import java.util.Optional;

/**
 * Why a node does not answer another. Only the name of the constant is sent: a refusal is not
 * sealed, so the text that users see must be our own.
 */
enum PeerRefusal {
    HAS_LOGIN(
            "It has a login, and this node has none. Give all nodes the same GDD_MANAGE_USER and"
                    + " GDD_MANAGE_PASS, or a login and the same GDD_MANAGE_KEY."),
    HAS_NO_LOGIN(
            "It has no login, so it cannot prove that it belongs to this system. Give all nodes the"
                    + " same GDD_MANAGE_USER and GDD_MANAGE_PASS, or a login and the same"
                    + " GDD_MANAGE_KEY."),
    HAS_NO_KEY("With GDD_MANAGE_ROLE, all nodes need the same GDD_MANAGE_KEY to ask each other."),
    OTHER_KEY(
            "It has another GDD_MANAGE_KEY, or without one another GDD_MANAGE_USER or"
                    + " GDD_MANAGE_PASS. Give all nodes the same."),
    NOT_LOCAL(
            "Without a login, it shows this and makes changes only for programs of its own user and"
                    + " machine. Give all nodes the same GDD_MANAGE_USER and GDD_MANAGE_PASS."),
    STALE("It got the change too late or twice, or has restarted. Try again."),
    UNKNOWN_QUESTION("It runs an older release, which cannot answer this.");

    final String message;

    PeerRefusal(String message) {
        this.message = message;
    }

    static Optional<PeerRefusal> named(String name) {
        return Arrays.stream(values()).filter(each -> each.name().equals(name)).findFirst();
    }
}
