package io.doudou.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** An interrupt ends the wait for a program that would run for a long time. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
class SystemShellTest {

    private static final Program SLOW =
            Program.in(Path.of("."), "sh", "-c", "echo $$; exec sleep 180");

    @Test
    void anInterruptTerminatesARunningProgram() {
        var caller = Thread.currentThread();
        var child = new CompletableFuture<ProcessHandle>();

        var outcome =
                Shell.system()
                        .run(
                                SLOW,
                                id -> {
                                    ProcessHandle.of(Long.parseLong(id)).ifPresent(child::complete);
                                    caller.interrupt();
                                });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(outcome.succeeded()).isFalse();
        assertThat(
                        child.orTimeout(1, TimeUnit.MINUTES)
                                .join()
                                .onExit()
                                .orTimeout(1, TimeUnit.MINUTES)
                                .join()
                                .isAlive())
                .isFalse();
    }

    @Test
    void anInterruptEndsTheWaitForAProgramThatDoesNotReadItsInput() {
        Thread.currentThread().interrupt();

        var output = Shell.system().runWithInput(SLOW, "x".repeat(1 << 20));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(output).isEqualTo(new Output(1, "", "interrupted"));
    }
}
