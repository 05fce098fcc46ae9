package io.doudou.broker;

import io.doudou.broker.Dispatcher.Result;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs deliveries in parallel, those of one key in sequence. A key that is being delivered has a
 * lane: one thread, and the messages that wait behind it. Thread-safe.
 */
final class KeyLanes {

    private static final Logger LOG = System.getLogger(KeyLanes.class.getName());

    private final String topic;
    private final int lanesMax;
    private final int waitingMax;
    private final Function<Message, Result> delivery;

    // Guarded by this. A message without a key has a lane to itself.
    private final Map<Object, Deque<Job>> lanes = new HashMap<>();
    private int waiting;

    /** The keys of messages that went back to the broker: later ones must not overtake them. */
    private final Set<String> heldKeys = new HashSet<>();

    private record Job(Message message, Consumer<Result> done) {}

    KeyLanes(String topic, SubscriptionOptions options, Function<Message, Result> delivery) {
        this.topic = topic;
        this.lanesMax = options.concurrency();
        this.waitingMax = options.waitingMax();
        this.delivery = delivery;
    }

    /** Waits until there is room for the message, but not for its delivery. */
    synchronized void submit(Message message, Consumer<Result> done) throws InterruptedException {
        var key = message.key().<Object>map(name -> name).orElseGet(Object::new);
        while (lanes.containsKey(key) ? waiting >= waitingMax : lanes.size() >= lanesMax) {
            wait();
        }
        var job = new Job(message, done);
        var lane = lanes.get(key);
        if (lane == null) {
            Thread.ofVirtual().name("doudou-receiver-" + topic).start(() -> run(key, job));
            lanes.put(key, new ArrayDeque<>());
        } else {
            lane.add(job);
            waiting++;
        }
    }

    private void run(Object key, Job first) {
        for (var job = first; job != null; job = next(key)) {
            try {
                job.done().accept(deliver(job.message()));
            } catch (RuntimeException | Error failure) {
                LOG.log(Level.ERROR, "a message of " + topic + " was not acknowledged", failure);
            }
        }
    }

    private Result deliver(Message message) {
        var result = Result.RETURNED;
        try {
            if (!isHeld(message)) {
                result = delivery.apply(message);
            }
        } catch (RuntimeException | Error failure) {
            LOG.log(Level.ERROR, "a message of " + topic + " is returned to the broker", failure);
        }
        if (result != Result.DONE) {
            hold(message);
        }
        return result;
    }

    private synchronized boolean isHeld(Message message) {
        return !heldKeys.isEmpty() && message.key().filter(heldKeys::contains).isPresent();
    }

    private synchronized void hold(Message message) {
        message.key().ifPresent(heldKeys::add);
    }

    private synchronized @Nullable Job next(Object key) {
        var lane = lanes.get(key);
        var job = lane == null ? null : lane.poll();
        if (job == null) {
            lanes.remove(key);
        } else {
            waiting--;
        }
        notifyAll();
        return job;
    }

    synchronized void awaitIdle() throws InterruptedException {
        while (!lanes.isEmpty()) {
            wait();
        }
    }

    synchronized void releaseKeys() {
        heldKeys.clear();
    }
}
