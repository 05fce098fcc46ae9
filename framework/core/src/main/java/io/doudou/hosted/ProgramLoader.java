package io.doudou.hosted;

import org.jspecify.annotations.Nullable;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.concurrent.Callable;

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

    /**
     * @param metrics shared by all programs of the process, and thread-safe
     */
    public ProgramLoader(String program, URL[] classes, Map<String, Callable<String>> metrics) {
        super(classes, ProgramLoader.class.getClassLoader());
        this.program = program;
        this.metrics = metrics;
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
}
