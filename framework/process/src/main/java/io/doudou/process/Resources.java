package io.doudou.process;

import io.doudou.broker.ReceiverWrapper;
import io.doudou.broker.StoredQueue;
import io.doudou.call.SpanRecorder;
import io.doudou.call.once.OnceStore;
import io.doudou.figure.Metric;
import io.doudou.health.Resource;
import io.doudou.health.warm.Warmable;
import io.doudou.task.WorkerStatus;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The resources of a program, such as databases. A failure of one does not affect the others. */
public final class Resources {

    private static final Logger LOG = System.getLogger(Resources.class.getName());

    private final List<Resource> list = new ArrayList<>();

    public void add(Resource resource) {
        list.add(resource);
    }

    public void recordSpans(SpanRecorder recorder) {
        list.forEach(resource -> resource.recordSpans(recorder));
    }

    public List<Metric> metrics() {
        var all = new ArrayList<Metric>();
        for (var resource : list) {
            try {
                all.addAll(List.copyOf(resource.metrics()));
            } catch (RuntimeException failure) {
                LOG.log(Level.ERROR, "the metrics of " + resource + " are missing", failure);
            }
        }
        return all;
    }

    public List<WorkerStatus> workers() {
        return list.stream().flatMap(resource -> resource.workers().stream()).toList();
    }

    /** The queues of the resources that keep any. May block. */
    public List<StoredQueue> storedQueues() {
        var all = new ArrayList<StoredQueue>();
        for (var resource : list) {
            if (resource instanceof StoredQueue.Keeper keeper) {
                all.addAll(keeper.queues());
                all.addAll(keeper.unqueued());
            }
        }
        return all;
    }

    /** The resource that stores the keys of calls and events that take effect once. */
    @SuppressWarnings("exports") // Only the application reads this module.
    public Optional<OnceStore> onceStore() {
        if (list.isEmpty()) {
            return Optional.empty(); // Without loading its class.
        }
        return list.stream()
                .filter(OnceStore.class::isInstance)
                .map(OnceStore.class::cast)
                .findFirst();
    }

    /** The resources that have something to prepare for the first request. */
    @SuppressWarnings("exports") // Only the application reads this module.
    public List<Warmable> warmable() {
        return list.stream().filter(Warmable.class::isInstance).map(Warmable.class::cast).toList();
    }

    /** The resource with which a test stands in front of all receivers. */
    public Optional<ReceiverWrapper> receiverWrapper() {
        return list.stream()
                .filter(ReceiverWrapper.class::isInstance)
                .map(ReceiverWrapper.class::cast)
                .findFirst();
    }

    /** Makes all resources send buffered data, in reverse order. */
    public void flush() {
        for (var resource : list.reversed()) {
            try {
                resource.flush();
            } catch (RuntimeException failure) {
                LOG.log(Level.ERROR, resource + " could not flush its buffered data", failure);
            }
        }
    }

    /** Closes the resources in reverse order, because a later one may use an earlier one. */
    public void close() {
        for (var resource : list.reversed()) {
            try {
                resource.close();
            } catch (RuntimeException failure) {
                LOG.log(Level.ERROR, resource + " was not closed", failure);
            }
        }
    }
}
