package io.doudou.gateway.forward;

import java.util.Map;

/** What the gateway does with a request. */
public sealed interface Match {

    /** A service responds. */
    record Forward(Entry entry, Destination destination) implements Match {}

    /**
     * The handler of the entry responds.
     *
     * @param variables the path variables that it sees
     */
    record Local(Entry entry, Map<String, String> variables) implements Match {}

    /**
     * The server names the verbs of the path, as for its own routes: with 204 to {@code OPTIONS},
     * and else with 405.
     */
    record Verbs(String allow) implements Match {}
}
