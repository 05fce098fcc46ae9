package io.doudou.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.hosted.PackedPrograms;
import io.doudou.option.Settings;
import io.doudou.wiring.ProgramReader;
import io.doudou.wiring.SystemProgram;

import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/**
 * The files that {@code svc pack --one-process} has written.
 *
 * @param folder has a folder with the jars of each program
 */
record PackedSystem(Path folder, Properties description) {

    static PackedSystem onClassPath() throws IOException {
        var resource = PackedSystem.class.getClassLoader().getResource(PackedPrograms.RESOURCE);
        if (resource == null) {
            throw new IOException("no system is packed here; run doudou svc pack --one-process");
        }
        var description = new Properties();
        try (var in = new InputStreamReader(resource.openStream(), UTF_8)) {
            description.load(in);
        }
        var jar = Path.of(URI.create(resource.toString().replaceAll("^jar:|!/[^!]*$", "")));
        return new PackedSystem(Objects.requireNonNull(jar.getParent()), description);
    }

    String name() {
        return property(PackedPrograms.SYSTEM);
    }

    String version() {
        return property(PackedPrograms.VERSION);
    }

    List<String> programs() {
        return List.of(property(PackedPrograms.PROGRAMS).split(","));
    }

    /** The jar with the main class, which references the other jars of the program. */
    Path jarOf(String program) {
        return folder.resolve(program).resolve(property(program + PackedPrograms.JAR));
    }

    /** The static files of the gateway, if it has any. */
    Path staticFiles() {
        return folder.resolveSibling("public");
    }

    /** The variables that the program's own start script would set. */
    Map<String, String> marksOf(String program) {
        var prefix = program + PackedPrograms.VARIABLE;
        var marks = new HashMap<String, String>();
        for (var key : description.stringPropertyNames()) {
            if (key.startsWith(prefix)) {
                marks.put(key.substring(prefix.length()), property(key));
            }
        }
        return marks;
    }

    private String property(String key) {
        return Objects.requireNonNull(description.getProperty(key), key);
    }

    /** Reads the wiring of a program, as the commands and a {@link TestSystem} do. */
    SystemProgram read(String program, Settings settings) throws IOException {
        var opened = new ArrayList<FileSystem>();
        try (var jars = Files.list(folder.resolve(program))) {
            for (var jar : jars.sorted().toList()) {
                opened.add(FileSystems.newFileSystem(jar));
            }
            var modules = opened.stream().map(it -> it.getPath("/")).toList();
            return ProgramReader.read(program, modules, settings);
        } finally {
            for (var jar : opened) {
                jar.close();
            }
        }
    }
}
