package io.doudou.lanes;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Remembers which test classes have passed, so that a release continues with the others.
 *
 * @param folder stands for the files that may change the result of any test; {@code
 *     dev/test.d/lanes.sh} names it
 * @param skips false to run every class, and only write the record
 */
record PassedClasses(Path folder, boolean skips) {

    /** Their tests read the sources of other tests, which the record does not cover. */
    private static final Set<String> SOURCE_CHECKS =
            Set.of("verification/text", "verification/tidy");

    /** Returns the classes that must run. An earlier pass of these counts no longer. */
    List<Job> begin(List<Job> jobs) throws IOException {
        var remaining = new ArrayList<Job>();
        for (var job : jobs) {
            var classes = new ArrayList<String>();
            for (var name : job.classes()) {
                var mark = mark(job, name);
                if (!skips || SOURCE_CHECKS.contains(job.module().name()) || !Files.exists(mark)) {
                    Files.deleteIfExists(mark);
                    classes.add(name);
                }
            }
            remaining.add(new Job(job.module(), job.lane(), job.part(), classes));
        }
        return remaining.stream().filter(job -> !job.classes().isEmpty()).toList();
    }

    /** No class of a job counts if its JVM or JUnit itself has failed. */
    void add(Job job, int status) throws IOException {
        var results = job.readResults();
        if (status != 0 || !results.stream().allMatch(it -> job.classes().contains(it.name()))) {
            return;
        }
        for (var result : results) {
            if (result.failures().isEmpty() && result.skipped() == 0) {
                Files.createDirectories(folder(job));
                Files.writeString(mark(job, result.name()), result.line() + "\n");
            }
        }
    }

    /** The file that says that a class has passed with its present source and fixtures. */
    private Path mark(Job job, String testClass) throws IOException {
        var sources = new ByteArrayOutputStream();
        Files.copy(job.module().sourceOf(testClass), sources);
        for (var fixture : job.module().fixtures()) {
            Files.copy(fixture, sources);
        }
        return folder(job).resolve(testClass + "-" + UUID.nameUUIDFromBytes(sources.toByteArray()));
    }

    private Path folder(Job job) {
        return folder.resolve(job.lane().toString()).resolve(job.module().name());
    }
}
