package io.doudou.cli.project;

import io.doudou.cli.shell.Terminal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the Maven programs of a repository up to date. Each module is compiled in this process if
 * {@link Build} can do that; one Maven run compiles the others. A module that fails stops only
 * those that depend on it. Thread-safe.
 */
public final class RepositoryBuild implements ProgramBuild {

    private final Repository repository;
    private final Reactor reactor;
    private final Compilers compilers;
    private final Terminal terminal;
    private final Consumer<String> errorLines;

    private final Map<Path, List<Module>> needs = new ConcurrentHashMap<>();

    // Guarded by this object.
    private final Map<Module, Libraries> libraries = new HashMap<>();
    private final Map<Module, List<String>> errors = new HashMap<>();
    private final Set<Module> warm = new HashSet<>();
    private final Set<String> warned = new HashSet<>();

    /**
     * The modules that the last update compiled or found current. Their times are not read again:
     * sources may have times in the future, and editors write their own files beside them.
     */
    private final Set<Module> current = new HashSet<>();

    /**
     * @param reactor runs Maven for this repository
     * @param errorLines prints a line of an error, which may quote a source
     */
    public RepositoryBuild(
            Repository repository,
            Reactor reactor,
            Compilers compilers,
            Terminal terminal,
            Consumer<String> errorLines) {
        this.errorLines = errorLines;
        this.repository = repository;
        this.reactor = reactor;
        this.compilers = compilers;
        this.terminal = terminal;
    }

    @Override
    public synchronized void update(Collection<Module> programs, Runnable beforeMaven) {
        var needed = programs.stream().flatMap(it -> needs(it).stream()).toList();
        var wanted = repository.whole().modules().stream().filter(needed::contains).toList();
        wanted.forEach(errors::remove);
        current.clear();
        wanted.stream().filter(this::isOlderThanParent).forEach(Build::invalidate);
        wanted.stream().filter(this::isOlderThanOtherProject).forEach(Build::invalidate);
        invalidateOtherDependents(wanted);
        readLibraries(wanted, module -> Libraries.known(repository.whole(), module));
        if (!libraries.keySet().containsAll(wanted)) {
            runMaven(wanted, wanted.stream().anyMatch(it -> !isPlain(it) && !isCurrent(it)));
        }
        for (var module : wanted) {
            if (!isReadyToCompile(module)) {
                continue;
            }
            if (isCurrent(module)) {
                current.add(module);
            } else if (isPlain(module)) {
                compile(module);
            }
        }
        var rest = wanted.stream().filter(it -> !isCurrent(it) && errors(it).isEmpty()).toList();
        if (!rest.isEmpty()) {
            beforeMaven.run();
            runMaven(rest, true);
        }
        var built = wanted.stream().filter(current::contains).toList();
        UnappliedDefaults.warnings(repository.whole(), built).stream()
                .filter(warned::add)
                .forEach(terminal::warning);
    }

    @Override
    public synchronized void changed(Collection<Path> files) {
        for (var module : repository.whole().modules()) {
            var sources = module.folder().resolve("src/main");
            if (files.stream().anyMatch(file -> file.startsWith(sources))) {
                Build.invalidate(module);
            }
        }
    }

    /** Kept, because each save asks for it many times, and each search reads all modules. */
    private List<Module> needs(Module module) {
        return needs.computeIfAbsent(module.folder(), _ -> repository.needs(module));
    }

    /** A parent sets the versions of libraries and the options of the compiler. */
    private boolean isOlderThanParent(Module module) {
        var built = Build.modified(module.stamp());
        return repository.lineage(module).stream()
                .filter(parent -> !parent.equals(module))
                .map(parent -> Build.modified(parent.folder().resolve("pom.xml")))
                .anyMatch(modified -> modified.compareTo(built) > 0);
    }

    /** A build of the other project alone does not know that this module depends on it. */
    private boolean isOlderThanOtherProject(Module module) {
        var own = repository.projectOf(module).modules();
        var built = Build.modified(module.stamp());
        return needs(module).stream()
                .filter(other -> !own.contains(other) && isCurrent(other))
                .anyMatch(other -> Build.modified(other.stamp()).compareTo(built) > 0);
    }

    /** A later build of a module that is not built now, such as a bundle, must compile it. */
    private void invalidateOtherDependents(List<Module> wanted) {
        var outdated = wanted.stream().filter(module -> !isCurrent(module)).toList();
        dependents(outdated).filter(it -> !wanted.contains(it)).forEach(Build::invalidate);
    }

    private void readLibraries(List<Module> modules, Function<Module, Optional<Libraries>> source) {
        for (var module : modules) {
            libraries.remove(module);
            source.apply(module)
                    .map(known -> known.withClassesOf(needs(module)))
                    .ifPresent(known -> libraries.put(module, known));
        }
    }

