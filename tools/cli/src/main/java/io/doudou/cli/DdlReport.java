package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;
import io.doudou.data.schema.Proposal;

/** Prints what the commands {@code ddl} and {@code ddl migration} have planned. */
record DdlReport(Terminal terminal, Proposal proposal) {

    /** Prints each change with its SQL and its warning. */
    void steps() {
        for (var step : proposal.steps()) {
            terminal.line(terminal.green("+ ") + step.change().words());
            step.change().sql().forEach(sql -> terminal.line(terminal.dim(indented(sql + ";"))));
            if (!step.warning().isEmpty()) {
                terminal.warning(step.warning());
            }
        }
    }

    /** Prints only the changes that block a table. */
    void locks() {
        proposal.steps().stream()
                .filter(step -> !step.warning().isEmpty())
                .forEach(step -> terminal.warning(step.change().words() + "; " + step.warning()));
    }

    /** Prints the changes that drop something, which may have been written by hand. */
    void drops() {
        var drops =
                proposal.steps().stream()
                        .map(step -> step.change().words())
                        .filter(words -> words.contains("drop the "))
                        .toList();
        if (!drops.isEmpty()) {
            terminal.warning("delete from the migration what should stay; it will");
            drops.forEach(words -> terminal.line("  " + words));
        }
    }

    /** Prints all that the changes do not cover. */
    void remarks() {
        proposal.kept().forEach(kept -> terminal.line(terminal.dim("  left as it is: " + kept)));
        for (var skipped : proposal.left()) {
            terminal.warning("skipped, because it could lose data (--allow-drop): " + skipped);
        }
        proposal.warnings().forEach(terminal::warning);
    }

    /** Throws a {@link Failure} that lists the obstacles, if there are any. */
    void requireNoObstacles(String outcome) {
        if (!proposal.obstacles().isEmpty()) {
            throw new Failure(outcome + ", because", proposal.obstacles());
        }
    }

    static String indented(String lines) {
        return lines.indent(4).stripTrailing();
    }
}
