package io.doudou.testkit;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.Unreachable;
import io.doudou.registry.FollowedServices;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.registry.Watch;
import io.doudou.task.Workers;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The grace period of ten seconds, at a backend that fails more than once. */
class FollowedServicesTest {

    private final ManualTicker ticker = new ManualTicker();
    private final Workers workers = new Workers(ticker);

    /** What the backend reports; empty for a failure. */
    private final SynchronousQueue<Optional<List<Node>>> reports = new SynchronousQueue<>();

    private final Semaphore handled = new Semaphore(0);
    private final FollowedServices followed =
            new FollowedServices("test", this::follow, ticker, new Random(1), workers);
    private final Watch open = followed.watch("svc");

    @AfterEach
    void close() {
        open.close();
        workers.close();
    }

    @Test
    void eachOutageStartsANewPeriod() throws InterruptedException {
        report("a");
        failFor(1, 1);
        report("a");
        ticker.awaitSleepers(1);
        ticker.advance(Duration.ofSeconds(8));
        failFor(1, 2);
        report();
        ticker.advance(Duration.ofSeconds(9));
        assertThat(report("b")).containsExactly("b", "a");
        eventually(() -> {
            ticker.advance(Duration.ofSeconds(1));
            return listed().equals(List.of("b"));
        });
    }

    @Test
    void aMissingNodeGetsTenSecondsBetweenOutagesInAll() throws InterruptedException {
        report("a");
        failFor(1, 1);
        report();
        ticker.awaitSleepers(1);
        ticker.advance(Duration.ofSeconds(6));
        failFor(60, 2);
        report();
        ticker.advance(Duration.ofSeconds(3));
        assertThat(report("b")).containsExactly("b", "a");
        ticker.advance(Duration.ofSeconds(1));
        assertThat(report("c")).containsExactly("c", "b");
    }

    private void follow(String service, Consumer<List<Service>> nodes) throws InterruptedException {
        while (true) {
            var found = reports.take().orElseThrow(() -> new Unreachable("the backend is down"));
            nodes.accept(List.of(Service.of(service, found)));
            handled.release();
        }
    }

    /** Lets the backend report these nodes, and returns those that are listed then. */
    private List<String> report(String... ids) throws InterruptedException {
        reports.put(Optional.of(Stream.of(ids).map(id -> new Node(id, id, Map.of())).toList()));
        handled.acquire();
        return listed();
    }

    private List<String> listed() throws InterruptedException {
        try (var watch = followed.watch("svc")) {
            return watch.next().orElseThrow().getFirst().nodes().stream().map(Node::id).toList();
        }
    }

    /**
     * @param sleepers the watching thread, and the timer of a period that has not ended
     */
    private void failFor(int seconds, int sleepers) throws InterruptedException {
        reports.put(Optional.empty());
        ticker.awaitSleepers(sleepers);
        ticker.advance(Duration.ofSeconds(seconds));
    }
}
