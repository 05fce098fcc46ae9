package io.doudou.cli.pack;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Outputs;
import io.doudou.cli.project.Service;
import io.doudou.option.SettingsFiles;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.stream.Collectors;

/** Copies the jars of a service into one folder, with reproducible names and timestamps. */
public final class Packing {

    private static final List<String> TRAINING =
            List.of(
                    "io/doudou/cli/live/TrainingMain.class",
                    "io/doudou/cli/live/TrainingMain$EmptyService.class",
                    "io/doudou/cli/live/TrainingDrivers.class",
                    "io/doudou/cli/live/TrainingPostgres.class",
                    "io/doudou/cli/live/MainMethod.class");

    private final Service service;
    private final String name;

    /** A service that has been built, and the name under which it is shipped. */
    public Packing(Service service, String name) {
        this.service = service;
        this.name = name;
    }

    /**
     * Writes what changed.
     *
     * @throws Failure when the disk cannot be written
     */
    public PackedService run() {
        var packed =
                new PackedService(
                        service.project().output().resolve(name),
                        name,
                        service.mainClass(),
                        mainJar(),
                        needsLogin());
        try {
            put(packed.libraries(), libraries(service.jars()));
            put(packed.application(), application());
        } catch (IOException broken) {
            throw new Failure("cannot pack into " + packed.folder() + ": " + broken, broken);
        }
        refuseForeignClasses();
        return packed;
    }

    /** The name of the jar with the main class. */
    String mainJar() {
        return jarName(service.module().classes());
    }

    /** An IDE may have compiled a save since the build. */
    void refuseForeignClasses() {
        for (var module : service.project().modules()) {
            if (Outputs.areDisturbed(module)) {
                throw new Failure(
                        "another program has changed %s since the build; run the command again"
                                .formatted(module.classes()));
            }
        }
    }

    /** In a system, only settings protect the methods, and those are not packed. */
    public boolean needsLogin() {
        var project = service.project();
        return project.isSystem()
                && new SettingsFiles(project.home())
                        .named(".env").stream()
                                .map(SettingsFiles::variables)
                                .anyMatch(it -> !it.getOrDefault("GDD_LOGIN_ISSUER", "").isBlank());
    }

    /** The files of the folder with the libraries, by their names. */
    Map<String, byte[]> libraries(List<Path> libraries) throws IOException {
        var jars = new LinkedHashMap<String, byte[]>();
        for (var library : libraries) {
            jars.put(uniqueName(jars.keySet(), jarName(library)), content(library));
        }
        var list =
                new ReproducibleJar()
                        .with(Attributes.Name.CLASS_PATH, classPath(List.copyOf(jars.keySet())));
        for (var type : TRAINING) {
            try (var in = Packing.class.getClassLoader().getResourceAsStream(type)) {
                list.with(type, Objects.requireNonNull(in, type).readAllBytes());
            }
        }
        jars.put(Path.of(PackedService.LIBRARIES).getFileName().toString(), list.bytes());
        return jars;
    }

    /** The project's own jars, by their names. */
    Map<String, byte[]> application() throws IOException {
        var jars = new LinkedHashMap<String, byte[]>();
        var others = service.ownClasses().stream().skip(1).filter(Files::exists).toList();
        for (var own : others) {
            jars.put(uniqueName(jars.keySet(), jarName(own)), content(own));
        }
        var main =
                new ReproducibleJar()
                        .with(Attributes.Name.CLASS_PATH, classPath(List.copyOf(jars.keySet())))
                        .with(Attributes.Name.MAIN_CLASS, service.mainClass())
                        .with(service.module().classes());
        jars.put(mainJar(), main.bytes());
        return jars;
    }

    private static byte[] content(Path jarOrClasses) throws IOException {
        return Files.isDirectory(jarOrClasses)
                ? new ReproducibleJar().with(jarOrClasses).bytes()
                : Files.readAllBytes(jarOrClasses);
    }

    /** A folder of classes is named after its module. */
    private String jarName(Path path) {
        if (!Files.isDirectory(path)) {
            return path.getFileName().toString();
        }
        return service.project().modules().stream()
                        .filter(module -> module.classes().equals(path))
                        .map(Module::name)
                        .findFirst()
                        .orElse("classes")
                + ".jar";
    }

    /** Two libraries of different groups may have files of one name. */
    private static String uniqueName(Set<String> taken, String name) {
        var unique = name;
        for (var i = 2; taken.contains(unique); i++) {
            unique = i + "-" + name;
        }
        return unique;
    }

    private static String classPath(List<String> names) {
        return names.stream()
                .map(name -> URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining(" "));
    }

    /** Makes a folder have these files, and no others. */
    static void put(Path folder, Map<String, byte[]> files) throws IOException {
        Files.createDirectories(folder);
        var old = new HashSet<>(FileTree.files(folder));
        for (var file : files.entrySet()) {
            var path = folder.resolve(file.getKey());
            if (!old.remove(path) || !Arrays.equals(Files.readAllBytes(path), file.getValue())) {
                FileTree.write(path, file.getValue());
            }
            ContentTime.set(path, file.getValue());
        }
        for (var stale : old) {
            Files.delete(stale);
        }
    }
}
