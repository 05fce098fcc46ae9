package io.doudou.cli.shell;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts programs. Nothing else in the command line does, so tests can replace it. */
public interface Shell {

    /** The programs of this machine. */
    static Shell system() {
        return new SystemShell();
    }

    /**
     * Runs a program without input, and waits until it has closed its output and exited. An
     * interrupt terminates the program; the outcome is then a failure.
     *
     * @throws MissingProgram when there is no such program
     */
    Outcome run(Program program);

    /**
     * As {@link #run(Program)}, but passes each output line to a callback as it arrives, possibly
     * on another thread.
     *
     * @throws MissingProgram when there is no such program
     */
    default Outcome run(Program program, Consumer<String> lines) {
        var outcome = run(program);
        outcome.lines().forEach(lines);
        return outcome;
    }

    /**
     * Runs a program with this input to its end, and keeps its output apart from its errors, for
     * programs that write JSON. Blocks; an interrupt terminates the program.
     *
     * @throws MissingProgram when there is no such program
     */
    Output runWithInput(Program program, String input);

    /**
     * Starts a program whose output and errors go to this terminal, and whose input is a pipe. The
     * caller ends it.
     *
     * @throws MissingProgram when there is no such program
     */
    Process start(Program program);

    /** Starts a program whose output and errors go to a file. The caller ends it. */
    Process start(Program program, Path log);

    /**
     * Starts a program whose input is a pipe, and whose output and errors go to another. The caller
     * reads that, and ends the program.
     */
    Process startWithPipes(Program program);

    /** Finds a program on the {@code PATH} of this process. */
    Optional<Path> find(String name);

    /** The program is not on the {@code PATH}. */
    final class MissingProgram extends RuntimeException {
        private static final long serialVersionUID = 1;

        MissingProgram(String name) {
            super("there is no program `" + name + "` on the PATH");
        }
    }
}
