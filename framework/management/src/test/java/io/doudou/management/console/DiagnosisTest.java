package io.doudou.management.console;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.time.Ticker;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.Semaphore;

/** Thread dumps and profiles of this JVM. */
@Isolated("keeps a carrier thread busy")
class DiagnosisTest {

    private volatile boolean isOver;

    @AfterEach
    void end() {
        isOver = true;
    }

    private void spin() {
        while (!isOver) {
            Thread.onSpinWait();
        }
    }

    @Test
    void equalVirtualThreadsAreOneGroupAndOneThatRunsIsListed() throws Exception {
        var gate = new Semaphore(0);
        for (int i = 0; i < 50; i++) {
            var thread = Thread.ofVirtual().name("waiter").start(gate::acquireUninterruptibly);
            eventually(() -> thread.getState() == Thread.State.WAITING);
        }
        var spinner = Thread.ofVirtual().name("spinner").start(this::spin);
        eventually(() -> Arrays.toString(spinner.getStackTrace()).contains("spin"));

        var groups = ThreadDump.take().at("groups").elements();
        gate.release(50);

        assertThat(groups)
                .filteredOn(it -> it.at("names").text().equals("waiter"))
                .extracting(it -> it.at("count").text() + " " + it.at("state").text())
                .containsExactly("50 WAITING");
        assertThat(
                        groups.stream()
                                .takeWhile(it ->
                                        it.at("virtual").isTrue()
                                                && it.at("state").text().equals("RUNNABLE")))
                .anyMatch(it -> it.at("stack").text().contains("DiagnosisTest.spin"));
    }

    @Test
    @Tag("thorough")
    void aProfileNamesTheLoopAndHasNoEnvironmentOfAnotherRecording(@TempDir Path folder)
            throws Exception {
        Thread.ofVirtual().start(this::spin);
        try (var other = new Recording()) {
            other.enable("jdk.InitialEnvironmentVariable");
            other.enable("jdk.InitialSystemProperty");
            other.start();

            var profile = new Profiler(Ticker.system()).record();

            assertThat(profile.at("methods").elements())
                    .anyMatch(it -> it.at("method").text().endsWith("DiagnosisTest.spin"));
            var bytes = Base64.getDecoder().decode(profile.at("jfr").text());
            assertThat(new String(bytes, StandardCharsets.ISO_8859_1))
                    .doesNotContain(System.getenv("PATH"), System.getProperty("java.home"));
            assertThat(RecordingFile.readAllEvents(Files.write(folder.resolve("a.jfr"), bytes)))
                    .anyMatch(it -> it.getEventType().getName().equals("jdk.ExecutionSample"));
        }
    }
}
