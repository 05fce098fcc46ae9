package io.doudou.management;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.DeadLetters;
import io.doudou.broker.Message;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.codec.Scalar;
import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.Input;
import io.doudou.http.Request;
import io.doudou.http.Response;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Shows the queues of this node and their dead letters, and replays or deletes those, for {@code
 * doudou events}. The caller checks the rights.
 */
final class EventsPage {

    private static final int LISTED_DEFAULT = 50;
    private static final int LISTED_MAX = 10_000;
    private static final Duration PROGRESS_WAIT = Duration.ofSeconds(1);

    private final Supplier<List<QueueOwner>> owners;

    /** The last change of each queue. Guarded by this. */
    private final Map<String, DeadLetterChange> changes = new HashMap<>();

    EventsPage(Supplier<List<QueueOwner>> owners) {
        this.owners = owners;
    }

    Json queues() {
        var parts = new LinkedHashMap<List<String>, List<NamedQueue>>();
        for (var each : all()) {
            parts.computeIfAbsent(List.of(each.name(), each.topic()), _ -> new ArrayList<>())
                    .add(each);
        }
        var queues = parts.values().stream().map(this::describe);
        return Json.object().put("queues", queues.toList());
    }

    private List<NamedQueue> all() {
        var known = owners.get();
        var all = new ArrayList<>(known.getFirst().queues());
        for (var other : known.subList(1, known.size())) {
            other.queues().forEach(it -> all.add(it.amongOthers()));
        }
        return all;
    }

    /** Adds up what the broker and the outboxes have of one queue. */
    private Json describe(List<NamedQueue> parts) {
        var first = parts.getFirst();
        var subscriptions = parts.stream().map(NamedQueue::subscription).toList();
        var tree = Json.object().put("queue", first.name()).put("topic", first.topic());
        if (owners.get().stream().anyMatch(it -> it.application().hidesAbandonedQueues())) {
            tree.put("othersUnknown", true);
        }
        var status =
                subscriptions.stream()
                        .map(Subscription::status)
                        .filter(each -> each.failure().isPresent())
                        .findFirst()
                        .orElse(SubscriptionStatus.WELL);
        tree.putIfNotEmpty("failure", status.failure().orElse(""));
        status.failingSince().ifPresent(since -> tree.put("failingSince", since.toString()));
        try {
            subscriptions.stream()
                    .flatMapToLong(each -> each.backlog().stream())
                    .reduce(Long::sum)
                    .ifPresent(count -> tree.put("backlog", count));
            subscriptions.stream()
                    .flatMap(each -> each.deadLetters().stream())
                    .mapToLong(DeadLetters::count)
                    .reduce(Long::sum)
                    .ifPresent(count -> tree.put("deadLetters", count));
        } catch (RuntimeException untold) {
            // The broker or the database is down, or refuses.
            tree.put("error", String.valueOf(untold.getMessage()));
        }
        return tree;
    }

    /** Deletes a queue that is gone for good from the outbox, with its events and dead letters. */
    Response forget(Request request) {
        var stored =
                chosen(Input.of(request)).stream().flatMap(each -> each.stored().stream()).toList();
        var topics = stored.stream().map(StoredQueue::topic).distinct().toList();
        if (topics.isEmpty()) {
            throw notForgotten("No outbox of this node keeps that queue; ask a publisher.");
        }
        if (topics.size() > 1) {
            throw notForgotten("Choose a topic of the queue: " + String.join(", ", topics) + ".");
        }
        try {
            stored.forEach(StoredQueue::forget);
        } catch (IllegalStateException served) {
            throw notForgotten("The queue is not gone: " + served.getMessage() + ".");
        }
        return JsonResponse.of(200, Json.object().put("topic", topics.getFirst()));
    }

    private static Fault notForgotten(String why) {
        return new Fault(409, "events.not-forgotten", why);
    }

    /** Gives the events that an outbox stored for another broker to the broker of this node. */
    Response adopt(Request request) {
        var stored =
                chosen(Input.of(request)).stream().flatMap(each -> each.stored().stream()).toList();
        if (stored.isEmpty()) {
            throw notAdopted("no outbox of this node keeps that queue");
        }
        try {
            return JsonResponse.of(
                    200,
                    Json.object()
                            .put("adopted", stored.stream().mapToLong(StoredQueue::adopt).sum()));
        } catch (IllegalStateException refused) {
            throw notAdopted(String.valueOf(refused.getMessage()));
        }
    }

    private static Fault notAdopted(String why) {
        return new Fault(409, "events.not-adopted", "Nothing is adopted: " + why + ".");
    }

