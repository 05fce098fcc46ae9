package io.doudou.cli.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The compilers in this process: one for ordinary modules, and one for each set of further {@link
 * Processors}. Each method takes a module's lineage: its parents, the topmost first, and itself.
 * Thread-safe, but the compilers are not.
 */
public final class Compilers implements AutoCloseable {

    private final String doudouVersion;
    private final Javac plain = new Javac();
    private final Map<List<Path>, Javac> withProcessors = new ConcurrentHashMap<>();
    private final Set<Processors> unusable = ConcurrentHashMap.newKeySet();

    /**
     * @param doudouVersion the version of this generator
     */
    public Compilers(String doudouVersion) {
        this.doudouVersion = doudouVersion;
    }

    /** The compiler for a module; empty if it needs Maven. */
    Optional<Javac> of(List<Module> lineage) {
        return Build.isPlain(project(lineage), doudouVersion)
                ? Optional.of(plain)
                : processors(lineage)
                        .flatMap(processors -> processors.jars(doudouVersion))
                        .map(jars -> withProcessors.computeIfAbsent(jars, Javac::withProcessors));
    }

    private static Project project(List<Module> lineage) {
        var root = lineage.getFirst().folder();
        return new Project(root, lineage, root);
    }

    /** The processors of a module, if nothing else in its build needs Maven. */
    private Optional<Processors> processors(List<Module> lineage) {
        return Build.isPlainBut("annotationProcessorPaths", project(lineage), doudouVersion)
                ? Processors.of(lineage).filter(processors -> !unusable.contains(processors))
                : Optional.empty();
    }

    /** Asks Maven for the jars of a module's processors, unless they are known. */
    void resolve(List<Module> lineage, Reactor reactor) {
        try {
            processors(lineage)
                    .filter(processors -> processors.jars(doudouVersion).isEmpty())
                    .ifPresent(processors -> reactor.resolve(processors, doudouVersion));
        } catch (Failure notFound) {
            // They may be in a repository that only the project's POM names.
            leaveToMaven(lineage);
        }
    }

    /**
     * Stops using the processors of a module, because they do not work in this process.
     *
     * @return whether it has any
     */
    boolean leaveToMaven(List<Module> lineage) {
        return processors(lineage).map(unusable::add).orElse(false);
    }

    @Override
    public void close() {
        plain.close();
        withProcessors.values().forEach(Javac::close);
    }
}
