package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.generator.DoudouProcessor;
import io.doudou.testkit.RequiredTool;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.tools.ToolProvider;

/** Builds Java code against the {@code .proto} files of another project. */
final class ProtoBuild {

    private static final RequiredTool PROTOC =
            new RequiredTool("protoc", "apt-get install protobuf-compiler");
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private ProtoBuild() {}

    /** Writes the Java sources for these files, which are under {@code protos}, into the folder. */
    static void generate(Path folder, Path protos, String... files) throws IOException {
        var plugin = folder.resolve("protoc-gen-doudou");
        Files.writeString(plugin, "#!/bin/sh\nexec \"$JAVA\" io.doudou.protoc.ProtocPlugin\n");
        assertThat(plugin.toFile().setExecutable(true)).isTrue();
        var protoc =
                new ProcessBuilder(
                        PROTOC.require().toString(),
                        "-I" + protos,
                        "--plugin=" + plugin,
                        "--doudou_out=defaults=0.3.0:" + folder);
        protoc.command().addAll(List.of(files));
        protoc.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        protoc.environment().put("CLASSPATH", CLASS_PATH);
        assertThat(CommandResult.of(protoc).failure()).isEmpty();
    }

    /** Compiles them together with the sources in a folder of the test resources. */
    static ClassLoader compile(Path folder, String resources) throws IOException {
        var output = Files.createDirectory(folder.resolve("classes"));
        var arguments = new ArrayList<>(List.of("-d", output.toString(), "-cp", CLASS_PATH));
        arguments.addAll(List.of("-processor", DoudouProcessor.class.getName()));
        for (var sources : List.of(folder, Path.of("src/test/resources", resources))) {
            try (var tree = Files.walk(sources)) {
                tree.map(Path::toString)
                        .filter(each -> each.endsWith(".java"))
                        .forEach(arguments::add);
            }
        }
        var messages = new ByteArrayOutputStream();
        int status =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, messages, messages, arguments.toArray(String[]::new));
        assertThat(status).as(messages.toString(UTF_8)).isZero();
        return new URLClassLoader(
                new URL[] {output.toUri().toURL()}, ProtoBuild.class.getClassLoader());
    }
}
