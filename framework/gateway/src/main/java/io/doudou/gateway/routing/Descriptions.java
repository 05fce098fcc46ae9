package io.doudou.gateway.routing;

import io.doudou.fault.ServiceException;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Fetches and keeps the description of each process, in the background. */
final class Descriptions {

    private static final Logger LOG = System.getLogger(GatewayRoutes.class.getName());

    private static final Duration RETRY_MIN = Duration.ofMillis(100);
    private static final Duration RETRY_MAX = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration UNKNOWN_RETRY_MAX = Duration.ofMinutes(5);

    /** A node that has just registered or is about to leave may well refuse a connection. */
    private static final int FAILURES_TO_WARN = 4;

    private final DescriptionSource source;
    private final Workers workers;
    private final Ticker ticker;
    private final Runnable changed;
    private final Map<NodeProcess, Fetch> fetches = new ConcurrentHashMap<>();

    /** When a process is asked. */
    enum Asking {
        /** The registry says that it has a description; it is asked until it has given one. */
        ONCE,
        /** The operator has named its service, and it may be replaced at the same address. */
        OFTEN,
        /**
         * It may be anything, such as a database, and is asked less and less often until it
         * responds.
         */
        SELDOM
    }

    /**
     * A process, which may serve several services.
     *
     * @param identity tells it from an earlier process at the address
     */
    record NodeProcess(String address, String identity, Asking asking) {}

    /**
     * @param changed called after an attempt has changed what is known
     */
    Descriptions(DescriptionSource source, Workers workers, Ticker ticker, Runnable changed) {
        this.source = source;
        this.workers = workers;
        this.ticker = ticker;
        this.changed = changed;
    }

    /** Begins to ask new processes, and forgets all others. Called by one thread. */
    void follow(Set<NodeProcess> processes) {
        for (var fetch : List.copyOf(fetches.values())) {
            if (!processes.contains(fetch.process)) {
                fetches.remove(fetch.process);
                fetch.worker.close();
            }
        }
        for (var process : processes) {
            if (!fetches.containsKey(process)) {
                var fetch = new Fetch(process);
                fetches.put(process, fetch);
                fetch.worker.start();
            }
        }
    }

    /** Empty while the process has not responded. */
    Optional<Description> of(NodeProcess process) {
        return Optional.ofNullable(fetches.get(process)).map(fetch -> fetch.known);
    }

    /** Whether each process was asked at least once, with or without success. */
    boolean areAllAsked() {
        return fetches.values().stream().allMatch(fetch -> fetch.isAsked);
    }

    /**
     * Whether a process should have a description, and has neither given it nor failed for long.
     */
    boolean isAwaited(NodeProcess process) {
        var fetch = fetches.get(process);
        return process.asking() != Asking.SELDOM
                && fetch != null
                && fetch.known == null
                && !fetch.isGivenUp;
    }

    /** The attempts to get the description of one process. */
    private final class Fetch {

        private final NodeProcess process;
        private final Worker worker;
        private volatile @Nullable Description known;
        private volatile boolean isAsked;
        private volatile boolean isGivenUp;
        private Duration pause = RETRY_MIN;
        private int failures;

        Fetch(NodeProcess process) {
            this.process = process;
            this.worker = workers.create("gateway-descriptions", this::run);
            worker.atEnd(() -> source.disconnect(process.address()));
        }

        private void run() throws InterruptedException {
            var before = known;
            try {
                ask(before == null ? Description.EMPTY : before);
            } catch (ServiceException | IllegalArgumentException failure) {
                failed(failure);
            } finally {
                if (!isAsked || known != before) {
                    isAsked = true;
                    changed.run();
                }
            }
            if (process.asking() != Asking.OFTEN && known != null) {
                worker.close();
            } else {
                ticker.sleep(nextPause());
            }
        }

        private void ask(Description before) {
            var fetched = source.fetch(process.address(), before);
            if (process.asking() == Asking.ONCE && fetched.equals(Description.EMPTY)) {
                throw new IllegalArgumentException("another program responds at its address");
            }
            known = fetched == before ? before : shared(fetched);
            failures = 0;
        }

        private Description shared(Description fetched) {
            var shared = fetched;
            for (var other : fetches.values()) {
                var description = other.known;
                if (description != null && !fetched.services().isEmpty()) {
                    shared = shared.sharing(description);
                }
            }
            return shared;
        }

        private void failed(RuntimeException failure) {
            if (++failures == FAILURES_TO_WARN) {
                isGivenUp = true;
                changed.run();
                LOG.log(
                        process.asking() == Asking.SELDOM ? Level.DEBUG : Level.WARNING,
                        "cannot read the public routes of the node at {0}, and will try again: {1}",
                        process.address(),
                        failure.getMessage());
            }
        }

        private Duration nextPause() {
            var now = pause;
            var max =
                    switch (process.asking()) {
                        case ONCE -> RETRY_MAX;
                        case OFTEN -> POLL;
                        case SELDOM -> UNKNOWN_RETRY_MAX;
                    };
            pause = new Backoff(RETRY_MIN, max).next(now);
            return now;
        }
    }
}
