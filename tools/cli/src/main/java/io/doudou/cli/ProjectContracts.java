package io.doudou.cli;

import io.doudou.cli.change.GitRevision;
import io.doudou.cli.cluster.Printable;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.ModuleContract;
import io.doudou.cli.project.Outputs;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Service;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.ShippedMigrations;
import io.doudou.comparison.Break;
import io.doudou.comparison.MigrationVersions;
import io.doudou.comparison.MovedRoute;
import io.doudou.contract.Contract;
import io.doudou.contract.WiringLine;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/** Checks and updates the contract files of a project, for all commands that release something. */
final class ProjectContracts {

    private static final String ALL = "all";
    private static final String COMMAND = "doudou svc contract";

    /** Variables by which build servers make themselves known. */
    private static final List<String> PIPELINES =
            List.of("CI", "JENKINS_URL", "TF_BUILD", "TEAMCITY_VERSION");

    private final CommandContext context;
    private final Terminal terminal;
    private final List<ModuleContract> modules;

    ProjectContracts(CommandContext context, List<ModuleContract> modules) {
        this.context = context;
        this.terminal = context.terminal();
        var system = context.builtSystem();
        this.modules =
                modules.stream()
                        .map(each -> system.map(it -> it.withWiring(each)).orElse(each))
                        .filter(ModuleContract::hasContent)
                        .toList();
    }

    /** Builds the project of the current folder. */
    static ProjectContracts compile(CommandContext context) throws IOException {
        return new ProjectContracts(context, context.buildTool().contracts());
    }

    /**
     * Builds the service of the current folder, or all of a system, for a release. The first one is
     * recorded.
     *
     * @throws Failure if a contract is broken, or its file is out of date
     */
    static List<Service> buildRelease(CommandContext context) {
        SystemSettings.restore(context);
        var services = build(context.services(), context);
        for (var service : services) {
            refuseClashingMigrations(service, context.terminal());
            new ProjectContracts(context, ModuleContract.of(service.project())).checkRelease();
            Manifests.comingName(service.project().home()).ifPresent(context.terminal()::warning);
        }
        try (var servers = context.localDatabases()) {
            for (var service : services) {
                new ShippedMigrations(service, servers, context.environment(), context.terminal())
                        .check();
            }
        }
        // Only now, or the file would protect a column that was never shipped.
        for (var service : services) {
            new ProjectContracts(context, ModuleContract.of(service.project())).recordFirst();
        }
        if (SystemFolder.isRoot(context.folder())) {
            checkSystem(context);
        }
        return services;
    }

    /** Brings the classes of the services in these folders up to date. */
    static List<Service> build(List<CommandContext> folders, CommandContext context) {
        if (folders.size() > 1) {
            var tool = context.buildTool();
            tool.libraries(tool.project()); // One run of Maven for all.
        }
        var services =
                folders.stream().map(it -> ServiceBuild.withoutContractWarnings(it).run()).toList();
        for (int i = 0; i < services.size(); i++) {
            // Maven also builds the services that the tests of a later one need.
            if (services.get(i).project().modules().stream().anyMatch(Outputs::areDisturbed)) {
                ServiceBuild.withoutContractWarnings(folders.get(i)).run();
            }
        }
        return services;
    }

    /** Stops if the built services of a system do not fit together. */
    static void checkSystem(CommandContext context) {
        context.builtSystem().ifPresent(it -> it.check(context.terminal()));
    }

    /** The generator reports these too, but Maven does not run it for a new resource alone. */
    private static void refuseClashingMigrations(Service service, Terminal terminal) {
        for (var module : service.project().modules()) {
            try {
                var clashes = MigrationVersions.clashes(module.resources());
                if (!clashes.isEmpty()
                        && ModuleContract.of(service.project()).stream()
                                .anyMatch(
                                        it -> it.hasDefaultsOf(StricterRule.MIGRATION_VERSIONS))) {
                    throw new Failure(module.name() + " cannot be released", clashes);
                }
                clashes.forEach(terminal::warning);
            } catch (IOException broken) {
                throw new Failure("cannot read " + module.resources() + ": " + broken, broken);
            }
        }
    }

