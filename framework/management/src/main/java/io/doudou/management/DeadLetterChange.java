package io.doudou.management;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Message;
import io.doudou.codec.tree.Json;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One replay or deletion of dead letters. It runs in the background, because it may take longer
 * than a request may. Thread-safe.
 */
final class DeadLetterChange {

    private static final Logger LOG = System.getLogger(DeadLetterChange.class.getName());

    enum Kind {
        REPLAY,
        DELETE
    }

    private final Kind kind;
    private final List<NamedQueue> queues;
    private final Set<String> ids;
    private final Thread thread =
            Thread.ofVirtual().name("doudou-dead-letters").unstarted(this::run);

    // Guarded by this.
    private final Set<String> missing;
    private long seen;
    private long removed;
    private long failed;
    private String firstFailure = "";
    private String error = "";
    private boolean isOver;

    /**
     * @param ids of the dead letters; none means all
     */
    DeadLetterChange(Kind kind, List<NamedQueue> queues, List<String> ids) {
        this.kind = kind;
        this.queues = queues;
        this.ids = Set.copyOf(ids);
        this.missing = new LinkedHashSet<>(ids);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            queues.forEach(this::change);
        } catch (RuntimeException failure) {
            LOG.log(
                    Level.WARNING,
                    "dead letters of " + queues.getFirst().name() + " were not all changed",
                    failure);
            fail(failure);
        } finally {
            end();
        }
    }

    private void change(NamedQueue queue) {
        if (queue.program() != null) {
            thread.setContextClassLoader(queue.program());
        }
        if (kind == Kind.DELETE) {
            add(queue.deadLetters().delete(this::isChosen), 0, "");
        } else {
            var replay = queue.deadLetters().replay(this::isChosen);
            add(replay.handled(), replay.failed(), replay.firstFailure().orElse(""));
        }
    }

    private synchronized boolean isChosen(Message letter) {
        if (!ids.isEmpty()) {
            var id = DeadLetter.id(letter);
            if (!ids.contains(id)) {
                return false;
            }
            missing.remove(id);
        }
        seen++;
        return true;
    }

    private synchronized void add(long moreRemoved, long moreFailed, String failure) {
        removed += moreRemoved;
        failed += moreFailed;
        firstFailure = firstFailure.isEmpty() ? failure : firstFailure;
    }

    private synchronized void fail(RuntimeException failure) {
        error = String.valueOf(failure.getMessage());
    }

    private synchronized void end() {
        isOver = true;
        LOG.log(
                Level.INFO,
                "an operator had {0} dead letters of {1} {2}",
                Long.toString(removed),
                queues.getFirst().name(),
                kind == Kind.DELETE ? "deleted" : "replayed");
    }

    synchronized boolean isOver() {
        return isOver;
    }

    /** Waits a little for the end, and reports how far it is. */
    Json progress(Duration waitMax) throws InterruptedException {
        thread.join(waitMax);
        return progress();
    }

    private synchronized Json progress() {
        var tree = Json.object().put("done", isOver).put("seen", seen);
        if (isOver) {
            tree.put("removed", removed).put("failed", failed);
            tree.putIfNotEmpty("firstFailure", firstFailure).putIfNotEmpty("error", error);
            tree.putIfNotEmpty("missing", Json.texts(List.copyOf(missing)));
        }
        return tree;
    }
}
