package io.doudou.cli.pack;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Project;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a reproducible jar, independent of timestamps and of the file system's order. */
final class ReproducibleJar {

    private static final LocalDateTime DATE = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final Manifest manifest = new Manifest();
    private final SortedMap<String, byte[]> files = new TreeMap<>();

    ReproducibleJar() {
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    }

    ReproducibleJar with(Attributes.Name name, String value) {
        manifest.getMainAttributes().put(name, value);
        return this;
    }

    ReproducibleJar with(String path, byte[] content) {
        files.put(path, content);
        addFoldersOf(path);
        return this;
    }

    /** Adds everything in a folder but the manifest. */
    ReproducibleJar with(Path folder) throws IOException {
        for (var file : FileTree.files(folder)) {
            var path = Project.relativePath(folder, file);
            if (!path.equals(JarFile.MANIFEST_NAME)) {
                with(path, Files.readAllBytes(file));
            }
        }
        return this;
    }

    /** Libraries that scan a folder of the class path, such as Flyway, find it by its entry. */
    private void addFoldersOf(String path) {
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
            files.put(path.substring(0, end + 1), new byte[0]);
        }
    }

    byte[] bytes() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            var manifestBytes = new ByteArrayOutputStream();
            manifest.write(manifestBytes);
            add(zip, JarFile.MANIFEST_NAME, manifestBytes.toByteArray());
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                add(zip, file.getKey(), file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static void add(ZipOutputStream zip, String path, byte[] content) throws IOException {
        var entry = new ZipEntry(path);
        entry.setTimeLocal(DATE);
        zip.putNextEntry(entry);
        zip.write(content);
        zip.closeEntry();
    }
}
