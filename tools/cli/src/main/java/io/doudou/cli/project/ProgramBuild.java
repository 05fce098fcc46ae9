package io.doudou.cli.project;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * Keeps the classes of programs up to date while they run. A module that fails stops only those
 * that depend on it.
 */
public interface ProgramBuild {

    /**
     * Builds what is outdated of these programs, and prints the errors.
     *
     * @param beforeSlowWork may be called when some programs are {@linkplain #isBuilt built}, so
     *     that they need not wait for the others
     */
    void update(Collection<Module> programs, Runnable beforeSlowWork);

    /** Makes the next update compile the modules of these files, even if their times are old. */
    default void changed(Collection<Path> files) {}

    /** The errors of a program, and of the modules that it needs, in their last build. */
    List<String> errors(Module program);

    /** Whether the classes of a program, and of all that it needs, are those of their sources. */
    boolean isBuilt(Module program);

    /** The folders with the classes of a program and of its modules. */
    List<Path> classes(Module program);

    /** The other libraries of a program; none while they are not known. */
    List<Path> jars(Module program);

    /**
     * Finds a program's annotation processors, if that speeds up later builds. Does not block a
     * build.
     */
    default void findProcessors(Module program) {}

    /** Compiles a program and drops the result, if that speeds up the next build. */
    default void warmUp(Module program) {}
}
