package io.doudou.wiring.local;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The PostgreSQL server that the commands run for a project, as programs and commands find it.
 * Settings name it by a host of its own, because its port and password differ between machines.
 */
public final class LocalPostgres {

    /** The beginning of the URL of each of its databases. */
    public static final String URL = "jdbc:postgresql://doudou.localhost/";

    /** Its folder, relative to the root of a system or to a service. */
    public static final String FOLDER = "data/postgres";

    /** The file in that folder with the real URL and the folder's path, while the server runs. */
    public static final String ADDRESS_FILE = "address";

    /** Stands for the name of a database in that file. */
    public static final String DATABASE = "{database}";

    private LocalPostgres() {}

    /** The name of the database, if the URL is one of this server. */
    public static Optional<String> database(String url) {
        return url.startsWith(URL)
                ? Optional.of(url.substring(URL.length()).replaceFirst("\\?.*", ""))
                : Optional.empty();
    }

    /**
     * The real URL for one of this server; any other URL as it is.
     *
     * @param folder that of the program
     * @throws IllegalArgumentException if no server runs for that folder or one above it
     */
    public static String resolve(String url, Path folder) {
        var name = database(url);
        if (name.isEmpty()) {
            return url;
        }
        var parameters =
                url.substring(URL.length() + name.get().length()).replaceFirst("^\\?", "&");
        for (var each = folder.toAbsolutePath(); each != null; each = each.getParent()) {
            if (Files.isDirectory(each.resolve(FOLDER))) {
                return address(each.resolve(FOLDER)).replace(DATABASE, name.get()) + parameters;
            }
        }
        throw notRunning();
    }

    private static String address(Path server) {
        try {
            var lines = Files.readAllLines(server.resolve(ADDRESS_FILE));
            // A copy of the project has the file of the original's server.
            if (lines.size() < 2 || !lines.get(1).equals(server.toRealPath().toString())) {
                throw notRunning();
            }
            return lines.getFirst();
        } catch (NoSuchFileException stopped) {
            throw notRunning();
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    "cannot read the address of the project's PostgreSQL: " + unreadable,
                    unreadable);
        }
    }

    private static IllegalArgumentException notRunning() {
        return new IllegalArgumentException(
                "GDD_DB_URL names the project's own PostgreSQL, which does not run; start it with"
                        + " \"doudou db\" or \"doudou run\", or name another server");
    }
}
