package io.doudou.gateway.forward;

/** What the gateway does with a request. */
public sealed interface Match {

    /** A service responds. */
    record Forward(Entry entry, Destination destination) implements Match {}

    /** The handler of the entry responds. */
    record Local(Entry entry) implements Match {}

    /**
     * The server names the verbs of the path, as for its own routes: with 204 to {@code OPTIONS},
     * and else with 405.
     */
    record Verbs(String allow) implements Match {}
}
