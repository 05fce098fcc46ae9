package io.doudou.data.own;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.generator.DoudouProcessor;

import org.eclipse.jdt.internal.compiler.tool.EclipseCompiler;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles sources with the generator, by javac or by the compiler of Eclipse and VS Code. */
record Sources(List<String> problems, ClassLoader loader) {

    /** Shared, because indexing the libraries takes longer than most compilations. */
    private static final StandardJavaFileManager FILES_OF_JAVAC =
            ToolProvider.getSystemJavaCompiler()
                    .getStandardFileManager(null, Locale.ENGLISH, UTF_8);

    private static final String IMPORTS =
            """
            import io.doudou.data.ChangedAt;
            import io.doudou.data.CreatedAt;
            import io.doudou.data.Global;
            import io.doudou.data.Shared;
            import io.doudou.data.TenantId;
            import io.doudou.service.*;
            import jakarta.persistence.*;
            import jakarta.validation.constraints.*;
            import java.math.*;
            import java.net.URI;
            import java.time.*;
            import java.util.*;
            import org.jspecify.annotations.Nullable;
            """;

    /**
     * @param files by the qualified names of their types, without package and imports
     */
    static Sources compile(boolean isEclipse, Map<String, String> files, String... options) {
        try {
            var folder = Files.createTempDirectory(Path.of("target"), "own-types").toAbsolutePath();
            return compileIn(folder, isEclipse, files, options);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static Sources compileIn(
            Path folder, boolean isEclipse, Map<String, String> files, String... options)
            throws IOException {
        var paths = new ArrayList<Path>();
        for (var file : files.entrySet()) {
            paths.add(write(folder, file.getKey(), file.getValue()));
        }
        var problems =
                run(
                        isEclipse ? new EclipseCompiler() : ToolProvider.getSystemJavaCompiler(),
                        paths,
                        folder,
                        options);
        return new Sources(
                problems,
                new URLClassLoader(
                        new URL[] {folder.toUri().toURL()}, Sources.class.getClassLoader()));
    }

    static Path write(Path folder, String name, String text) throws IOException {
        var path = folder.resolve(name.replace('.', '/') + ".java");
        Files.createDirectories(path.getParent());
        var head = "package %s;\n".formatted(name.substring(0, name.lastIndexOf('.')));
        return Files.writeString(
                path, name.endsWith("package-info") ? text + head : head + IMPORTS + text);
    }

    private static List<String> run(
            JavaCompiler compiler, List<Path> paths, Path folder, String... options)
            throws IOException {
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var arguments =
                new ArrayList<>(
                        List.of(
                                "--release",
                                "25",
                                "-d",
                                folder.toString(),
                                "-s",
                                folder.toString()));
        arguments.addAll(List.of("-classpath", System.getProperty("java.class.path")));
        arguments.add(
                compiler instanceof EclipseCompiler
                        ? "-warn:-serial,warningToken,unusedImport"
                        : "-Xlint:all,-serial,-processing,-path");
        arguments.addAll(
                List.of(options.length == 0 ? new String[] {"-Adoudou.defaults=0.5.0"} : options));
        if (compiler instanceof EclipseCompiler) {
            try (var files = compiler.getStandardFileManager(null, Locale.ENGLISH, UTF_8)) {
                runTask(compiler, files, diagnostics, arguments, paths);
            }
        } else {
            synchronized (FILES_OF_JAVAC) {
                runTask(compiler, FILES_OF_JAVAC, diagnostics, arguments, paths);
            }
        }
        return diagnostics.getDiagnostics().stream()
                .filter(it -> it.getKind() != Diagnostic.Kind.NOTE)
                .map(it ->
                        "%s %s:%s %s"
                                .formatted(
                                        it.getKind(),
                                        it.getSource() == null
                                                ? ""
                                                : Path.of(it.getSource().getName()).getFileName(),
                                        it.getLineNumber(),
                                        it.getMessage(Locale.ENGLISH)))
                .toList();
    }

    private static void runTask(
            JavaCompiler compiler,
            StandardJavaFileManager files,
            DiagnosticCollector<JavaFileObject> diagnostics,
            List<String> arguments,
            List<Path> paths) {
        var units = files.getJavaFileObjectsFromPaths(paths);
        var task =
                compiler.getTask(Writer.nullWriter(), files, diagnostics, arguments, null, units);
        task.setProcessors(List.of(new DoudouProcessor()));
        task.call();
    }

    Class<?> type(String name) throws ClassNotFoundException {
        return loader.loadClass(name);
    }

    /** Calls the public method of this name that takes these arguments; a class has static ones. */
    static Object call(Object target, String name, Object... arguments) throws Exception {
        var type = target instanceof Class<?> named ? named : target.getClass();
        for (var method : type.getMethods()) {
            if (method.getName().equals(name)
                    && method.getParameterCount() == arguments.length
                    && takesFirst(method, arguments)) {
                try {
                    return method.invoke(target, arguments);
                } catch (InvocationTargetException failed) {
                    throw failed.getCause() instanceof Exception cause ? cause : failed;
                }
            }
        }
        throw new NoSuchMethodException(type + "." + name);
    }

    private static boolean takesFirst(Method method, Object... arguments) {
        return arguments.length == 0
                || method.getParameterTypes()[0].isPrimitive()
                || method.getParameterTypes()[0].isInstance(arguments[0]);
    }

    Object record(String name, Object... components) throws ReflectiveOperationException {
        return type(name).getConstructors()[0].newInstance(components);
    }

    String resource(String name) throws IOException {
        try (var in = loader.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
