package io.doudou.cli.project;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import javax.annotation.processing.Processor;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * The Java compiler in this process, with the generator. It stays warm: later compilations are
 * several times as fast as the first, and a hundred times as fast as Maven. Not thread-safe.
 */
public final class Javac implements AutoCloseable {

    /** The Java version of projects, as in doudou-parent. */
    private static final int RELEASE = 25;

    private final JavaCompiler compiler;
    private final StandardJavaFileManager disk;
    private final JooqClasses inputs;

    /** Find the processors, in the order in which they run. */
    private final List<ClassLoader> loaders;

    /**
     * Uses the compiler of the running JDK.
     *
     * @throws Failure on a JRE, which has none
     */
    public Javac() {
        this(List.of(Javac.class.getClassLoader()));
    }

    /** A compiler that runs the processors in these jars before the generator. */
    static Javac withProcessors(List<Path> jars) {
        return new Javac(List.of(Libraries.loader(jars), Javac.class.getClassLoader()));
    }

    private Javac(List<ClassLoader> loaders) {
        this.loaders = loaders;
        compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new Failure(
                    Failure.TOOL_MISSING,
                    "the Java in "
                            + System.getProperty("java.home")
                            + " has no compiler; install a JDK 25 or newer, not a JRE",
                    List.of());
        }
        disk = compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);
        inputs = new JooqClasses(disk);
    }

    /**
     * Compiles sources.
     *
     * @param resources folders of files that belong on the class path
     * @param options arguments for the compiler or the generator
     */
    public Compilation compile(
            List<SourceText> sources,
            List<Path> classPath,
            List<Path> resources,
            List<String> options) {
        var files = new MemoryFiles(inputs, resources);
        return run(sources, classPath, files, options, (task, _) -> call(task), (_, done) -> done);
    }

    /** Wrong sources can crash the compiler or a processor, which must not end a watcher. */
    private static boolean call(JavacTask task) {
        try {
            return task.call();
        } catch (RuntimeException crash) {
            var cause = Objects.requireNonNullElse(crash.getCause(), crash);
            throw new Failure("the compiler failed: " + cause, crash);
        }
    }

    /**
     * Parses and attributes sources without writing classes; type errors do not prevent that, but
     * after syntax errors only the syntax trees are available.
     *
     * @param resources folders of files that belong on the class path
     * @param conventions arguments for the generator
     * @param reader computes the result; the elements are valid only until it returns
     */
    public <T> T analyze(
            List<SourceText> sources,
            List<Path> classPath,
            List<Path> resources,
            List<String> conventions,
            BiFunction<Analysis, Compilation, T> reader) {
        // A class that lacks a method must not hide errors in others.
        var options = new ArrayList<>(conventions);
        options.addAll(List.of("--should-stop=ifError=FLOW", ModuleContract.OPTION + "off"));
        var files = new MemoryFiles(inputs, resources);
        return run(sources, classPath, files, options, Javac::parseAndAnalyze, reader);
    }

    /**
     * Parses one file without its types, so that all errors are syntax errors.
     *
     * @param reader computes the result
     */
    public <T> T parse(SourceText source, BiFunction<Analysis, Compilation, T> reader) {
        return run(
                List.of(source),
                List.of(),
                new MemoryFiles(inputs, List.of()),
                List.of("-proc:none"),
                (task, _) -> parsed(task),
                reader);
    }

    /** The syntax trees and types of the sources. */
    public record Analysis(JavacTask task, List<CompilationUnitTree> units) {}

    private static Analysis parseAndAnalyze(JavacTask task, Supplier<Boolean> hasErrors) {
        var parsed = parsed(task);
        try {
            if (!hasErrors.get()) {
                task.analyze();
            }
            return parsed;
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static Analysis parsed(JavacTask task) {
        try {
            var units = new ArrayList<CompilationUnitTree>();
            task.parse().forEach(units::add);
            return new Analysis(task, units);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private <S, T> T run(
            List<SourceText> sources,
            List<Path> classPath,
            MemoryFiles files,
            List<String> options,
            BiFunction<JavacTask, Supplier<Boolean>, S> work,
            BiFunction<S, Compilation, T> reader) {
        var messages = new DiagnosticCollector<JavaFileObject>();
        try {
            // The file manager remembers a missing folder, even after a module is built into it.
            var present = classPath.stream().filter(Files::exists).toList();
            disk.setLocationFromPaths(StandardLocation.CLASS_PATH, present);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        var task = compiler.getTask(null, files, messages, withBasics(options), null, sources);
        task.setLocale(Locale.ROOT);
        task.setProcessors(processors());
        var done = work.apply((JavacTask) task, () -> !of(messages, files).succeeded());
        return reader.apply(done, of(messages, files));
    }

    private static Compilation of(DiagnosticCollector<JavaFileObject> messages, MemoryFiles files) {
        return new Compilation(withoutNotes(messages), files.classes(), files.sources());
    }

    private static List<String> withBasics(List<String> options) {
        var all =
                new ArrayList<>(
                        List.of(
                                "-g",
                                "-parameters",
                                "-proc:full",
                                "-implicit:none",
                                "-Xlint:-options"));
        // With --release the compiler reads the API of an older Java, which takes longer.
        if (Runtime.version().feature() > RELEASE) {
            all.addAll(List.of("--release", String.valueOf(RELEASE)));
        }
        all.addAll(options);
        return all;
    }

    private List<Processor> processors() {
        return loaders.stream()
                .flatMap(loader -> ServiceLoader.load(Processor.class, loader).stream())
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    private static List<Message> withoutNotes(DiagnosticCollector<JavaFileObject> messages) {
        return messages.getDiagnostics().stream()
                .filter(it -> it.getKind() != Diagnostic.Kind.NOTE)
                .map(Message::of)
                .toList();
    }

    @Override
    public void close() {
        try {
            disk.close();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
