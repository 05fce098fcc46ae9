package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The CPU time of each thread of a Linux process. The total of a process counts in steps of 10 ms,
 * too coarse for a nearly idle server.
 *
 * @param nanos by the id and name of the thread
 */
record ThreadTimes(Map<String, Long> nanos) {

    static ThreadTimes of(long pid) throws IOException {
        var nanos = new HashMap<String, Long>();
        try (var threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (var thread : threads) {
                try {
                    var name = thread.getFileName() + Files.readString(thread.resolve("comm"));
                    var times = Files.readString(thread.resolve("schedstat"));
                    nanos.put(name, Long.valueOf(times.substring(0, times.indexOf(' '))));
                } catch (IOException failure) {
                    if (Files.exists(thread)) {
                        throw failure;
                    }
                }
            }
        }
        return new ThreadTimes(nanos);
    }

    ThreadTimes since(ThreadTimes earlier) {
        var spent = new HashMap<>(nanos);
        spent.replaceAll((thread, now) -> now - earlier.nanos.getOrDefault(thread, 0L));
        return new ThreadTimes(spent);
    }

    long total() {
        return nanos.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The part of the JIT compiler. */
    long compiling() {
        return nanos.entrySet().stream()
                .filter(thread -> thread.getKey().contains(" Compiler"))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
