package io.doudou.testkit.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.JavaLauncher;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

class WatchdogTest {

    private final ManualTicker ticker = new ManualTicker();
    private final Watchdog watchdog = new Watchdog(ticker);
    private final Thread thread = Thread.currentThread();

    @Test
    void aTestMayTakeAllOfItsTimeoutAndEndAtItsInterrupt() {
        watchdog.began(thread, "slow");
        ticker.advance(Watchdog.UNTIMED_MAX.multipliedBy(2));
        watchdog.timedOut(thread);
        assertThat(watchdog.hang()).isEmpty();
        watchdog.ended(thread);
        ticker.advance(Watchdog.GRACE);
        assertThat(watchdog.hang()).isEmpty();
    }

    @Test
    void codeBetweenTestsHasALimitToo() {
        watchdog.began(thread, "first");
        watchdog.ended(thread);
        ticker.advance(Watchdog.UNTIMED_MAX);
        assertThat(watchdog.hang().orElseThrow()).endsWith("after first");
    }

    @Test
    void aJvmWhoseTestIgnoresItsInterruptPrintsItsVirtualThreadsAndEnds(@TempDir Path folder)
            throws Exception {
        var output = folder.resolve("output");
        var process =
                new ProcessBuilder(JavaLauncher.plainCommand(Hanging.class.getName()))
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("the JVM has ended").isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).isEqualTo(1);
        assertThat(Files.readString(output))
                .contains("stuck has timed out, and ignores its interrupt", "starving");
    }

    /** A program whose only test hangs. */
    static final class Hanging {

        public static void main(String[] arguments) throws InterruptedException {
            var never = new CompletableFuture<String>();
            Thread.ofVirtual().name("starving").start(never::join);
            var ticker = new ManualTicker();
            var watchdog = new WatchdogThread(ticker).start().watchdog();
            watchdog.began(Thread.currentThread(), "stuck");
            watchdog.timedOut(Thread.currentThread());
            ticker.awaitSleepers(1);
            ticker.advance(Watchdog.GRACE);
            never.join();
        }
    }
}