    private void checkRelease() {
        if (lacksFile()) {
            terminal.warning(
                    "there is no %s, so nothing keeps the next version from breaking this one; run: %s"
                            .formatted(Contract.FILE, COMMAND));
            return;
        }
        if (modules.stream()
                .filter(ModuleContract::isOutdated)
                .anyMatch(each -> each.isReleased() || wouldBeLost(each))) {
            check();
        }
    }

    private boolean lacksFile() {
        return modules.stream().anyMatch(ModuleContract::canBreak)
                && modules.stream().map(ModuleContract::file).noneMatch(Files::exists);
    }

    /** Writes the files that are still empty. */
    private void recordFirst() {
        var outdated = modules.stream().filter(ModuleContract::isOutdated).toList();
        // The first release of a service's interface is also that of its wiring.
        if (!outdated.isEmpty() && !lacksFile()) {
            modules.stream()
                    .filter(it -> outdated.contains(it) || (!it.isReleased() && it.hasNews()))
                    .forEach(this::write);
        }
    }

    /**
     * Nobody commits what a pipeline writes into its checkout, so each release would be the first.
     */
    private boolean wouldBeLost(ModuleContract module) {
        if (PIPELINES.stream().noneMatch(context.environment()::containsKey)) {
            return false;
        }
        try {
            var main = module.file().resolve("../..").normalize();
            return context.shell()
                    .run(
                            Program.in(
                                    context.folder(),
                                    "git",
                                    "ls-files",
                                    "--error-unmatch",
                                    main.toString()))
                    .succeeded();
        } catch (Shell.MissingProgram noGit) {
            return true;
        }
    }

    /** Whether no module has, or had, a service, a topic or a table. */
    boolean isEmpty() {
        return modules.isEmpty();
    }

    /** Throws a {@link Failure} unless each file describes the classes of its module. */
    void check() {
        refuse(breaks());
        var outdated = modules.stream().filter(ModuleContract::isOutdated).map(this::path).toList();
        if (!outdated.isEmpty()) {
            throw new Failure(
                    "the contract is out of date; run '" + COMMAND + "', and check in:", outdated);
        }
    }

    /**
     * Writes the files, and prints how to deploy the breaks.
     *
     * @throws Failure before it writes, unless the names are exactly those of the breaks
     */
    void update(List<String> accepted) {
        var moved = modules.stream().flatMap(each -> moved(each).stream()).toList();
        var breaks = modules.stream().flatMap(this::breaksBesideMoves).toList();
        modules.stream()
                .flatMap(it -> it.changesOfMoved(modules).stream())
                .forEach(terminal::warning);
        var names = breaks().stream().map(Break::name).distinct().toList();
        for (var name : accepted) {
            if (!name.equals(ALL) && !names.contains(name)) {
                throw Failure.usageError(
                        "no break is called %s; there are: %s"
                                .formatted(
                                        name, names.isEmpty() ? "none" : String.join(" ", names)));
            }
        }
        if (accepted.contains(ALL)) {
            refuseBlanket();
        } else {
            refuse(breaks.stream().filter(each -> !accepted.contains(each.name())).toList());
        }
        modules.forEach(this::write);
        moved.forEach(this::printMove);
        printOrder(breaks);
        modules.forEach(this::printNotes);
    }

    /** Only a system has one gateway for all its modules. */
    private List<MovedRoute> moved(ModuleContract module) {
        return SystemFolder.around(context.folder()).isPresent()
                ? module.movedTo(modules)
                : List.of();
    }

    private Stream<Break> breaksBesideMoves(ModuleContract module) {
        return module.breaksBeside(moved(module)).stream();
    }

    private void printMove(MovedRoute moved) {
        terminal.blank();
        if (moved.isQueue()) {
            terminal.line(terminal.bold("Moved: " + moved.name()));
            terminal.line(
                    "  Its events wait for the new service, unless the old one has subscribed at"
                        + " its own outbox: let those end first. The ids of once() do not move.");
            return;
        }
        if (moved.service().isEmpty()) {
            terminal.line(terminal.bold("Moved: the table " + moved.name()));
            terminal.line(
                    "  Its rows stay in the old database. In the new service's folder, run: doudou"
                            + " ddl copy OLD-SERVICE");
            return;
        }
        terminal.line(terminal.bold("Moved: " + moved.name() + " to " + moved.service()));
        terminal.line(
                "  Behind the gateway nothing breaks. Deploy "
                        + moved.service()
                        + " first, then the services that call it, then the one that had it. Keys"
                        + " of @Once do not move.");
    }

