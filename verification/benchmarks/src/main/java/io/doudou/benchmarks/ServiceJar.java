package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/**
 * The benchmark jar with a real service's class path: without the libraries of the baselines and of
 * external systems, whose indexes the JVM would read at each start.
 */
final class ServiceJar {

    private static final String NAME = "doudou-service.jar";

    private static final Pattern SERVICE_LIBRARIES =
            Pattern.compile(
                    "lib/(jackson-core|jakarta|jspecify|nimbus|prometheus"
                        + "|doudou-(\\d|app|core|gateway|gomicro|gossip|grpc|http|jobs|log|management|mcp|mdns"
                        + "|process|protobuf|security|websocket|wiring)"
                        + "|netty-(buffer|codec-(base|compression|http)|common|handler-\\d"
                        + "|resolver-\\d|transport-(\\d|native-unix))).*");

    private ServiceJar() {}

    /**
     * A jar beside {@code fullJar} with the same classes; it is rebuilt when {@code fullJar} is
     * newer.
     */
    static Path beside(Path fullJar) throws IOException {
        var jar = fullJar.resolveSibling(NAME);
        if (!Files.exists(jar)
                || Files.getLastModifiedTime(jar).compareTo(Files.getLastModifiedTime(fullJar))
                        < 0) {
            write(fullJar, jar);
        }
        return jar;
    }

    private static void write(Path fullJar, Path jar) throws IOException {
        try (var in = new JarFile(fullJar.toFile());
                var out = new JarOutputStream(Files.newOutputStream(jar), manifest(in))) {
            for (var entry : Collections.list(in.entries())) {
                if (!entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    out.putNextEntry(new ZipEntry(entry.getName()));
                    in.getInputStream(entry).transferTo(out);
                    out.closeEntry();
                }
            }
        }
    }

    private static Manifest manifest(JarFile fullJar) throws IOException {
        var manifest = new Manifest(fullJar.getManifest());
        var main = manifest.getMainAttributes();
        var all = main.getValue(Attributes.Name.CLASS_PATH).split(" ");
        var libraries = Stream.of(all).filter(SERVICE_LIBRARIES.asMatchPredicate()).toList();
        main.put(Attributes.Name.CLASS_PATH, String.join(" ", libraries));
        return manifest;
    }
}
