package io.doudou.hosted;

import org.jspecify.annotations.Nullable;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Loads the own classes of one program in a process that has several. Each thread inherits it as
 * its context class loader, so it also tells for which program a thread works.
 */
public class ProgramLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    private final String program;
    private final Map<String, Callable<String>> metrics;
    private final List<ProgramLoader> behind;
    private final Map<Class<?>, Object> parts = new ConcurrentHashMap<>();

    /**
     * @param metrics shared by all programs of the process, and thread-safe
     * @param behind for the gateway, the loaders of all other programs
     */
    public ProgramLoader(
            String program,
            URL[] classes,
            Map<String, Callable<String>> metrics,
            List<ProgramLoader> behind) {
        super(classes, ProgramLoader.class.getClassLoader());
        this.program = program;
        this.metrics = metrics;
        this.behind = behind;
    }

    /** That of the calling thread; null unless programs share the process. */
    public static @Nullable ProgramLoader current() {
        var loader = Thread.currentThread().getContextClassLoader();
        while (loader != null && !(loader instanceof ProgramLoader)) {
            loader = loader.getParent();
        }
        return (ProgramLoader) loader;
    }

    /** The name of the calling thread's program; empty unless programs share the process. */
    public static String currentProgram() {
        var loader = current();
        return loader == null ? "" : loader.program;
    }

    public String program() {
        return program;
    }

    /** The metrics of each program in the text format of Prometheus; each adds its own. */
    public Map<String, Callable<String>> metrics() {
        return metrics;
    }

    /** Shows a part of this program to the gateway. The first of each type counts. */
    public <T> void offer(Class<T> type, T part) {
        parts.putIfAbsent(type, part);
    }

    /** What the other programs have offered; empty unless this one is the gateway. */
    public <T> List<T> offered(Class<T> type) {
        return behind.stream()
                .flatMap(it -> Stream.ofNullable(it.parts.get(type)))
                .map(type::cast)
                .toList();
    }
}
