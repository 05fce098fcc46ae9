package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.process.ExitGuard;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A program exits on a signal or a fatal failure, even if threads hang or have died. */
@Timeout(120)
@Tag("thorough")
class ProgramEndTest {

    private static final int KILLED_BY_SIGTERM = 128 + 15;
    private static final String HANGS = HangingProgram.class.getSimpleName() + ".hang(";

    @TempDir private Path folder;
    @AutoClose private StartedPrograms programs;

    @BeforeEach
    void prepare() {
        programs = new StartedPrograms(folder);
    }

    private Process start(String what) throws IOException {
        return start(what, "200ms");
    }

    private Process start(String what, String grace) throws IOException {
        return programs.start(
                HangingProgram.class,
                Map.of("GDD_GRACE_TIMEOUT", grace),
                what,
                "--port=0",
                "--host=127.0.0.1");
    }

    /** Sends SIGTERM, and leaves the output open, which {@link Process#destroy} does not. */
    private static void stop(Process process) {
        process.toHandle().destroy();
    }

    @Test
    void sigtermEndsAProgramWhoseOwnTasksOrHooksHang() throws Exception {
        var task = stopped("task");
        var hook = stopped("hook");
        assertThat(task.waitFor()).isEqualTo(KILLED_BY_SIGTERM);
        assertThat(hook.waitFor()).isEqualTo(KILLED_BY_SIGTERM);
    }

    /** The program has one second for this report; then it is ended without it. */
    @Test
    @Tag("timing")
    void aProgramThatHangsSaysWhichThreadAndWhereBeforeItEnds() throws Exception {
        var task = stopped("task");
        var hook = stopped("hook");
        assertThat(StartedPrograms.line(task, "\"main\" hangs in ")).contains(HANGS);
        assertThat(StartedPrograms.line(hook, "\"slow-hook\" hangs in ")).contains(HANGS);
        assertThat(task.waitFor()).isEqualTo(KILLED_BY_SIGTERM);
        assertThat(hook.waitFor()).isEqualTo(KILLED_BY_SIGTERM);
    }

    /** A program that has started, and has been sent SIGTERM. */
    private Process stopped(String what) throws IOException {
        var program = start(what);
        StartedPrograms.address(program);
        stop(program);
        return program;
    }

    @Test
    void sigtermEndsAProgramWithAHandlerInAnEndlessLoop() throws Exception {
        var program = start("nothing");
        programs.get(StartedPrograms.address(program) + "/spin");
        StartedPrograms.line(program, "spinning");
        stop(program);
        StartedPrograms.line(program, "requests were still running after 200 ms");
        assertThat(program.waitFor()).isIn(0, KILLED_BY_SIGTERM);
    }

    @Test
    void anUnreadOutputBlocksNeitherRequestsNorShutdown() throws Exception {
        var program = start("nothing", "15s");
        var address = StartedPrograms.address(program);
        assertThat(programs.get(address + "/log").get().statusCode()).isEqualTo(204);
        assertThat(programs.get(address + "/log").get().statusCode()).isEqualTo(204);
        stop(program);
        assertThat(program.waitFor()).isZero();
    }

    @Test
    void aProgramWithoutMemoryEndsByItselfAndSaysSo() throws Exception {
        var program = start("nothing");
        programs.get(StartedPrograms.address(program) + "/fill");
        assertThat(program.errorReader().readAllLines())
                .contains("exiting, because the JVM is out of memory");
        assertThat(program.waitFor()).isEqualTo(ExitGuard.STATUS_NO_MEMORY);
    }

    @Test
    void aProgramWhoseMainThrowsBeforeItsStartEnds() throws Exception {
        var program = start("throw");
        assertThat(program.errorReader().readAllLines())
                .anyMatch(line -> line.contains("no signing key"));
        assertThat(program.waitFor()).isEqualTo(1);
    }

    @Test
    void aProgramWhoseEventLoopHasEndedEndsAndSaysSo() throws Exception {
        var program = start("nothing");
        programs.get(StartedPrograms.address(program) + "/loop");
        StartedPrograms.line(program, "has terminated, so the program exits");
        assertThat(program.waitFor()).isEqualTo(1);
    }
}
