package io.doudou.cli.project;

import io.doudou.cli.shell.Terminal;
import io.doudou.comparison.MovedRoute;
import io.doudou.contract.WiringLine;
import io.doudou.option.MisspeltSettings;
import io.doudou.option.Settings;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;
import io.doudou.wiring.ProgramReader;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.SystemProgram;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The model of a system, read from the classes that were last built. Not thread-safe. */
public final class BuiltSystem {

    private final SystemFolder folder;
    private final Function<Path, Settings> settings;
    private final Map<Path, SystemProgram> known = new HashMap<>();
    private Repository repository;

    private BuiltSystem(SystemFolder folder, Function<Path, Settings> settings) {
        this.folder = folder;
        this.settings = settings;
        this.repository = Repository.in(folder.root());
    }

    /**
     * The system that a folder is in; empty outside of one, and with defaults before 0.5.0.
     *
     * @param settings returns those of the program in a folder
     */
    public static Optional<BuiltSystem> around(Path folder, Function<Path, Settings> settings) {
        return SystemFolder.around(folder)
                .filter(BuiltSystem::hasModel)
                .map(it -> new BuiltSystem(it, settings));
    }

    /** Whether the defaults of a system let the commands derive its settings. */
    public static boolean hasModel(SystemFolder system) {
        return ReleaseNumber.of(system.pom().properties().getOrDefault(StricterRule.PROPERTY, ""))
                .filter(StricterRule.SYSTEM_MODEL::binds)
                .isPresent();
    }

    public Path root() {
        return folder.root();
    }

    /** Makes {@link #model} read the program in this folder again. */
    public void forget(Path home) {
        known.remove(home);
    }

    /** Makes {@link #model} read the POMs and all programs again. */
    public void forgetAll() {
        known.clear();
        repository = Repository.in(folder.root());
    }

    /**
     * @throws Failure if some classes cannot be read
     */
    public SystemModel model() {
        var programs =
                repository.whole().programsBelow(folder.root()).stream()
                        .map(it -> known.computeIfAbsent(it.folder(), _ -> read(it)));
        return new SystemModel(folder.pom().artifact(), programs.toList());
    }

    private SystemProgram read(Module program) {
        // A line that the user has mistyped is named in the source, not among the classes.
        var _ = ModuleContract.released(program.folder());
        try {
            return ProgramReader.read(
                    nameOf(program.folder()), classesOf(program), settings.apply(program.folder()));
        } catch (IOException | UncheckedIOException | IllegalArgumentException broken) {
            throw unreadable(program, broken);
        }
    }

    /**
     * Adds the wiring to the contract of a module that is one of the programs. Only that program
     * need be built.
     */
    public ModuleContract withWiring(ModuleContract contract) {
        for (var program : repository.whole().programsBelow(folder.root())) {
            if (program.folder().resolve(ModuleContract.PATH).equals(contract.file())) {
                try {
                    return contract.withWiring(ProgramReader.linesInCode(classesOf(program)));
                } catch (IOException | UncheckedIOException | IllegalArgumentException broken) {
                    throw unreadable(program, broken);
                }
            }
        }
        return contract;
    }

    private static Failure unreadable(Module program, Exception cause) {
        return new Failure(
                "cannot read " + program.classes() + ", so delete it: " + cause.getMessage(),
                cause);
    }

    private List<Path> classesOf(Module program) {
        return repository.needs(program).stream().map(Module::classes).toList();
    }

    /** The folders with the classes of a program, and of the modules that it needs. */
    public List<Path> classesOf(SystemProgram program) {
        var home = homeOf(program);
        return repository.whole().programsBelow(folder.root()).stream()
                .filter(it -> it.folder().equals(home))
                .flatMap(it -> classesOf(it).stream())
                .toList();
    }

    Settings settingsOf(SystemProgram program) {
        return settings.apply(homeOf(program));
    }

    /** The name of the program in this folder. */
    public static String nameOf(Path home) {
        return String.valueOf(home.getFileName());
    }

