package io.doudou.cli.pack;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;
import io.doudou.hosted.PackedPrograms;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Copies the jars of all services of a system into one folder. They share the libraries, and each
 * has a folder with its own jars, for a class loader of its own.
 */
public final class SystemPacking {

    private final Path root;
    private final String name;
    private final String version;
    private final List<Service> services;

    /**
     * @param name under which the system is shipped
     * @param services built, and accepted by {@link SharingCheck}
     */
    public SystemPacking(Path root, String name, String version, List<Service> services) {
        this.root = root;
        this.name = name;
        this.version = version;
        this.services = services;
    }

    /**
     * Writes what changed.
     *
     * @throws Failure when the disk cannot be written
     */
    public PackedService run() {
        var folder = root.resolve("target").resolve(name);
        var packed = new PackedService(folder, name, PackedPrograms.MAIN, name + ".jar", false);
        try {
            var names = new Packing(services.getFirst(), name);
            Packing.put(packed.libraries(), names.libraries(SharingCheck.librariesOfAll(services)));
            Packing.put(packed.application(), application(packed.jar()));
        } catch (IOException broken) {
            throw new Failure("cannot pack into " + folder + ": " + broken, broken);
        }
        services.forEach(it -> new Packing(it, name).refuseForeignClasses());
        return packed;
    }

    private Map<String, byte[]> application(String launcher) throws IOException {
        var files = new HashMap<String, byte[]>();
        var description = new Properties();
        description.put(PackedPrograms.SYSTEM, name);
        description.put(PackedPrograms.VERSION, version);
        description.put(
                PackedPrograms.PROGRAMS,
                services.stream()
                        .map(SystemPacking::nameOf)
                        .sorted()
                        .collect(Collectors.joining(",")));
        for (var service : services) {
            var program = nameOf(service);
            var packing = new Packing(service, program);
            packing.application().forEach((jar, bytes) -> files.put(program + "/" + jar, bytes));
            description.put(program + PackedPrograms.JAR, packing.mainJar());
            StartScript.marks(packing.needsLogin(), PackedProtocols.of(service))
                    .forEach((key, value) ->
                            description.put(program + PackedPrograms.VARIABLE + key, value));
        }
        var jar = new ReproducibleJar().with(PackedPrograms.RESOURCE, text(description));
        SharingCheck.filesOfProcess(services.getFirst()).forEach(jar::with);
        files.put(launcher, jar.bytes());
        return files;
    }

    static String nameOf(Service service) {
        return BuiltSystem.nameOf(service.project().home());
    }

    /** Without the comment that has the time. */
    private static byte[] text(Properties description) throws IOException {
        var text = new StringWriter();
        description.store(text, null);
        return text.toString()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(UTF_8);
    }
}
