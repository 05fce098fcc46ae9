package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.time.Ticker;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * Records a short profile of this JVM with the JDK's Flight Recorder, one at a time. Thread-safe.
 */
final class Profiler {

    /** With the start of the recorder, it must fit into the time that other nodes wait. */
    private static final Duration LENGTH = Duration.ofSeconds(5);

    private static final String SAMPLE = "jdk.ExecutionSample";

    /** None of these has a setting, a variable, an argument, a path or the text of an exception. */
    private static final Set<String> EVENTS =
            Set.of(
                    SAMPLE,
                    "jdk.ObjectAllocationSample",
                    "jdk.GarbageCollection",
                    "jdk.JavaMonitorEnter",
                    "jdk.VirtualThreadPinned");

    private static final int PLACES_MAX = 15;
    private static final int FRAMES_MAX = 12;
    private static final long FILE_BYTES_MAX = 2 << 20;

    private final Ticker ticker;
    private final Semaphore turn = new Semaphore(1);

    Profiler(Ticker ticker) {
        this.ticker = ticker;
    }

    /**
     * Returns the methods that ran most, and the recording in Base64 unless it is too large.
     *
     * @throws Fault 409 while another profile is recorded
     */
    Json record() throws IOException, InterruptedException {
        if (!turn.tryAcquire()) {
            throw new Fault(
                    409,
                    "console.busy",
                    "The node is recording a profile; try again in a few seconds.");
        }
        try (var folder = DiagnosisFolder.create()) {
            var file = folder.path().resolve("profile.jfr");
            filter(recordAll(folder.path().resolve("all.jfr")), file);
            var json = summary(RecordingFile.readAllEvents(file));
            return Files.size(file) > FILE_BYTES_MAX
                    ? json
                    : json.put("jfr", Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
        } finally {
            turn.release();
        }
    }

    private Path recordAll(Path file) throws IOException, InterruptedException {
        try (var recording = new Recording()) {
            EVENTS.forEach(it -> recording.enable(it).withStackTrace());
            recording.enable(SAMPLE).withPeriod(Duration.ofMillis(10));
            recording
                    .enable("jdk.ObjectAllocationSample")
                    .withStackTrace()
                    .with("throttle", "100/s");
            recording
                    .enable("jdk.JavaMonitorEnter")
                    .withStackTrace()
                    .withThreshold(Duration.ofMillis(10));
            recording.start();
            ticker.sleep(LENGTH);
            recording.stop();
            recording.dump(file);
            return file;
        }
    }

    /** A recording also gets the events of all others that run at the same time. */
    private static void filter(Path all, Path file) throws IOException {
        try (var events = new RecordingFile(all)) {
            events.write(file, it -> EVENTS.contains(it.getEventType().getName()));
        }
    }

    private static Json.Members summary(List<RecordedEvent> events) {
        var stacks =
                events.stream()
                        .filter(it ->
                                it.getEventType().getName().equals(SAMPLE)
                                        && it.getStackTrace() != null)
                        .map(it -> it.getStackTrace().getFrames())
                        .filter(it -> !it.isEmpty())
                        .toList();
        var byPlace = stacks.stream().collect(Collectors.groupingBy(Profiler::place));
        var places =
                byPlace.entrySet().stream()
                        .sorted(Comparator.comparingInt(it -> -it.getValue().size()))
                        .limit(PLACES_MAX)
                        .map(it ->
                                Json.object()
                                        .put("method", it.getKey())
                                        .put("samples", it.getValue().size())
                                        .put("stack", text(it.getValue().getFirst())));
        return Json.object()
                .put("seconds", LENGTH.toSeconds())
                .put("samples", stacks.size())
                .put("methods", places.toList());
    }

    /** The time in the JDK counts for the code that has called it. */
    private static String place(List<RecordedFrame> frames) {
        return frames.stream()
                .map(Profiler::method)
                .filter(it -> !it.matches("(java|jdk|sun)\\..*"))
                .findFirst()
                .orElseGet(() -> method(frames.getFirst()));
    }

    private static String text(List<RecordedFrame> frames) {
        return frames.stream()
                .limit(FRAMES_MAX)
                .map(it -> method(it) + (it.getLineNumber() > 0 ? ":" + it.getLineNumber() : ""))
                .collect(Collectors.joining("\n"));
    }

    private static String method(RecordedFrame frame) {
        return frame.getMethod().getType().getName() + "." + frame.getMethod().getName();
    }
}
