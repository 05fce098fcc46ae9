package shop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.groupingBy;

import io.doudou.testkit.FreePort;
import io.doudou.testkit.JavaLauncher;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A database and no broker is enough: with the default database, gossip and the broker {@code
 * http}, every number is accounted for though publisher and subscriber are killed.
 */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class KilledProgramsTest {

    private static final int COUNT = 300;
    private static final List<String> QUEUES = List.of("audit", "billing");
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private final List<Process> programs = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @AfterEach
    void killAll() throws InterruptedException {
        for (var program : programs) {
            program.destroyForcibly().waitFor();
        }
    }

    @Test
    void aKillRepeatsOnlyTheRunningDeliveriesOfSlowReceivers() throws Exception {
        Files.createFile(folder.resolve("slow"));
        killTwice();
        Files.delete(folder.resolve("slow"));

        assertEveryNumberIsHandledByEachQueueOrIsItsDeadLetter();
        for (var queue : QUEUES) {
            assertThat(duplicates(numbers(queue))).as(queue).isLessThanOrEqualTo(4);
        }
    }

    /** Their ends are recorded together, but the next event of a key waits for that. */
    @Test
    void aKillRepeatsAtMostOneEventOfEachKeyForQuickReceivers() throws Exception {
        killTwice();

        assertEveryNumberIsHandledByEachQueueOrIsItsDeadLetter();
        for (var queue : QUEUES) {
            assertThat(byKey(queue))
                    .as(queue)
                    .allSatisfy(ofKey -> assertThat(duplicates(ofKey)).isLessThanOrEqualTo(2));
        }
    }

    private void killTwice() throws Exception {
        // Both are killed while their receivers are running, and the publisher may still publish.
        Files.createFile(folder.resolve("hang-billing"));
        Files.createFile(folder.resolve("hang-audit"));
        int seed = FreePort.find();
        start(seed, seed);
        start(0, seed, "200");
        await("hanging-billing");
        await("hanging-audit");
        killAll();
        Files.delete(folder.resolve("hang-billing"));
        Files.delete(folder.resolve("hang-audit"));

        // This publisher never sees the subscriber.
        seed = FreePort.find();
        start(seed, seed, "" + COUNT);
        await("stored-" + COUNT);
        killAll();
    }

    private void assertEveryNumberIsHandledByEachQueueOrIsItsDeadLetter() throws IOException {
        int seed = FreePort.find();
        start(seed, seed);
        start(0, seed, "" + COUNT);
        await("dead-" + COUNT);

        var all = IntStream.range(0, COUNT).boxed().toList();
        var bad = all.stream().filter(NumbersProgram::isBad).toList();
        assertThat(numbers("dead-" + COUNT)).containsExactlyInAnyOrderElementsOf(bad);
        assertHandled("audit", all);
        assertHandled("billing", all.stream().filter(each -> !bad.contains(each)).toList());
    }

    private void assertHandled(String queue, List<Integer> expected) throws IOException {
        assertThat(numbers(queue)).as(queue).hasSameElementsAs(expected);
        assertThat(byKey(queue)).as(queue).allSatisfy(ofKey -> assertThat(ofKey).isSorted());
    }

    private Collection<List<Integer>> byKey(String queue) throws IOException {
        return numbers(queue).stream()
                .collect(groupingBy(each -> each % NumbersProgram.KEYS))
                .values();
    }

    private static long duplicates(List<Integer> numbers) {
        return numbers.size() - numbers.stream().distinct().count();
    }

    private List<Integer> numbers(String file) throws IOException {
        return Files.readAllLines(folder.resolve(file)).stream().map(Integer::valueOf).toList();
    }

    private void await(String file) {
        eventually(PATIENCE, () -> Files.exists(folder.resolve(file)));
    }

    private void start(int port, int seed, String... arguments) throws IOException {
        var command = JavaLauncher.plainCommand(NumbersProgram.class.getName(), "-Xmx128m");
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        var settings = builder.environment();
        settings.put("GDD_REGISTRY", "gossip");
        settings.put("GDD_BROKER", "http");
        settings.put("GDD_MEM_BIND", "127.0.0.1");
        settings.put("GDD_MEM_HOST", "127.0.0.1");
        settings.put("GDD_MEM_PORT", "" + port);
        settings.put("GDD_MEM_SEED", "127.0.0.1:" + seed);
        var log = folder.resolve("log-" + programs.size()).toFile();
        programs.add(builder.redirectErrorStream(true).redirectOutput(log).start());
    }
}
