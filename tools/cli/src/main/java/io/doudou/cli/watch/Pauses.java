package io.doudou.cli.watch;

import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.live.LiveCommand.Pause;
import io.doudou.cli.project.FileTree;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Stops the code in a service's process, whose port stays open. The process confirms that with a
 * file, because under {@code svc run -w} its output goes straight to the terminal.
 */
public final class Pauses {

    private static final Duration POLL = Duration.ofMillis(10);
    private static final int POLLS_MAX = 1500;

    private Pauses() {}

    /** Returns whether the code has stopped; otherwise only the end of the process stops it. */
    public static boolean await(Consumer<LiveCommand> process, BooleanSupplier isAlive) {
        try {
            var folder = Files.createTempDirectory("doudou-pause");
            try {
                process.accept(new Pause(folder.toString()));
                return hasStopped(folder, isAlive);
            } finally {
                FileTree.delete(folder);
            }
        } catch (IOException noFolder) {
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean hasStopped(Path folder, BooleanSupplier isAlive)
            throws InterruptedException {
        for (int polls = 0; polls < POLLS_MAX && isAlive.getAsBoolean(); polls++) {
            if (Files.exists(folder.resolve(Pause.STOPPED))) {
                return true;
            }
            if (Files.exists(folder.resolve(Pause.STILL_RUNS))) {
                return false;
            }
            Ticker.system().sleep(POLL);
        }
        return false;
    }
}