    /** A module that only lists others has nothing to compile. */
    private boolean isCurrent(Module module) {
        return current.contains(module)
                || Build.isCurrent(module)
                || (!module.pom().modules().isEmpty() && !Files.exists(module.sources()));
    }

    private boolean isPlain(Module module) {
        return compilers.of(repository.lineage(module)).isPresent();
    }

    private boolean isReadyToCompile(Module module) {
        return errors(module).isEmpty()
                && needs(module).stream()
                        .allMatch(other -> other.equals(module) || isCurrent(other));
    }

    private void compile(Module module) {
        try {
            var outcome = new Build.Outcome(build(module).compile(module).messages());
            var messages = outcome.report(repository.whole(), terminal);
            if (messages.isEmpty()) {
                current.add(module);
            } else {
                fail(List.of(module), messages);
            }
        } catch (Failure | LinkageError | ServiceConfigurationError failure) {
            if (!compilers.leaveToMaven(repository.lineage(module))) {
                fail(List.of(module), List.of(String.valueOf(failure.getMessage())));
            }
        }
    }

    /** The first module of a build gives its compiler options to all. */
    private Build build(Module module) {
        var modules = new ArrayList<>(repository.whole().modules());
        modules.addFirst(repository.lineage(module).getFirst());
        var root = repository.whole().root();
        return new Build(
                new Project(root, modules, root),
                libraries,
                compilers.of(repository.lineage(module)).orElseThrow());
    }

    private void fail(List<Module> modules, List<String> messages) {
        modules.forEach(module -> errors.put(module, messages));
        messages.stream().flatMap(String::lines).forEach(errorLines);
    }

    private void runMaven(List<Module> outdated, boolean compile) {
        var needed = outdated.stream().flatMap(it -> needs(it).stream()).toList();
        var modules = repository.whole().modules().stream().filter(needed::contains).toList();
        if (compile) {
            dependents(outdated.stream().filter(it -> !isCurrent(it)).toList())
                    .forEach(Build::invalidate);
        }
        var title = compile ? building(outdated) : "Asking Maven for the libraries";
        var outcome = runMaven(title, modules, compile);
        if (compile) {
            current.addAll(modules);
            outcome.failed().forEach(current::remove);
        }
        fail(outcome.failed(), outcome.errors());
        readLibraries(modules, module -> Libraries.listed(repository.whole(), module));
    }

    private Reactor.Outcome runMaven(String title, List<Module> modules, boolean compile) {
        try (var step = terminal.step(title)) {
            var outcome = reactor.run(modules, compile);
            if (outcome.failed().isEmpty()) {
                step.done();
            }
            return outcome;
        }
    }

    private String building(List<Module> modules) {
        return modules.stream()
                .filter(module -> !isCurrent(module))
                .map(Module::name)
                .collect(Collectors.joining(", ", "Building ", " with Maven"));
    }

    private Stream<Module> dependents(List<Module> changed) {
        return repository.whole().modules().stream()
                .filter(module -> needs(module).stream().anyMatch(changed::contains));
    }

    @Override
    public synchronized List<String> errors(Module module) {
        return needs(module).stream()
                .flatMap(it -> errors.getOrDefault(it, List.of()).stream())
                .distinct()
                .toList();
    }

    @Override
    public synchronized boolean isBuilt(Module program) {
        return libraries.containsKey(program)
                && errors(program).isEmpty()
                && needs(program).stream().allMatch(this::isCurrent);
    }

    @Override
    public synchronized List<Path> classes(Module program) {
        var classes = new ArrayList<>(List.of(program.classes()));
        runtime(program).stream().filter(ownFolders()::contains).forEach(classes::add);
        return classes;
    }

    @Override
    public synchronized List<Path> jars(Module program) {
        var own = ownFolders();
        return runtime(program).stream().filter(path -> !own.contains(path)).toList();
    }

    private List<Path> runtime(Module program) {
        return libraries(program).toRun();
    }

    synchronized Libraries libraries(Module program) {
        return libraries.getOrDefault(program, Libraries.NONE);
    }

    private Set<Path> ownFolders() {
        var folders = new HashSet<Path>();
        repository.whole().modules().forEach(module -> folders.add(module.classes()));
        return folders;
    }

    @Override
    public void findProcessors(Module program) {
        for (var module : needs(program)) {
            compilers.resolve(repository.lineage(module), reactor);
        }
    }

    @Override
    public synchronized void warmUp(Module program) {
        for (var module : needs(program)) {
            if (isBuilt(program) && isPlain(module) && warm.add(module)) {
                try {
                    build(module).compiled(module);
                } catch (Failure | LinkageError | ServiceConfigurationError unusable) {
                    compilers.leaveToMaven(repository.lineage(module));
                }
            }
        }
    }
}
