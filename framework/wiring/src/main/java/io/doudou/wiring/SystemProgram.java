package io.doudou.wiring;

import io.doudou.system.QueueOfTopic;
import io.doudou.system.SystemOptions;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the contract and the classes of one program say about its place in a system.
 *
 * @param name that of its module's folder
 * @param services the names under which it registers
 * @param calls the names of the services for which it has a client
 * @param routes its public ones
 * @param admits the programs that its methods admit by name
 * @param traits whatever else decides how it is wired
 */
public record SystemProgram(
        String name,
        Set<String> services,
        Set<String> calls,
        List<PublicRoute> routes,
        Set<String> admits,
        Events events,
        Set<Trait> traits) {

    /**
     * A route that a gateway forwards.
     *
     * @param pattern verb and path, without the names of variables
     * @param method such as {@code Orders.getOrder}
     */
    public record PublicRoute(String pattern, String service, String method) {}

    /** The topics that a program publishes and receives, and the queues in which it does. */
    public record Events(Set<String> published, Set<String> received, Set<QueueOfTopic> queues) {}

    /** A property of a program. */
    public enum Trait {
        GATEWAY,
        /** It signs the tokens of users, so all others fetch its public keys. */
        ISSUER,
        /** Its outbox has the queues, so it can keep events for one that has not subscribed yet. */
        KEEPS_EVENTS,
        /** Its broker posts events to the ports of their subscribers. */
        POSTS_EVENTS,
        /** It has routes that no contract of the system describes. */
        UNKNOWN_ROUTES,
        /** It computes the name of a service that it calls. */
        UNKNOWN_CALLS,
        /** It computes the name of a topic or a queue that it subscribes to. */
        UNKNOWN_QUEUES,
        /** It publishes to topics that no contract names. */
        UNKNOWN_TOPICS,
        /** It compares what it does with {@link SystemOptions#WIRING}. */
        CHECKS_WIRING
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether it has a client of one of the other's services. */
    boolean calls(SystemProgram other) {
        return !Collections.disjoint(calls, other.services);
    }

    /** The queues of the other that get its events. */
    Stream<QueueOfTopic> queuesAt(SystemProgram other) {
        return other.events.queues().stream()
                .filter(it -> has(Trait.UNKNOWN_TOPICS) || events.published().contains(it.topic()));
    }

    /** Whether it may open a connection to the other's main port. */
    boolean mayReach(SystemProgram other) {
        if (equals(other)
                || calls(other)
                || has(Trait.UNKNOWN_CALLS)
                || other.has(Trait.UNKNOWN_ROUTES)
                || other.has(Trait.ISSUER)) {
            return true;
        }
        return (has(Trait.GATEWAY) && !other.routes.isEmpty())
                || (has(Trait.POSTS_EVENTS) && mayPublishTo(other));
    }

    private boolean mayPublishTo(SystemProgram other) {
        var received = other.events.received();
        if (other.has(Trait.UNKNOWN_QUEUES)) {
            return has(Trait.UNKNOWN_TOPICS) || !events.published().isEmpty();
        }
        return has(Trait.UNKNOWN_TOPICS)
                ? !received.isEmpty()
                : !Collections.disjoint(events.published(), received);
    }
}
