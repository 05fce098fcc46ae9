package io.doudou.openapi;

import io.doudou.generator.DoudouProcessor;

import java.io.IOException;
import java.io.Writer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/** The classes of sources that were written, compiled with the processor and without a warning. */
final class Compiled {

    private Compiled() {}

    static ClassLoader of(Map<String, String> sources, Path folder) throws IOException {
        for (var each : sources.entrySet()) {
            Files.writeString(folder.resolve(each.getKey()), each.getValue());
        }
        var compiler = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        try (var files = compiler.getStandardFileManager(diagnostics, null, null)) {
            var units = sources.keySet().stream().map(folder::resolve).toList();
            var task =
                    compiler.getTask(
                            Writer.nullWriter(),
                            files,
                            diagnostics,
                            List.of(
                                    "-Xlint:all,-processing",
                                    "-d",
                                    folder.toString(),
                                    "-classpath",
                                    System.getProperty("java.class.path")),
                            null,
                            files.getJavaFileObjectsFromPaths(units));
            task.setProcessors(List.of(new DoudouProcessor()));
            task.call();
        }
        if (!diagnostics.getDiagnostics().isEmpty()) {
            throw new IllegalArgumentException(diagnostics.getDiagnostics().toString());
        }
        return new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, Compiled.class.getClassLoader());
    }
}
