package io.doudou.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Objects;

/** Plain go-nsq, as a baseline: a program in Go that measures as {@link BrokerSpeed} does. */
final class BareNsq implements Rounds {

    private final Process program;

    BareNsq(String address) {
        var path = SystemProcess.program("nsq-speed").orElseThrow();
        try {
            program =
                    new ProcessBuilder(path.toString(), address)
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public Speed measure(int messages, int singles, int publishers) {
        try {
            program.outputWriter()
                    .append("%s %s %s%n".formatted(messages, singles, publishers))
                    .flush();
            var numbers =
                    Objects.requireNonNull(program.inputReader().readLine(), "nsq-speed has ended")
                            .split(" ", -1);
            var nanos = Arrays.stream(numbers).skip(1).mapToLong(Long::parseLong).sorted();
            return Speed.of(Double.parseDouble(numbers[0]), nanos.toArray());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        program.destroy();
    }
}