    /** The folder of a program. */
    public Path homeOf(SystemProgram program) {
        return repository.whole().homes().stream()
                .filter(it -> nameOf(it).equals(program.name()))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Stops if two services have one public route, and names what cannot be derived.
     *
     * @throws Failure with the routes
     */
    public void check(Terminal terminal) {
        var model = model();
        if (!model.conflicts().isEmpty()) {
            throw new Failure("a gateway could not route this system", model.conflicts());
        }
        model.gaps().forEach(terminal::warning);
        for (var program : repository.whole().programsBelow(folder.root())) {
            checkWithdrawn(program, terminal);
            checkAddedCalls(program, model, terminal);
        }
    }

    /**
     * After a slip in such a line, no policy admits the call that it means. A name that is like no
     * other may be right, because a registry also has services outside the system.
     */
    private static void checkAddedCalls(Module program, SystemModel model, Terminal terminal) {
        var services =
                model.programs().stream().flatMap(it -> it.services().stream()).sorted().toList();
        for (var line : ModuleContract.released(program.folder()).wiring()) {
            if (line.source() != WiringLine.Source.ALSO
                    || line.kind() != WiringLine.Kind.CALLS
                    || line.name().equals(WiringLine.ANY)
                    || services.contains(line.name())) {
                continue;
            }
            var finding =
                    "\"%s\" in the doudou.contract of %s names no service of this system"
                            .formatted(line.text(), nameOf(program.folder()));
            meant(line.name(), services, model)
                    .ifPresentOrElse(
                            it -> terminal.warning(finding + "; did you mean " + it + "?"),
                            () ->
                                    terminal.line(
                                            terminal.dim("  " + finding + ", and so opens none")));
        }
    }

    /** The service of the program with this name, or one whose name is similar. */
    private static Optional<String> meant(String name, List<String> services, SystemModel model) {
        return model.program(name)
                .flatMap(it -> it.services().stream().sorted().findFirst())
                .or(() -> services.stream().filter(it -> isSlip(name, it)).findFirst());
    }

    private static boolean isSlip(String written, String meant) {
        return !MisspeltSettings.among(List.of(written), List.of(meant)).isEmpty();
    }

    /** After a slip in such a line, the queue or the call that it means stays. */
    private void checkWithdrawn(Module program, Terminal terminal) {
        var withdrawn = new ArrayList<>(ModuleContract.released(program.folder()).wiring());
        withdrawn.removeIf(it -> it.source() != WiringLine.Source.NEVER);
        if (withdrawn.isEmpty()) {
            return;
        }
        try {
            var inCode = ProgramReader.linesInCode(classesOf(program));
            withdrawn.removeIf(it -> inCode.contains(it.from(WiringLine.Source.CODE)));
        } catch (IOException | UncheckedIOException | IllegalArgumentException broken) {
            throw unreadable(program, broken);
        }
        for (var line : withdrawn) {
            terminal.warning(
                    "\"%s\" withdraws nothing that the code of %s has; correct or delete it in its doudou.contract"
                            .formatted(line.text(), nameOf(program.folder())));
        }
    }

    /**
     * The order in which to deploy all programs. A service that has taken over routes comes before
     * the one that had them.
     */
    public List<Path> deploymentOrder() {
        var model = model();
        var usual =
                ShippingOrder.of(root()).stream()
                        .flatMap(it -> model.program(nameOf(it)).stream())
                        .toList();
        return model.inOrder(usual, it -> successorsOf(it, model)).stream()
                .map(this::homeOf)
                .toList();
    }

    private List<SystemProgram> successorsOf(SystemProgram program, SystemModel model) {
        var home = homeOf(program);
        var services =
                Stream.of(home, SystemFolder.apiOf(home))
                        .flatMap(it -> MovedRoute.servicesIn(ModuleContract.released(it)).stream())
                        .toList();
        return model.programs().stream()
                .filter(it -> !it.equals(program) && !Collections.disjoint(it.services(), services))
                .toList();
    }
}
