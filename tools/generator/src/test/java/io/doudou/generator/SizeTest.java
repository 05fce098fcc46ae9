package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;

import io.doudou.contract.Contract;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;

/** An interface may have any number of operations. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("thorough")
class SizeTest {

    private static final int OPERATIONS = 1000;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @TempDir private Path output;

    @Test
    void aThousandOperationsWithARecordEachCompileAndAreServed() throws Exception {
        var source = output.resolve("LargeService.java");
        var stream = "io.doudou.stream.Source<Order0> post";
        Files.writeString(source, source(OPERATIONS).replace("Order0 post", stream));
        var routes = Compiled.file(source).routes("large.LargeService", null);
        assertThat(routes.list()).hasSize(OPERATIONS);
        assertThat(routes.shapes().get().procedures()).hasSize(OPERATIONS);
    }

    /** The work for each operation must not grow with the number of operations. */
    @Test
    void fourTimesAsManyOperationsAreFourTimesTheWork() throws Exception {
        assertThat(allocated(4 * 160)).isLessThan(5 * allocated(160));
    }

    @Test
    @Tag("timing")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void checkingTheContractAddsAtMostATenthToTheCompilersTime() throws Exception {
        var source = Files.writeString(output.resolve("LargeService.java"), source(OPERATIONS));
        var first = Files.createDirectories(output.resolve("first"));
        Compilation.of(Compilation.Compiler.JAVAC, List.of(source), first);
        var released = Contract.compiled(first);
        // Equal contracts would not be compared.
        Files.writeString(source, source(OPERATIONS + 1));
        long whole = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            whole = Math.min(whole, millisToCompile(source));
        }
        // Whole compilations differ by more than a tenth by chance. Only the processor reads a
        // contract.
        long without = Long.MAX_VALUE;
        long with = Long.MAX_VALUE;
        for (int round = 0; round < 8; round++) {
            without = Math.min(without, millisToProcess(source, Contract.EMPTY));
            with = Math.min(with, millisToProcess(source, released));
        }

        System.out.printf(
                "%d operations: %d ms, to which a contract adds %d ms%n",
                OPERATIONS, whole, with - without);
        assertThat(with - without).isLessThanOrEqualTo(whole / 10);
    }

    /** The CPU time of the compiler's thread, without a contract. */
    private long millisToCompile(Path source) throws IOException {
        var target = Files.createTempDirectory(output, "classes");
        long before = THREADS.getCurrentThreadCpuTime();
        assertThat(Compilation.of(Compilation.Compiler.JAVAC, List.of(source), target).problems())
                .isEmpty();
        return TimeUnit.NANOSECONDS.toMillis(THREADS.getCurrentThreadCpuTime() - before);
    }

    /** The CPU time of the processor alone. */
    private long millisToProcess(Path source, Contract released) throws IOException {
        var target = Files.createTempDirectory(output, "classes");
        Files.writeString(target.resolve(Contract.FILE), released.text());
        var counted = new CountingProcessor();
        var compilation =
                Compilation.of(
                        Compilation.Compiler.JAVAC,
                        List.of(source),
                        target,
                        List.of("-proc:only"),
                        counted);
        assertThat(compilation.problems()).isEmpty();
        return TimeUnit.NANOSECONDS.toMillis(counted.nanos);
    }

    /** The bytes that the processor allocates, which unlike time do not depend on the machine. */
    private long allocated(int operations) throws Exception {
        var source = output.resolve("LargeService.java");
        Files.writeString(source, source(operations));
        var counted = new CountingProcessor();
        var target = Files.createDirectories(output.resolve("out" + operations));
        Compilation.of(
                Compilation.Compiler.JAVAC,
                List.of(source),
                target,
                List.of("-proc:only"),
                counted);
        return counted.bytes;
    }

    /** Counts the allocations and the CPU time of the processor, without those of the compiler. */
    private static final class CountingProcessor extends AbstractProcessor {

        private final DoudouProcessor processor = new DoudouProcessor();
        private long bytes;
        private long nanos;

        @Override
        public void init(ProcessingEnvironment environment) {
            super.init(environment);
            processor.init(environment);
        }

        @Override
        public Set<String> getSupportedAnnotationTypes() {
            return processor.getSupportedAnnotationTypes();
        }

        @Override
        public SourceVersion getSupportedSourceVersion() {
            return processor.getSupportedSourceVersion();
        }

        @Override
        public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
            long began = THREADS.getCurrentThreadCpuTime();
            long before = THREADS.getCurrentThreadAllocatedBytes();
            boolean claimed = processor.process(annotations, round);
            bytes += THREADS.getCurrentThreadAllocatedBytes() - before;
            nanos += THREADS.getCurrentThreadCpuTime() - began;
            return claimed;
        }
    }

    private static String source(int operations) {
        var source =
                new StringBuilder(
                        """
                        package large;

                        @io.doudou.service.Service
                        public interface LargeService {
                        """);
        for (int i = 0; i < operations; i++) {
            source.append(
                    """
                        record Order%1$d(long id, String name, @jakarta.validation.constraints.Size(max = 9) java.util.List<String> tags%1$d) {}

                        Order%1$d postOrder%1$dNow(Order%1$d order);
                    """
                            .formatted(i));
        }
        return source.append("}\n").toString();
    }
}
