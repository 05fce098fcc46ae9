package io.doudou.app;

import io.doudou.health.warm.Training;
import io.doudou.http.HttpOptions;
import io.doudou.option.Settings;

import java.util.Objects;

/**
 * The resource with which a program's classes say that it needs a login. A jar has no settings, so
 * only this keeps it from starting open. It does not bind the program's tests.
 *
 * @param loader of the program
 * @param isLaunched whether the application was created from the command line
 * @param hasPort false for one in a {@link TestSystem}
 */
record LoginMark(ClassLoader loader, boolean isLaunched, boolean hasPort) {

    static final String RESOURCE = "META-INF/doudou/needs-login";

    /** Call on the thread that has the program's class loader. */
    static LoginMark of(Launch launch, boolean hasPort) {
        var loader =
                Objects.requireNonNullElse(
                        Thread.currentThread().getContextClassLoader(),
                        LoginMark.class.getClassLoader());
        return new LoginMark(loader, launch.logging() != null, hasPort);
    }

    /** Whether the application must not start open. */
    boolean binds(Settings settings) {
        // The training run of a build has none of the settings, and no callers.
        return (isLaunched || isReachable(settings))
                && loader.getResource(RESOURCE) != null
                && !Training.isRunning();
    }

    /** Tests choose a free port or the loopback address; a program inside a container does not. */
    private boolean isReachable(Settings settings) {
        return hasPort
                && settings.get(HttpOptions.PORT) != 0
                && !settings.get(HttpOptions.HOST).matches("localhost|127\\.[\\d.]+|\\[?::1]?");
    }
}
