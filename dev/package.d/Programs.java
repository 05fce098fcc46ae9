import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the jars in {@code lib} that start programs, and copies the libraries that they need. */
final class Programs {

    /** The modules in {@code tools} that are programs. */
    static final List<String> MODULES = List.of("cli", "image");

    /** The jars that this class writes. */
    static final List<String> JARS = List.of("doudou.jar", "doudou-image.jar", "doudou-live.jar");

    /** The classes in the process of a service that follows changes of its code. */
    private static final String RUNNER = "io/doudou/cli/live/";

    private final Build build;

    Programs(Build build) {
        this.build = build;
    }

    void write() throws IOException {
        writeLauncher("doudou.jar", "cli");
        writeLauncher("doudou-image.jar", "image");
        writeRunner("doudou-live.jar");
    }

    /** A jar without classes, whose manifest names the others at their places in the zip. */
    private void writeLauncher(String name, String module) throws IOException {
        var manifest = manifestOf(built(module));
        var attributes = manifest.getMainAttributes();
        var places = new ArrayList<>(List.of(placeOf("doudou-" + module)));
        for (var library : attributes.getValue(Attributes.Name.CLASS_PATH).split(" ")) {
            places.add(place(built(module).resolveSibling(library)));
        }
        attributes.put(Attributes.Name.CLASS_PATH, String.join(" ", places));
        attributes.remove(new Attributes.Name("Automatic-Module-Name"));
        var text = new ByteArrayOutputStream();
        manifest.write(text);
        writeJar(name, Map.of(JarFile.MANIFEST_NAME, text.toByteArray()));
    }

    /** Copies a third-party jar to {@code lib}, and returns the path of any jar from there. */
    private String place(Path jar) throws IOException {
        var name = jar.getFileName().toString();
        var ending = "-" + build.version() + ".jar";
        if (name.startsWith("doudou") && name.endsWith(ending)) {
            return placeOf(name.substring(0, name.length() - ending.length()));
        }
        FileTree.copy(jar, build.release("lib/" + name));
        return name;
    }

    private String placeOf(String module) {
        return "../repository/" + build.module(module).jar();
    }

    private void writeRunner(String name) throws IOException {
        var classes = new TreeMap<String, byte[]>();
        try (var jar = new JarFile(built("cli").toFile())) {
            for (var entry : jar.stream().filter(it -> it.getName().startsWith(RUNNER)).toList()) {
                classes.put(entry.getName(), jar.getInputStream(entry).readAllBytes());
            }
        }
        writeJar(name, classes);
    }

    private void writeJar(String name, Map<String, byte[]> files) throws IOException {
        try (var jar = new ZipOutputStream(Files.newOutputStream(build.release("lib/" + name)))) {
            for (var file : files.entrySet()) {
                var entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(LocalDateTime.ofInstant(build.date(), ZoneOffset.UTC));
                jar.putNextEntry(entry);
                jar.write(file.getValue());
            }
        }
    }

    private Path built(String module) {
        return build.source("tools/%1$s/target/doudou-%1$s.jar".formatted(module));
    }

    private static Manifest manifestOf(Path file) throws IOException {
        try (var jar = new JarFile(file.toFile())) {
            return jar.getManifest();
        }
    }
}
