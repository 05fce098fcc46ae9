package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.generator.DoudouProcessor;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.tools.ToolProvider;

/** Java sources that are compiled with the processor, without a warning. */
final class Compiled {

    private Compiled() {}

    /** Compiles the plugin's output for {@code .proto} files, in a class loader of its own. */
    static ClassLoader of(Path protos, Path output, List<String> files) throws Exception {
        return of(protos, output, files, "");
    }

    /** As above, with options of the plugin. */
    static ClassLoader of(Path protos, Path output, List<String> files, String options)
            throws Exception {
        var response = Protoc.respond(protos, output, files, options);
        assertThat(response.getError()).isEmpty();
        var sources = output.resolve("sources");
        for (var file : response.getFileList()) {
            var path = sources.resolve(file.getName());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getContent());
        }
        return of(sources, Files.createDirectories(output.resolve("classes")));
    }

    /** The classes of a folder of sources, in a loader of their own. */
    static ClassLoader of(Path sources, Path classes) throws IOException {
        var arguments =
                new ArrayList<>(List.of("-Xlint:all,-processing", "-d", classes.toString()));
        arguments.addAll(List.of("-processor", DoudouProcessor.class.getName()));
        arguments.addAll(List.of("-classpath", System.getProperty("java.class.path")));
        try (var tree = Files.walk(sources)) {
            tree.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        var output = new ByteArrayOutputStream();
        ToolProvider.getSystemJavaCompiler()
                .run(null, output, output, arguments.toArray(String[]::new));
        assertThat(output.toString(UTF_8)).isEmpty();
        return new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, Compiled.class.getClassLoader());
    }
}
