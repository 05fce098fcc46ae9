package io.doudou.debug;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * The settings that {@code doudou run --ide} offers to a service that it does not start. They are
 * in a private file of the user, which counts only while the command holds a lock on it, so that a
 * killed run offers nothing.
 *
 * @param service its name in the run
 * @param home the folder with its {@code .env}
 * @param database the URL of its default database, which an IDE's working directory must not move
 * @param arguments the command line of all services
 * @param inherited variables that those of the program's process override
 * @param variables override those of the program's process
 */
public record IdeSettings(
        String service,
        String mainClass,
        Path home,
        String database,
        List<String> arguments,
        Map<String, String> inherited,
        Map<String, String> variables) {

    /**
     * Where these files are in the home of a user who has used {@code --ide}. It is a constant, so
     * that other users' programs do not load this class.
     */
    public static final String FOLDER = ".cache/doudou/ide";

    /** Beyond the content, because Windows lets no other process read locked bytes. */
    private static final long LOCKED_BYTE = Integer.MAX_VALUE;

    private static Path folder() {
        return Path.of(System.getProperty("user.home"), FOLDER);
    }

    private static Path file(Path module) throws IOException {
        var path = module.toRealPath().toString();
        return folder().resolve(UUID.nameUUIDFromBytes(path.getBytes(UTF_8)).toString());
    }

    /**
     * Offers these settings to the program of a module, until the result is closed.
     *
     * @throws IOException also if another run does that
     */
    public Closeable offer(Path module) throws IOException {
        var folder = Files.createDirectories(folder());
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
        var file = file(module);
        var channel = FileChannel.open(file, CREATE, WRITE);
        try {
            if (channel.tryLock(LOCKED_BYTE, 1, false) == null) {
                throw new IOException("another run waits for it; stop that run first");
            }
            properties().store(Channels.newOutputStream(channel.truncate(0)), null);
        } catch (IOException failure) {
            channel.close();
            throw failure;
        }
        return () -> {
            try (channel) {
                Files.deleteIfExists(file);
            }
        };
    }

    private Properties properties() {
        var all = new Properties();
        all.setProperty("service", service);
        all.setProperty("main", mainClass);
        all.setProperty("home", home.toString());
        all.setProperty("database", database);
        for (int i = 0; i < arguments.size(); i++) {
            all.setProperty("argument." + i, arguments.get(i));
        }
        inherited.forEach((name, value) -> all.setProperty("inherited." + name, value));
        variables.forEach((name, value) -> all.setProperty("variable." + name, value));
        return all;
    }

    /** The settings that a run in another process offers to the program of this module now. */
    public static Optional<IdeSettings> offeredTo(Path module) throws IOException {
        try (var channel = FileChannel.open(file(module))) {
            if (channel.tryLock(LOCKED_BYTE, 1, true) != null) {
                return Optional.empty();
            }
            var all = new Properties();
            all.load(Channels.newInputStream(channel));
            return Optional.of(of(all));
        } catch (NoSuchFileException noRun) {
            return Optional.empty();
        }
    }

    private static IdeSettings of(Properties all) {
        var arguments = new ArrayList<String>();
        for (int i = 0; all.containsKey("argument." + i); i++) {
            arguments.add(all.getProperty("argument." + i, ""));
        }
        return new IdeSettings(
                all.getProperty("service", ""),
                all.getProperty("main", ""),
                Path.of(all.getProperty("home", "")),
                all.getProperty("database", ""),
                arguments,
                below("inherited.", all),
                below("variable.", all));
    }

    private static Map<String, String> below(String prefix, Properties all) {
        var found = new HashMap<String, String>();
        for (var name : all.stringPropertyNames()) {
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), all.getProperty(name, ""));
            }
        }
        return found;
    }
}
