package io.doudou.release;

import io.doudou.plugin.ResourcePlugin;

import java.util.Optional;

/**
 * Stops the start of a program that has jars of several releases. Such a program fails later with a
 * linkage error, or silently runs the older code.
 *
 * <p>The class is a plugin because every release creates all plugins at the start. So the check
 * also runs when the jars of 0.1.0, which has no check, come first on the class path.
 */
public final class ReleaseCheck implements ResourcePlugin {

    private static final Optional<String> CONFLICT =
            DoudouJars.of(ReleaseCheck.class.getClassLoader()).conflict();

    /**
     * @throws IllegalStateException if there are jars of several releases
     */
    public ReleaseCheck() {
        if (CONFLICT.isPresent()) {
            throw new IllegalStateException(CONFLICT.get());
        }
    }

    /** The message for jars of several releases; empty if all are of one. */
    public static Optional<String> conflict() {
        return CONFLICT;
    }

    @Override
    public String name() {
        return "release";
    }
}