    /** The oldest dead letters of a queue; with an {@code id}, that one with headers and body. */
    Response deadLetters(Request request) {
        var input = Input.of(request);
        var id = Optional.ofNullable(input.query("id").optional(Scalar.STRING));
        int max =
                Objects.requireNonNullElse(input.query("max").optional(Scalar.INT), LISTED_DEFAULT);
        input.check("max", max >= 1 && max <= LISTED_MAX, "must be 1 to " + LISTED_MAX);
        var found = new ArrayList<Json>();
        try {
            for (var queue : chosen(input)) {
                id.ifPresentOrElse(
                        wanted -> find(queue, wanted, found), () -> summarize(queue, max, found));
            }
        } catch (IllegalStateException | IllegalArgumentException refused) {
            throw new Fault(502, "events.refused", String.valueOf(refused.getMessage()));
        }
        return JsonResponse.of(200, Json.object().put("deadLetters", found));
    }

    private static void find(NamedQueue queue, String id, List<Json> found) {
        queue.deadLetters()
                .find(letter -> DeadLetter.id(letter).equals(id), 1)
                .forEach(letter -> found.add(DeadLetterJson.whole(queue.topic(), letter)));
    }

    /**
     * Keeps no bodies, of which thousands would not fit into memory: the last one ends the search.
     */
    private static void summarize(NamedQueue queue, int max, List<Json> found) {
        if (found.size() < max) {
            var _ = queue.deadLetters().find(letter -> add(queue, letter, found) >= max, 1);
        }
    }

    private static int add(NamedQueue queue, Message letter, List<Json> found) {
        found.add(DeadLetterJson.summary(queue.topic(), letter));
        return found.size();
    }

    Response replay(Request request) throws InterruptedException {
        return change(DeadLetterChange.Kind.REPLAY, request);
    }

    Response delete(Request request) throws InterruptedException {
        return change(DeadLetterChange.Kind.DELETE, request);
    }

    private Response change(DeadLetterChange.Kind kind, Request request)
            throws InterruptedException {
        var input = Input.of(request);
        var ids = input.query("id").list(Scalar.STRING);
        var isAll = Boolean.TRUE.equals(input.query("all").optional(Scalar.BOOLEAN));
        input.check("id", ids.isEmpty() == isAll, "is required unless all=true; do not send both");
        var queues = chosen(input);
        if (isAll && queues.getFirst().isShared()) {
            throw new Fault(
                    409,
                    "events.shared",
                    "These dead letters may be those of other services that subscribe to the topic"
                            + " without a queue; choose them by their ids.");
        }
        var change = new DeadLetterChange(kind, queues, ids);
        start(queues.getFirst().name(), change);
        return JsonResponse.of(200, change.progress(PROGRESS_WAIT));
    }

    private synchronized void start(String queue, DeadLetterChange change) {
        if (lastChange(queue).filter(last -> !last.isOver()).isPresent()) {
            throw new Fault(
                    409, "events.busy", "The dead letters of this queue are being changed.");
        }
        change.start();
        changes.put(queue, change);
    }

    /** How far the last replay or deletion of a queue is. */
    Response progress(Request request) throws InterruptedException {
        var queue = chosen(Input.of(request)).getFirst().name();
        var change =
                lastChange(queue)
                        .orElseThrow(() ->
                                new Fault(
                                        404,
                                        "events.no-change",
                                        "This node is not changing the dead letters of this"
                                                + " queue; ask one node, not a load"
                                                + " balancer."));
        return JsonResponse.of(200, change.progress(PROGRESS_WAIT));
    }

    private synchronized Optional<DeadLetterChange> lastChange(String queue) {
        return Optional.ofNullable(changes.get(queue));
    }

    /** The subscriptions of the {@code queue}, to one {@code topic} if that is given. */
    private List<NamedQueue> chosen(Input input) {
        var name = input.query("queue").required(Scalar.STRING);
        var topic = input.query("topic").optional(Scalar.STRING);
        input.throwIfInvalid();
        var all = all();
        var chosen =
                all.stream()
                        .filter(each -> each.name().equals(name))
                        .filter(each -> topic == null || each.topic().equals(topic))
                        .toList();
        if (chosen.isEmpty()) {
            var known =
                    all.stream()
                            .map(each -> each.name() + " of " + each.topic())
                            .distinct()
                            .toList();
            throw new Fault(
                    404,
                    "events.no-queue",
                    "This node has no such queue. It has: "
                            + (known.isEmpty() ? "none" : String.join(", ", known))
                            + ".");
        }
        return chosen;
    }
}
