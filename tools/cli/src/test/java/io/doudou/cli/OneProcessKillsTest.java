package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.PostOffice.Running;
import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Each parcel is stored and received exactly once, though replicas of one process are killed, and
 * the system changes its form twice while events wait.
 */
@Tag("system")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class OneProcessKillsTest {

    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Map<String, String> STOCK_CLOSED = Map.of("STOCK__STOCK_HABIT", "closed");
    private static final int CLIENTS = 4;

    @TempDir private Path folder;
    @AutoClose private final DatabaseServer database = DatabaseServer.postgres();
    private final List<Running> started = new ArrayList<>();
    private final List<Running> doors = new CopyOnWriteArrayList<>();
    private final AtomicInteger turn = new AtomicInteger();

    /** The id that each idempotency key has got. */
    private final Map<Integer, Long> parcels = new ConcurrentHashMap<>();

    private PostOffice office;

    @AfterEach
    void killAll() {
        started.forEach(Running::close);
        started.clear();
        doors.clear();
    }

    @Test
    void noParcelIsLostOrDoubled() throws Exception {
        packBothForms();
        killReplicasWhileTheyWork();

        startOneProcess(STOCK_CLOSED);
        send(300, 350);
        assertThat(received()).hasSize(300);
        killAll();
        startApart("");
        assertEachArrivesOnce(350);
        killAll();

        startApart("closed");
        send(350, 400);
        killAll();
        startOneProcess(Map.of());
        assertEachArrivesOnce(400);
    }

    private void packBothForms() throws IOException {
        office = PostOffice.create(folder);
        var project = office.project();
        int seed = FreePort.find();
        project.append(".env.prod", "GDD_MEM_SEED=127.0.0.1:" + seed);
        project.append("stock/.env.prod", "GDD_MEM_PORT=" + seed);
        project.append("gateway/.env.prod", "GDD_GATEWAY_STATIC=");
        for (var service : List.of("desk", "stock")) {
            project.append(service + "/.env.prod", "GDD_DB_URL=" + database.newDatabase());
        }
        office.svc("contract");
        office.svc("pack --one-process --no-cache");
        office.svc("pack --no-cache");
    }

    private void killReplicasWhileTheyWork() throws Exception {
        startOneProcess(Map.of());
        open(office.start(Map.of()));
        for (int first = 0; first < 300; first += 150) {
            int from = first;
            try (var background = Executors.newVirtualThreadPerTaskExecutor()) {
                var sending = background.submit(() -> send(from, from + 150));
                eventually(PATIENCE, () -> parcels.size() >= from + 30);
                doors.removeFirst().process().kill();
                open(office.start(Map.of()));
                sending.get();
            }
        }
        assertEachArrivesOnce(300);
        killAll();
    }

    private void startOneProcess(Map<String, String> variables) throws IOException {
        office.svc("settings --one-process");
        open(office.start(variables));
    }

    private void startApart(String habit) throws Exception {
        office.svc("settings");
        started.add(office.start("stock", "stock", Map.of("STOCK_HABIT", habit)));
        started.add(office.start("desk", "desk", Map.of()));
        var gateway = office.start("gateway", "gateway", Map.of());
        open(gateway);
        eventually(PATIENCE, () -> gateway.get("/received").statusCode() == 200);
        // The files have the keys with which the desk proves its name.
        eventually(PATIENCE, () -> gateway.get("/as-desk").body().contains("desk at the stock"));
    }

    private void open(Running door) {
        started.add(door);
        doors.add(door.ready());
    }

    /** Sends a parcel for each key, until it has an id. A key that has one must get the same. */
    private List<Long> send(int from, int to) throws Exception {
        var ids = new ArrayList<Long>();
        try (var clients = Executors.newFixedThreadPool(CLIENTS)) {
            List<Future<Long>> sent =
                    IntStream.range(from, to)
                            .mapToObj(key -> clients.submit(() -> send(key)))
                            .toList();
            for (var each : sent) {
                ids.add(each.get());
            }
        }
        return ids;
    }

    private long send(int key) throws InterruptedException {
        var ids = new ArrayList<Long>();
        eventually(PATIENCE, () -> trySend(key, ids));
        assertThat(parcels.computeIfAbsent(key, _ -> ids.getFirst())).isEqualTo(ids.getFirst());
        return ids.getFirst();
    }

    private boolean trySend(int key, List<Long> ids) throws InterruptedException {
        var open = List.copyOf(doors);
        try {
            var door = open.get(turn.incrementAndGet() % open.size());
            var response =
                    door.post("/parcels", "Idempotency-Key", "the-parcel-with-number-" + key);
            return response.statusCode() == 200 && ids.add(Long.valueOf(response.body()));
        } catch (IOException killed) {
            return false;
        }
    }

    /** The last keys are sent again, which in another form must add no parcel either. */
    private void assertEachArrivesOnce(int count) throws Exception {
        assertThat(send(count - 20, count)).doesNotHaveDuplicates();
        eventually(PATIENCE, () -> received().size() >= count);
        assertThat(parcels).hasSize(count);
        assertThat(received()).containsExactlyInAnyOrderElementsOf(parcels.values());
    }

    private List<Long> received() throws IOException, InterruptedException {
        var response = doors.getLast().get("/received");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Pattern.compile("\\d+")
                .matcher(response.body())
                .results()
                .map(it -> Long.valueOf(it.group()))
                .toList();
    }
}
