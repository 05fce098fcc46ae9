package io.doudou.management;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.Subscription;
import io.doudou.fault.Fault;
import io.doudou.hosted.ProgramLoader;
import io.doudou.http.Surface.Mounted;
import io.doudou.http.Surface.Subscribed;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * A subscription under the name that an operator calls it by: that of its queue, or without one its
 * topic behind a colon, as in {@code :orders}, and {@code :orders:2} for the second.
 *
 * @param program the one for which its receiver works, if programs share the process
 */
record NamedQueue(
        String name, Subscription subscription, boolean isShared, @Nullable ProgramLoader program) {

    /**
     * The node's subscriptions, and then the queues that its outboxes keep. A queue that it both
     * serves and keeps is listed twice under one name, with separate dead letters.
     */
    static List<NamedQueue> of(Mounted application) {
        var queues = new ArrayList<>(of(application.subscriptions()));
        for (var stored : application.storedQueues()) {
            var name = stored.queue().orElseGet(() -> unnamed(stored.topic(), 1));
            queues.add(new NamedQueue(name, new StoredSubscription(stored), false, null));
        }
        return queues;
    }

    /** One for each queue and topic, however many members this node has in it. */
    private static List<NamedQueue> of(List<Subscribed> subscriptions) {
        var queues = new ArrayList<NamedQueue>();
        var unnamed = new HashMap<String, Integer>();
        var seen = new HashSet<List<String>>();
        for (var each : subscriptions) {
            var topic = each.subscription().topic();
            var name =
                    each.queue()
                            .orElseGet(() -> unnamed(topic, unnamed.merge(topic, 1, Integer::sum)));
            if (seen.add(List.of(name, topic))) {
                queues.add(new NamedQueue(name, each.subscription(), each.isShared(), null));
            }
        }
        return queues;
    }

    private static String unnamed(String topic, int number) {
        return ":" + topic + (number == 1 ? "" : ":" + number);
    }

    NamedQueue in(@Nullable ProgramLoader owner) {
        return new NamedQueue(name, subscription, isShared, owner);
    }

    /** Without a queue, only the program's name keeps a replay from another's receiver. */
    NamedQueue amongOthers() {
        return program != null && name.startsWith(":") && stored().isEmpty()
                ? new NamedQueue(program.program() + name, subscription, isShared, program)
                : this;
    }

    String topic() {
        return subscription.topic();
    }

    Optional<StoredQueue> stored() {
        return subscription instanceof StoredSubscription view
                ? Optional.of(view.queue())
                : Optional.empty();
    }

    DeadLetters deadLetters() {
        return subscription
                .deadLetters()
                .orElseThrow(() ->
                        new Fault(409, "events.not-kept", "This broker keeps no dead letters."));
    }
}
