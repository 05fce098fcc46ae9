package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.project.Service;
import io.doudou.option.Option;
import io.doudou.wiring.RequiredOption;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.InvocationTargetException;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the options that a program and its libraries declare as constants. Only classes with such a
 * constant are initialized, in a class loader of their own, because the program may use another
 * version of the framework than this command.
 */
public final class DeclaredOptions implements AutoCloseable {

    private static final String DESCRIPTOR = Option.class.descriptorString();

    private final Set<String> plain = new HashSet<>();
    private final Set<String> secret = new HashSet<>();

    private final Set<String> live = new HashSet<>();

    private final Map<String, List<Object>> byKey = new TreeMap<>();

    /** The options in folders of classes, which are those of the project itself. */
    private final List<Object> own = new ArrayList<>();

    private final URLClassLoader loader;

    private record Constant(String type, String name) {}

    /**
     * @param classPath jars and folders of classes
     */
    public DeclaredOptions(List<Path> classPath) {
        var existing = classPath.stream().filter(Files::exists).toList();
        try {
            this.loader = Libraries.loader(existing);
            for (var entry : existing) {
                read(entry);
            }
        } catch (IOException broken) {
            throw new Failure("cannot read the options of the service: " + broken, broken);
        }
    }

    public static DeclaredOptions of(Service service) {
        return new DeclaredOptions(
                Stream.concat(service.ownClasses().stream(), service.jars().stream()).toList());
    }

    /** The keys and aliases that are declared, and never as secret. */
    public Set<String> nonSecret() {
        // The path of a file with a secret or a user's name is no secret.
        var inFiles =
                Stream.concat(secret.stream(), plain.stream().filter(it -> it.endsWith("_USER")))
                        .map(it -> it + PodSettings.FILE);
        return Stream.concat(plain.stream(), inFiles)
                .filter(it -> !secret.contains(it))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The keys of the live options that are not secret. */
    public Set<String> live() {
        return live.stream()
                .filter(it -> !secret.contains(it))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** All keys and aliases. */
    public Set<String> names() {
        return Set.copyOf(byKey.keySet());
    }

    /** The keys of the project's own options that need a value. */
    List<String> required() {
        return own.stream()
                .filter(it ->
                        RequiredOption.is(
                                property(it, "fallback"), text -> mistake(it, text, "").isEmpty()))
                .map(it -> property(it, "key").toString())
                .distinct()
                .sorted()
                .toList();
    }

    /** The names by which an option may be set, with its own. */
    List<String> spellings(String key) {
        var options = byKey.getOrDefault(key, List.of());
        return byKey.keySet().stream()
                .filter(name -> !Collections.disjoint(byKey.getOrDefault(name, List.of()), options))
                .flatMap(name -> Stream.of(name, name + PodSettings.FILE))
                .toList();
    }

    /**
     * One sentence for each value with which the program would not start. Of two options with one
     * key, it may use either.
     *
     * @param origin names the file of a setting
     */
    List<String> mistakes(Map<String, String> values, UnaryOperator<String> origin) {
        var mistakes = new ArrayList<String>();
        values.forEach((name, value) -> {
            var found =
                    byKey.getOrDefault(name, List.of()).stream()
                            .map(it -> mistake(it, value, origin.apply(name)))
                            .toList();
            if (!value.isBlank() && found.stream().allMatch(Optional::isPresent)) {
                found.stream().flatMap(Optional::stream).limit(1).forEach(mistakes::add);
            }
        });
        return mistakes;
    }

    private static Optional<String> mistake(Object option, String value, String origin) {
        try {
            var parse = option.getClass().getDeclaredMethod("parse", String.class, String.class);
            parse.setAccessible(true);
            parse.invoke(option, value, origin);
            return Optional.empty();
        } catch (InvocationTargetException refused) {
            return Optional.ofNullable(refused.getCause())
                    .filter(IllegalArgumentException.class::isInstance)
                    .map(Throwable::getMessage);
        } catch (ReflectiveOperationException missing) {
            throw new Failure("cannot check the values of settings: " + missing, missing);
        }
    }

    private static Object property(Object option, String name) {
        try {
            return Objects.requireNonNullElse(call(option, name), Optional.empty());
        } catch (ReflectiveOperationException missing) {
            throw new Failure("cannot read the options of the service: " + missing, missing);
        }
    }

    private void read(Path entry) throws IOException {
        if (Files.isDirectory(entry)) {
            constantsBelow(entry).forEach(constant -> add(constant, true));
        } else if (entry.toString().endsWith(".jar")) {
            try (var jar = FileSystems.newFileSystem(entry)) {
                constantsBelow(jar.getPath("/")).forEach(constant -> add(constant, false));
            }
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

    private void add(Constant constant, boolean isOwn) {
        try {
            var field = loader.loadClass(constant.type()).getDeclaredField(constant.name());
            field.setAccessible(true);
            var option = field.get(null);
            if (option != null) {
                var keys = Boolean.TRUE.equals(call(option, "isSecret")) ? secret : plain;
                var names = new ArrayList<>(List.of(call(option, "key").toString()));
                ((List<?>) call(option, "otherKeys")).forEach(key -> names.add(key.toString()));
                keys.addAll(names);
                names.forEach(it -> byKey.computeIfAbsent(it, _ -> new ArrayList<>()).add(option));
                if (isOwn) {
                    own.add(option);
                }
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

    @Override
    public void close() {
        try {
            loader.close();
        } catch (IOException broken) {
            throw new Failure("cannot close the jars of the service: " + broken, broken);
        }
    }
}
