package io.doudou.management.console;

import io.doudou.api.Internal;
import io.doudou.codec.tree.Json;
import io.doudou.http.Request;

import java.util.Set;

/**
 * Hides the messages of exceptions, which may quote users' data, from a request without a login.
 */
@Internal
public final class ErrorTexts {

    private static final String HIDDEN =
            "Shown only on this machine; set GDD_MANAGE_USER and GDD_MANAGE_PASS, or"
                    + " GDD_MANAGE_ROLE.";

    private static final Set<String> MEMBERS = Set.of("error", "failure");

    private ErrorTexts() {}

    /** A page as a request without a login gets it. This machine needs no token for it. */
    public static Json hiddenFromOtherMachines(Request request, Json page) {
        return ConsoleAccess.isLocal(request) ? page : hidden(page);
    }

    /** A copy of a health report or a list of queues, with all its members. */
    static Json hidden(Json json) {
        if (json instanceof Json.Elements(var elements)) {
            return new Json.Elements(elements.stream().map(ErrorTexts::hidden).toList());
        }
        if (!(json instanceof Json.Members)) {
            return json;
        }
        var copy = Json.object();
        json.members()
                .forEach((name, value) ->
                        copy.put(
                                name,
                                MEMBERS.contains(name) ? new Json.Text(HIDDEN) : hidden(value)));
        return copy;
    }
}
