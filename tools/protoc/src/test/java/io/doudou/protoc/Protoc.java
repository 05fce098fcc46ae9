package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorRequest;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorResponse;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Google's compiler, as the tests call it. */
final class Protoc {

    private static final RequiredTool PROTOC =
            new RequiredTool("protoc", "apt-get install protobuf-compiler libprotobuf-dev");

    private Protoc() {}

    /** The exit status and output of a run. */
    record ProtocResult(int status, String text) {}

    /** Runs it in a folder, whose files may import those of Google's API beside it. */
    static ProtocResult run(Path folder, List<String> arguments)
            throws IOException, InterruptedException {
        var library = Path.of("src/test/resources/library").toAbsolutePath();
        var command = new ArrayList<>(List.of(PROTOC.require().toString(), "-I.", "-I" + library));
        command.addAll(arguments);
        var process = Processes.run(new ProcessBuilder(command).directory(folder.toFile()));
        var text = process.output();
        return new ProtocResult(process.status(), text);
    }

    /** The descriptors of files and of their imports. */
    static FileDescriptorSet descriptors(Path folder, Path output, List<String> files)
            throws Exception {
        var set = output.resolve("set.bin");
        var arguments = new ArrayList<>(List.of("--include_imports", "--include_source_info"));
        arguments.add("--descriptor_set_out=" + set.toAbsolutePath());
        arguments.addAll(files);
        var result = run(folder, arguments);
        assertThat(result.text()).isEmpty();
        assertThat(result.status()).isZero();
        return FileDescriptorSet.parseFrom(Files.readAllBytes(set));
    }

    /** The plugin's response for these files. */
    static CodeGeneratorResponse respond(Path folder, Path output, List<String> files)
            throws Exception {
        return respond(folder, output, files, "");
    }

    /** As above, with options of the plugin. */
    static CodeGeneratorResponse respond(
            Path folder, Path output, List<String> files, String options) throws Exception {
        return Generation.respond(
                CodeGeneratorRequest.newBuilder()
                        .setParameter(options)
                        .addAllFileToGenerate(files)
                        .addAllProtoFile(descriptors(folder, output, files).getFileList())
                        .build());
    }

    /** The {@code .proto} files below a folder, by their paths within it. */
    static List<String> files(Path folder) throws IOException {
        try (Stream<Path> tree = Files.walk(folder)) {
            return tree.filter(file -> file.toString().endsWith(".proto"))
                    .map(file -> folder.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }
}
