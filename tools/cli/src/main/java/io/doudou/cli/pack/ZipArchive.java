package io.doudou.cli.pack;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Project;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** Writes a packaged service as a zip file that preserves the executable permissions. */
public final class ZipArchive {

    private ZipArchive() {}

    /** Writes {@code NAME.zip} beside the folder of the service, and returns its path. */
    public static Path write(PackedService service) {
        var file = service.folder().resolveSibling(service.name() + ".zip");
        try {
            Files.deleteIfExists(file);
            var options = Map.of("create", "true", "enablePosixFileAttributes", "true");
            try (var zip = FileSystems.newFileSystem(URI.create("jar:" + file.toUri()), options)) {
                copy(service, zip);
            }
            return file;
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken, broken);
        }
    }

    private static void copy(PackedService service, FileSystem zip) throws IOException {
        var folder = service.folder();
        for (var file : FileTree.files(folder)) {
            var name = Project.relativePath(folder, file);
            var copy = zip.getPath("/" + service.name(), name);
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
            if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(file));
            } else if (name.equals("bin/" + service.name())) {
                // Windows has no such permissions, and Linux needs them.
                Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
    }
}