    /** A file that has access rules takes breaks only by their names. */
    private void refuseBlanket() {
        var breaks =
                modules.stream()
                        .filter(each -> each.released().format() > Contract.FIRST_FORMAT)
                        .flatMap(each -> each.breaks().stream())
                        .toList();
        if (!breaks.isEmpty()) {
            var names =
                    breaks().stream().map(Break::name).distinct().map(Break::asArgument).toList();
            throw new Failure(
                    "each break is accepted by its name; if you mean these, run: %s --accept %s"
                            .formatted(COMMAND, String.join(" ", names)),
                    breaks.stream().map(Break::message).toList());
        }
    }

    /**
     * Records the changes since a revision, and forgets those that were recorded after it. Breaks
     * that the files list as accepted stay so.
     */
    void updateSince(String revision, List<String> accepted) throws IOException {
        var git = new GitRevision(context.shell(), context.folder(), revision);
        var shipped = modules.stream().map(each -> git.contract(each.file())).toList();
        try {
            for (int i = 0; i < modules.size(); i++) {
                var latest = modules.get(i).released();
                var earlier = shipped.get(i).withHttpOnly(latest.isHttpOnly());
                if (earlier.format() == Contract.FIRST_FORMAT
                        && latest.wiring().stream().anyMatch(WiringLine::isOfUser)) {
                    throw new Failure(
                            "%s had format 1 at %s, which cannot keep the lines 'also' and 'never'; remove them, and add them again afterwards"
                                    .formatted(path(modules.get(i)), revision));
                }
                modules.get(i).write(earlier.withWiring(latest.wiring()).text());
            }
            var rebuilt = compile(context);
            rebuilt.update(
                    Stream.concat(accepted.stream(), acceptedAmong(rebuilt.breaks())).toList());
        } catch (Failure | IOException failure) {
            modules.forEach(each -> each.write(each.released().text()));
            throw failure;
        }
    }

    private Stream<String> acceptedAmong(List<Break> breaks) {
        var noted = modules.stream().flatMap(each -> each.released().accepted().stream()).toList();
        return breaks.stream().filter(each -> each.isAmong(noted)).map(Break::name);
    }

    private List<Break> breaks() {
        return modules.stream().flatMap(each -> each.breaks().stream()).toList();
    }

    private static void refuse(List<Break> breaks) {
        if (!breaks.isEmpty()) {
            throw new Failure(
                    "these changes break the contract; undo them, or name them all after one"
                            + " --accept",
                    breaks.stream().map(Break::refusal).toList());
        }
    }

    private void write(ModuleContract module) {
        if (module.hasNews()) {
            module.write(moved(module));
            terminal.line(terminal.green("  wrote ") + path(module) + " (check it in)");
            module.droppedWiring().forEach(this::printDropped);
        } else {
            printKept(module);
        }
    }

    private void printDropped(WiringLine line) {
        terminal.line(
                Printable.of(
                        "    removed '%s', which the code does not show; to keep it, write: %s"
                                .formatted(line.text(), line.from(WiringLine.Source.ALSO).text())));
    }

    void printKept() {
        modules.forEach(this::printKept);
    }

    private void printKept(ModuleContract module) {
        var state =
                module.hasNews() ? "no change; '" + COMMAND + "' would record more" : "up to date";
        terminal.line(terminal.dim("  kept  " + path(module) + " (" + state + ")"));
    }

    private void printOrder(List<Break> breaks) {
        for (var each : breaks) {
            terminal.blank();
            terminal.line(terminal.bold("Accepted: " + each.name() + " " + each.change()));
            each.order().forEach(step -> terminal.line("  " + step));
        }
        if (breaks.stream().map(Break::order).distinct().count() > 1) {
            terminal.blank();
            terminal.line(
                    "If these orders contradict each other, release the changes one at a time.");
        }
    }

    private void printNotes(ModuleContract module) {
        var changes = module.changes();
        changes.warned().forEach(each -> terminal.warning(each.message()));
        for (var each : changes.ordered()) {
            terminal.blank();
            terminal.line("Noted: " + each.summary());
            each.order().forEach(step -> terminal.line("  " + step));
        }
    }

    private String path(ModuleContract module) {
        return Project.relativePath(context.folder(), module.file());
    }
}
