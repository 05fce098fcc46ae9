package io.doudou.cli;

import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Output;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A real shell that changes the arguments or environment of some programs. */
class ChangedShell implements Shell {

    private final Shell system = Shell.system();
    private final UnaryOperator<Program> change;

    ChangedShell(UnaryOperator<Program> change) {
        this.change = change;
    }

    @Override
    public Outcome run(Program program) {
        return system.run(change.apply(program));
    }

    @Override
    public Output runWithInput(Program program, String input) {
        return system.runWithInput(change.apply(program), input);
    }

    @Override
    public Process start(Program program) {
        return system.start(change.apply(program));
    }

    @Override
    public Process start(Program program, Path log) {
        return system.start(change.apply(program), log);
    }

    @Override
    public Process startWithPipes(Program program) {
        return system.startWithPipes(change.apply(program));
    }

    @Override
    public Optional<Path> find(String name) {
        return system.find(name);
    }
}
