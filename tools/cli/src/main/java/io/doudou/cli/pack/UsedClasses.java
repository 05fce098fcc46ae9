package io.doudou.cli.pack;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Service;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The project's classes that the main class of a service or a {@code ServiceLoader} leads to. A
 * tool beside the service is not among them.
 */
record UsedClasses(Service service) {

    List<ClassModel> read() {
        var classes = new ArrayList<ClassModel>();
        var seen = new HashSet<>(roots());
        var open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            for (var type : own(open.remove()).stream().toList()) {
                classes.add(type);
                for (var entry : type.constantPool()) {
                    if (entry instanceof ClassEntry other && seen.add(other.asInternalName())) {
                        open.add(other.asInternalName());
                    }
                }
            }
        }
        return classes;
    }

    private List<String> roots() {
        var providers =
                service.ownClasses().stream()
                        .flatMap(it -> Module.files(it.resolve("META-INF/services"), "").stream())
                        .flatMap(
                                it -> new String(FileTree.read(it), StandardCharsets.UTF_8).lines())
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .filter(line -> line.matches("[\\p{javaJavaIdentifierPart}.]+"));
        return Stream.concat(Stream.of(service.mainClass()), providers)
                .map(name -> name.replace('.', '/'))
                .toList();
    }

    private Optional<ClassModel> own(String type) {
        return service.ownClasses().stream()
                .filter(_ -> !type.startsWith("["))
                .map(it -> it.resolve(type + ".class"))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(file -> ClassFile.of().parse(FileTree.read(file)));
    }
}
