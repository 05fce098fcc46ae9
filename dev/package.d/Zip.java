import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Map;

/**
 * Writes the zip and its checksum. The same files give the same bytes: they are sorted, and have
 * one date and fixed permissions. The JVM's time zone must be UTC, because a zip stores local
 * times.
 */
final class Zip {

    private static final byte[] SCRIPT = {'#', '!'};

    private final Build build;

    Zip(Build build) {
        this.build = build;
    }

    void write(Path file) throws IOException {
        Files.deleteIfExists(file);
        // Unlike ZipOutputStream, the zip file system can mark a file as executable.
        var options = Map.of("create", true, "enablePosixFileAttributes", true);
        try (var zip = FileSystems.newFileSystem(file, options);
                var all = Files.walk(build.release())) {
            for (var path : all.sorted().toList()) {
                add(path, zip.getPath(build.work().relativize(path).toString()));
            }
        }
        var line = FileTree.checksum("SHA-256", file) + "  " + file.getFileName() + "\n";
        Files.writeString(Path.of(file + ".sha256"), line);
    }

    private void add(Path path, Path entry) throws IOException {
        Files.copy(path, entry);
        var permissions = Files.isDirectory(path) || isScript(path) ? "rwxr-xr-x" : "rw-r--r--";
        var attributes = Files.getFileAttributeView(entry, PosixFileAttributeView.class);
        attributes.setPermissions(PosixFilePermissions.fromString(permissions));
        var date = FileTime.from(build.date());
        attributes.setTimes(date, date, date);
    }

    private static boolean isScript(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(SCRIPT.length), SCRIPT);
        }
    }
}
