package io.doudou.lanes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

/**
 * Remembers which JVMs have passed or failed, so that a release continues with the others. A class
 * never counts alone, because it may fail only beside the others of its JVM.
 *
 * <p>{@code dev/test.d/lanes.sh} names the folders, and stays red while one has a failure without a
 * cause.
 *
 * @param ofCode stands for all files but prose
 * @param ofTree stands for prose too
 * @param skips false to run every JVM, and only write the record
 */
record JvmRecord(Path ofCode, Path ofTree, boolean skips) {

    boolean mustRun(Job job) throws IOException {
        return !skips || !Files.exists(mark(job, "passed"));
    }

    void add(Job job, boolean hasPassed) throws IOException {
        Files.deleteIfExists(mark(job, "passed"));
        var mark = mark(job, hasPassed ? "passed" : "failed");
        Files.createDirectories(folder(job));
        var time = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Files.writeString(mark, "%s %s of %s\n".formatted(time, job.lane(), job.name()));
    }

    private Path mark(Job job, String result) throws IOException {
        var classes = String.join(" ", job.classes().stream().sorted().toList());
        var name =
                "%s-%s-%s.%s"
                        .formatted(
                                job.lane(),
                                job.module().name().replace('/', '-'),
                                UUID.nameUUIDFromBytes(classes.getBytes(UTF_8)),
                                result);
        return folder(job).resolve(name);
    }

    private Path folder(Job job) throws IOException {
        return job.module().readsProse() ? ofTree : ofCode;
    }
}
