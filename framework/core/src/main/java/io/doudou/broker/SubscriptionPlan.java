package io.doudou.broker;

import io.doudou.api.Internal;
import io.doudou.broker.Listeners.Listener;
import io.doudou.call.once.OnceStore;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * Turns the listeners of a program into its subscriptions. The methods that share a topic and a
 * queue become one subscription, which keeps their events in order.
 */
@Internal
public final class SubscriptionPlan {

    private final Optional<OnceStore> store;
    private final Runnable onRepeat;
    private final ReleaseNumber defaults;

    /** Whether an event that lacks a value, and a tombstone, are dead letters. */
    private final boolean isExact;

    private SubscriptionPlan(Optional<OnceStore> store, Runnable onRepeat, Settings settings) {
        this.defaults = ProjectDefaults.of(settings);
        this.isExact = StricterRule.INCOMPLETE_EVENTS.binds(defaults);
        this.store = store;
        this.onRepeat = onRepeat;
    }

    /**
     * Returns one entry for each subscription.
     *
     * @param onRepeat runs on the thread of a delivery whose event has taken effect before
     * @param isStrict false to only warn of competing receivers that were possible before 0.4.0
     * @throws IllegalArgumentException when a name refers to a setting that is missing
     * @throws IllegalStateException when the listeners would lose or repeat events
     */
    @SuppressWarnings("exports") // Only the application has a store.
    public static List<Listener> of(
            List<Listeners> all,
            Optional<OnceStore> store,
            Runnable onRepeat,
            boolean isStrict,
            Settings settings) {
        var groups =
                all.stream().flatMap(each -> grouped(resolved(each, settings)).stream()).toList();
        QueueMembers.requireEqual(groups, isStrict);
        return groups.stream()
                .map(new SubscriptionPlan(store, onRepeat, settings)::listener)
                .toList();
    }

    /** The same for a program without settings. */
    @SuppressWarnings("exports")
    public static List<Listener> of(
            List<Listeners> all, Optional<OnceStore> store, Runnable onRepeat, boolean isStrict) {
        return of(all, store, onRepeat, isStrict, Settings.none());
    }

    /** Two settings may name the same topic. */
    private static List<Handler> resolved(Listeners listeners, Settings settings) {
        var declared = listeners.handlers();
        var handlers = declared.stream().map(each -> each.resolved(settings)).toList();
        for (int i = 0; i < handlers.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (!declared.get(i).topic().equals(declared.get(j).topic())) {
                    EventTypes.requireDistinguishable(handlers.get(j), handlers.get(i));
                }
            }
        }
        return handlers;
    }

    private static List<List<Handler>> grouped(List<Handler> handlers) {
        var groups = new ArrayList<List<Handler>>();
        for (var each : handlers) {
            groups.stream()
                    .filter(group -> belongsTo(each, group))
                    .findFirst()
                    .ifPresentOrElse(
                            group -> group.add(each),
                            () -> groups.add(new ArrayList<>(List.of(each))));
        }
        return groups;
    }

    private static boolean belongsTo(Handler handler, List<Handler> group) {
        var first = group.getFirst();
        return handler.kind().isPresent()
                && first.kind().isPresent()
                && handler.topic().equals(first.topic())
                && handler.terms().equals(first.terms())
                && !Handler.kinds(group).contains(handler.kindName());
    }

    private Listener listener(List<Handler> group) {
        var first = group.getFirst();
        var receiver = first.kind().isEmpty() ? receiver(first) : byKind(group);
        return new Listener(
                first.topic(), Tombstones.before(receiver, group, isExact), first.terms());
    }

    private Receiver byKind(List<Handler> group) {
        var receivers = new HashMap<String, Receiver>();
        group.forEach(each -> receivers.put(each.kindName(), receiver(each)));
        var topics = group.stream().map(each -> each.kind().orElseThrow().topic()).toList();
        return delivery -> {
            var kind = EventKinds.of(delivery.message());
            var receiver = receivers.get(kind);
            if (receiver != null) {
                receiver.receive(delivery);
            } else if (topics.stream().noneMatch(topic -> topic.declares(kind))) {
                throw EventKinds.unknown(delivery.topic(), kind);
            }
        };
    }

    private Receiver receiver(Handler handler) {
        var guard = handler.once().isEmpty() ? Handler.Guard.NONE : once(handler);
        var missing = new MissingValues(handler.foreign().omitsZeros(), isExact);
        var reading = new EventReading(missing, new CloudEventParts(defaults));
        return delivery -> handler.code().receive(delivery, reading, guard);
    }

    private Handler.Guard once(Handler handler) {
        var queue = handler.terms().queue();
        if (queue.isEmpty()) {
            throw new IllegalStateException(
                    "the subscription of %s has once(), but no queue, so every node gets each event: add queue(\"NAME\"), under which the ids are stored"
                            .formatted(handler.topic()));
        }
        if (store.isEmpty()) {
            throw new IllegalStateException(
                    "the subscription of %s has once(), but no database for the ids of its events: call app.use(Inbox.of(database)), and subscribe with app.subscribe"
                            .formatted(handler.title()));
        }
        return new OnceGuard(
                handler, queue.get(), store.get().forHandler(handler.topic()), onRepeat);
    }
}
