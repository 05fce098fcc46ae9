package io.doudou.interop;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The classes of these tests as an image, and how the pods of a Kubernetes file run it. */
record PodImage(PodFile file, Path folder, String classPath) {

    /** The file from which a pod resolves the names of others. */
    static final Path HOSTS = Path.of("/etc/hosts");

    private static final Path SCRIPT = Path.of("src/test/resources/pod.sh");

    /** Copies the class path, because an unprivileged user may not read the original. */
    static PodImage of(PodFile file) throws IOException {
        var folder = Path.of("target/pod").toAbsolutePath();
        Files.createDirectories(folder.resolve("root"));
        var places = new ArrayList<String>();
        for (var entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            var name = places.size() + (entry.endsWith(".jar") ? ".jar" : "");
            copy(Path.of(entry), folder.resolve("app").resolve(name));
            places.add("/app/" + name);
        }
        return new PodImage(file, folder, String.join(File.pathSeparator, places));
    }

    private static void copy(Path from, Path to) throws IOException {
        if (!Files.exists(from)) {
            return;
        }
        try (Stream<Path> all = Files.walk(from)) {
            for (var each : all.toList()) {
                var copy = to.resolve(from.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    Files.createDirectories(copy);
                } else {
                    Files.createDirectories(copy.getParent());
                    Files.write(copy, Files.readAllBytes(each));
                }
            }
        }
    }

    /** The prefix that runs a command in a pod. */
    List<String> command(Path hosts) {
        return List.of(
                "sh",
                SCRIPT.toString(),
                folder.resolve("root").toString(),
                folder.resolve("app").toString(),
                System.getProperty("java.home"),
                hosts.toString(),
                file.value("readOnlyRootFilesystem").equals("true") ? "ro" : "rw",
                file.value("runAsUser"),
                file.value("runAsGroup"),
                String.join(" ", file.values("mountPath")));
    }
}
