package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.sun.source.util.JavacTask;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Services of the folder {@code good} as {@code .proto} files. */
final class ProtoSources {

    private static final RequiredTool PROTOC =
            new RequiredTool("protoc", "apt-get install protobuf-compiler");

    private ProtoSources() {}

    /** One interface that is alone in its package. */
    record SingleProto(String proto, String lock, List<String> problems) {}

    /** The {@code .proto} file of a service, using its field-number file if there is one. */
    static SingleProto file(String service) throws IOException {
        int dot = service.indexOf('.');
        var folder = Path.of("src/test/resources/good", service.substring(0, dot));
        var lock = folder.resolve(service.substring(dot + 1) + ProtoFiles.LOCK_SUFFIX);
        return of(
                Compilation.files(folder, ".java"),
                service,
                Files.exists(lock) ? Optional.of(Files.readString(lock)) : Optional.empty());
    }

    static SingleProto of(List<Path> sources, String service, Optional<String> lock)
            throws IOException {
        var name = service.substring(service.lastIndexOf('.') + 1);
        var locks = new HashMap<String, String>();
        lock.ifPresent(text -> locks.put(name + ProtoFiles.LOCK_SUFFIX, text));
        var files = of(sources, List.of(service), locks);
        return new SingleProto(
                files.texts().getOrDefault(name + ProtoFiles.SUFFIX, ""),
                files.texts().getOrDefault(name + ProtoFiles.LOCK_SUFFIX, ""),
                files.problems().getOrDefault(service, List.of()));
    }

    /** The files for the interfaces of one package, given its field-number files by name. */
    static ProtoFiles of(List<Path> sources, List<String> services, Map<String, String> locks)
            throws IOException {
        var options = List.of("-proc:none", "-classpath", System.getProperty("java.class.path"));
        var task = (JavacTask) Compilation.Compiler.JAVAC.task(sources, options, _ -> {});
        task.analyze();
        var elements = task.getElements();
        var types = services.stream().map(elements::getTypeElement).toList();
        return ProtoFiles.of(
                elements, types, Map.of(), name -> Optional.ofNullable(locks.get(name)));
    }

    /** The descriptor that {@code protoc} compiles from a file. Fails even on a warning. */
    static FileDescriptor descriptor(String proto, Path folder) throws Exception {
        var set = descriptors(Map.of("a.proto", proto), folder);
        return FileDescriptor.buildFrom(set.getFile(0), new FileDescriptor[0]);
    }

    /** The descriptors that {@code protoc} compiles from several files. Fails even on a warning. */
    static FileDescriptorSet descriptors(Map<String, String> files, Path folder) throws Exception {
        var command = new ArrayList<>(List.of(PROTOC.require().toString(), "-oset.bin"));
        for (var file : files.entrySet()) {
            var path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
            command.add(file.getKey());
        }
        var process = Processes.run(new ProcessBuilder(command).directory(folder.toFile()));
        var output = process.output();
        assertThat(output).as(files.toString()).isEmpty();
        assertThat(process.status()).isZero();
        return FileDescriptorSet.parseFrom(Files.readAllBytes(folder.resolve("set.bin")));
    }

    /** The lines of a field-number file, without comments. */
    static List<String> lines(String lock) {
        return lock.lines().filter(line -> !line.startsWith("#")).toList();
    }
}
