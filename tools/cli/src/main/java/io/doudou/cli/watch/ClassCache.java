package io.doudou.cli.watch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The JVM flags and the libraries with which a service uses a class cache of the installation. A
 * cache is only used if the service has each of its libraries in the same version: some JDKs do not
 * check that, and would run the cached classes in place of the service's.
 */
record ClassCache(List<String> flags, List<Path> jars) {

    private static final String CREATE = "-XX:AOTCacheOutput=";
    private static final String USE = "-XX:AOTCache=";

    /** Beside the usual cache: that for services with a database. */
    private static final String WITH_DATABASE = "data.aot";

    /**
     * @param flag from the start script; creates a cache, or names the usual one
     * @param jars the libraries of the service
     */
    static ClassCache of(String flag, List<Path> jars) {
        if (flag.startsWith(CREATE)) {
            writeList(Path.of(flag.substring(CREATE.length())), jars);
            return new ClassCache(List.of(flag), jars);
        }
        var usual = Path.of(flag.substring(USE.length()));
        return fitting(usual.resolveSibling(WITH_DATABASE), jars)
                .or(() -> fitting(usual, jars))
                .orElseGet(() -> none(jars));
    }

    static ClassCache none(List<Path> jars) {
        return new ClassCache(List.of(), jars);
    }

    /** The JVM wants the very files of the cache at the start of the class path. */
    private static Optional<ClassCache> fitting(Path cache, List<Path> jars) {
        List<Path> cached;
        try {
            cached = Files.readAllLines(list(cache)).stream().map(Path::of).toList();
        } catch (IOException notMade) {
            return Optional.empty();
        }
        var names = names(cached);
        if (!names(jars).containsAll(names)
                || !Files.exists(cache)
                || !cached.stream().allMatch(Files::exists)) {
            return Optional.empty();
        }
        var others = jars.stream().filter(jar -> !names.contains(jar.getFileName()));
        var all = Stream.concat(cached.stream(), others).toList();
        return Optional.of(new ClassCache(List.of(USE + cache), all));
    }

    private static List<Path> names(List<Path> jars) {
        return jars.stream().map(Path::getFileName).toList();
    }

    private static void writeList(Path cache, List<Path> jars) {
        try {
            Files.write(list(cache), jars.stream().map(Path::toString).toList());
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static Path list(Path cache) {
        return Path.of(cache + ".jars");
    }
}
