package io.doudou.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** The processor time that tests have used. Only Linux also counts programs that have ended. */
final class ProcessorTime {

    private static final Duration CLOCK_TICK = Duration.ofMillis(10);

    /** The first of the four times in Linux's {@code stat}, counted from behind the name. */
    private static final int FIRST_TIME = 11;

    private ProcessorTime() {}

    static Duration ofThisProcessAndItsPrograms() {
        var self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .map(ProcessorTime::of)
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration of(ProcessHandle process) {
        try {
            var stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            var fields = Stream.of(stat.substring(stat.lastIndexOf(") ") + 2).split(" "));
            return CLOCK_TICK.multipliedBy(
                    fields.skip(FIRST_TIME).limit(4).mapToLong(Long::parseLong).sum());
        } catch (IOException endedOrNoLinux) {
            return process.info().totalCpuDuration().orElse(Duration.ZERO);
        }
    }
}
