package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Libraries;
import io.doudou.option.Option;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the options that a program and its libraries declare as constants. Only classes with such a
 * constant are initialized, in a class loader of their own, because the program may use another
 * version of the framework than this command.
 */
public final class DeclaredOptions {

    private static final String DESCRIPTOR = Option.class.descriptorString();

    private final Set<String> plain = new HashSet<>();
    private final Set<String> secret = new HashSet<>();

    private final Set<String> live = new HashSet<>();

    private record Constant(String type, String name) {}

    private DeclaredOptions() {}

    /**
     * The keys and aliases that are declared, and never as secret.
     *
     * @param classPath jars and folders of classes
     */
    public static Set<String> nonSecret(List<Path> classPath) {
        var options = of(classPath);
        options.plain.removeAll(options.secret);
        // The path of a file with a secret or a user's name is no secret.
        var inFiles =
                Stream.concat(
                        options.secret.stream(),
                        options.plain.stream().filter(it -> it.endsWith("_USER")));
        options.plain.addAll(
                inFiles.map(it -> it + PodSettings.FILE)
                        .filter(it -> !options.secret.contains(it))
                        .toList());
        return Set.copyOf(options.plain);
    }

    /** The keys of the live options that are not secret. */
    public static Set<String> live(List<Path> classPath) {
        var options = of(classPath);
        options.live.removeAll(options.secret);
        return Set.copyOf(options.live);
    }

    private static DeclaredOptions of(List<Path> classPath) {
        var options = new DeclaredOptions();
        try {
            options.read(classPath.stream().filter(Files::exists).toList());
        } catch (IOException broken) {
            throw new Failure("cannot read the options of the service: " + broken, broken);
        }
        return options;
    }

    private void read(List<Path> classPath) throws IOException {
        var constants = new ArrayList<Constant>();
        for (var entry : classPath) {
            if (Files.isDirectory(entry)) {
                constants.addAll(constantsBelow(entry));
            } else if (entry.toString().endsWith(".jar")) {
                try (var jar = FileSystems.newFileSystem(entry)) {
                    constants.addAll(constantsBelow(jar.getPath("/")));
                }
            }
        }
        try (var loader = Libraries.loader(classPath)) {
            constants.forEach(constant -> add(constant, loader));
        }
    }

    private static List<Constant> constantsBelow(Path root) throws IOException {
        var constants = new ArrayList<Constant>();
        for (var file : FileTree.files(root)) {
            if (file.toString().endsWith(".class")) {
                constants.addAll(constantsIn(Files.readAllBytes(file)));
            }
        }
        return constants;
    }

    private static List<Constant> constantsIn(byte[] classFile) {
        if (!new String(classFile, ISO_8859_1).contains(DESCRIPTOR)) {
            return List.of();
        }
        var type = ClassFile.of().parse(classFile);
        var name = type.thisClass().asInternalName().replace('/', '.');
        return type.fields().stream()
                .filter(field -> field.flags().has(AccessFlag.STATIC))
                .filter(field -> field.fieldType().equalsString(DESCRIPTOR))
                .map(field -> new Constant(name, field.fieldName().stringValue()))
                .toList();
    }

    private void add(Constant constant, ClassLoader loader) {
        try {
            var field = loader.loadClass(constant.type()).getDeclaredField(constant.name());
            field.setAccessible(true);
            var option = field.get(null);
            if (option != null) {
                var keys = Boolean.TRUE.equals(call(option, "isSecret")) ? secret : plain;
                keys.add(call(option, "key").toString());
                ((List<?>) call(option, "otherKeys")).forEach(key -> keys.add(key.toString()));
                // Last, because releases before 0.5.0 lack the method.
                if (Boolean.TRUE.equals(call(option, "isLive"))) {
                    live.add(call(option, "key").toString());
                }
            }
        } catch (ReflectiveOperationException | LinkageError _) {
            // The option stays unknown, so its value is treated as a secret.
        }
    }

    private static Object call(Object option, String method) throws ReflectiveOperationException {
        return option.getClass().getMethod(method).invoke(option);
    }
}
