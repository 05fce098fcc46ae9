package io.doudou.http.client;

import io.doudou.selector.Selector.Outcome;

/** What the end of an attempt says about its node. */
enum Verdict {
    /** A status below 400. */
    SUCCEEDED(Outcome.ANSWERED),
    /** A status of 4xx, or the overload of a service behind the node. */
    REFUSED(Outcome.ANSWERED),
    /** The node was overloaded, and did no work. */
    SHED(Outcome.ANSWERED),
    /** The node does not have the method. */
    NO_METHOD(Outcome.ANSWERED),
    /** A status of 5xx, an unreadable response, or none in time. */
    FAILED(Outcome.FAILED),
    /** The response broke off. */
    CUT(Outcome.UNREACHABLE),
    /** The node could not be reached, or went away. */
    LOST(Outcome.UNREACHABLE),
    /** The attempt gave up a suspect node, which is avoided only until it responds. */
    ABANDONED(Outcome.ANSWERED),
    /** The caller had no free connection. */
    NO_CONNECTION(Outcome.ANSWERED),
    /** Nothing: the call was cancelled, a filter ended it, or there was no node. */
    NONE(Outcome.ANSWERED);

    private final Outcome outcome;

    Verdict(Outcome outcome) {
        this.outcome = outcome;
    }

    /** The same for selectors. */
    Outcome outcome() {
        return outcome;
    }

    /** Whether a retry elsewhere only moves the load, and adds none. */
    boolean isFailover() {
        return this == LOST || this == ABANDONED || this == NO_CONNECTION;
    }
}
