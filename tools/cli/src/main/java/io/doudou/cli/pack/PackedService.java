package io.doudou.cli.pack;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A packaged service, which runs without its sources. The libraries come first on the class path,
 * because the JVM uses its cache only if the cached jars are a prefix of it.
 *
 * @param folder the root of all files, which are grouped by how often they change
 * @param name the service name
 * @param mainClass the class with the main method
 * @param jar the name of the jar with that class, which references the other application jars
 * @param needsLogin whether it refuses to start without the settings of a login
 */
public record PackedService(
        Path folder, String name, String mainClass, String jar, boolean needsLogin) {

    /** The variable that tells the application of {@link #needsLogin}. */
    static final String LOGIN_MARK = "DOUDOU_PACKED_WITH_LOGIN";

    static final String LIBRARIES = "lib/libraries.jar";
    private static final String CACHE = "cache/libraries.aot";
    private static final String JAVA = "runtime/bin/java";

    /**
     * Trimming returns the memory that the JIT compiler has freed, which glibc would keep. The rest
     * move the JVM's warnings to standard error, without the one that a system cannot trim.
     */
    static final List<String> FLAGS =
            List.of(
                    "-XX:MaxRAMPercentage=75",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-XX:TrimNativeHeapInterval=30000",
                    "-Xlog:all=off:stdout",
                    "-Xlog:all=warning:stderr",
                    "-Xlog:trimnative=off:stderr");

    /** The release of Java that is known to have {@link #CACHE_FLAGS}; another may refuse them. */
    static final int CACHE_FLAGS_JAVA = 25;

    /**
     * By default, a method that the training has seen is profiled only after 50,000 calls, so a
     * service would stay without the second compiler for many minutes.
     */
    static final List<String> CACHE_FLAGS =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:Tier2ProfileDelayFactor=10");

    /** The folder of the Java runtime, if the service has one of its own. */
    public Path runtime() {
        return folder.resolve("runtime");
    }

    /** The folder of the dependency jars. */
    public Path libraries() {
        return folder.resolve("lib");
    }

    /** The folder of the JVM's cache. */
    public Path cache() {
        return folder.resolve("cache");
    }

    /** The folder of the project's own jars. */
    public Path application() {
        return folder.resolve("app");
    }

    /** The folder of a gateway's static files. */
    public Path staticFiles() {
        return folder.resolve("public");
    }

    Path cacheFile() {
        return folder.resolve(CACHE);
    }

    /** The {@code java} executable that runs the service on this machine. */
    String java() {
        return hasRuntime()
                ? folder.resolve(JAVA).toString()
                : Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private boolean hasRuntime() {
        return Files.exists(folder.resolve(JAVA)) || hasWindowsRuntime();
    }

    boolean hasWindowsRuntime() {
        return Files.exists(folder.resolve(JAVA + ".exe"));
    }

    /** The command that starts the service when it is installed at {@code installFolder}. */
    public List<String> command(String installFolder) {
        var java = hasRuntime() ? installFolder + "/" + JAVA : "java";
        var arguments = new ArrayList<>(List.of(java));
        arguments.addAll(FLAGS);
        if (Files.exists(cacheFile())) {
            arguments.add("-XX:AOTCache=" + installFolder + "/" + CACHE);
            if (hasRuntime() && Runtime.version().feature() == CACHE_FLAGS_JAVA) {
                arguments.addAll(CACHE_FLAGS);
            }
        }
        var classPath = installFolder + "/" + LIBRARIES + ":" + installFolder + "/app/" + jar;
        arguments.addAll(List.of("-cp", classPath, mainClass));
        return arguments;
    }
}
