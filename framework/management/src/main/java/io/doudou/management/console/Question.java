package io.doudou.management.console;

import io.doudou.codec.tree.Json;

import java.util.Arrays;
import java.util.Optional;

/**
 * What one node asks another, or itself.
 *
 * @param isTrusted whether the user for whom it is asked gets users' data and may change something
 */
record Question(Kind kind, Json arguments, boolean isTrusted) {

    /** The names of the constants are sent to other nodes, also to those of other releases. */
    enum Kind {
        ABOUT,
        MAP,
        SERVICE,
        DOCUMENT,
        SETTINGS,
        CONTRACTS,
        TRACES,
        TRACE,
        DEAD_LETTERS,
        PROGRESS,
        REPLAY,
        LOG_LEVEL,
        THREADS,
        PROFILE;

        /** Whether it is answered only for a trusted user. */
        boolean isPrivate() {
            return switch (this) {
                case ABOUT, MAP, SERVICE, DOCUMENT, SETTINGS -> false;
                case CONTRACTS,
                        TRACES,
                        TRACE,
                        DEAD_LETTERS,
                        PROGRESS,
                        REPLAY,
                        LOG_LEVEL,
                        THREADS,
                        PROFILE ->
                        true;
            };
        }

        boolean isChange() {
            return this == REPLAY || this == LOG_LEVEL || this == PROFILE;
        }
    }

    /** Reads a question; empty if a later release has added its kind. */
    static Optional<Question> read(Json json) {
        return Arrays.stream(Kind.values())
                .filter(kind -> kind.name().equals(json.at("kind").text()))
                .findFirst()
                .map(kind -> new Question(kind, json.at("arguments"), json.at("trusted").isTrue()));
    }

    Json json() {
        return Json.object()
                .put("kind", kind.name())
                .put("arguments", arguments)
                .put("trusted", isTrusted);
    }

    String text(String name) {
        return arguments.at(name).text();
    }

    Question untrusted() {
        return new Question(kind, arguments, false);
    }

    /** A copy that only the node of this answer accepts, and only once. */
    Question withTicketOf(Answer earlier) {
        return new Question(kind, arguments.copy().put("ticket", earlier.ticket()), isTrusted);
    }
}
