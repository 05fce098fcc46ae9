package io.doudou.app;

import io.doudou.app.feature.Feature;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;

/** The process around an application, which decides how long that runs. */
sealed interface Host extends Feature permits OwnProcess, LiveReload, SharedProcess {

    /** The host of the calling program. */
    static Host current(Launch launch) {
        var hosted = hosted();
        if (hosted != null) {
            return new SharedProcess(hosted);
        }
        var port = LivePort.current();
        return port.isPresent() ? new LiveReload(port.get(), launch) : new OwnProcess(launch);
    }

    /**
     * The program for which the calling thread works; null unless programs share the process. Any
     * other start loads no class for that.
     */
    static @Nullable HostedProgram hosted() {
        var loader = Thread.currentThread().getContextClassLoader();
        return ClassLoader.getSystemClassLoader().equals(loader) ? null : HostedProgram.running();
    }

    /** Takes care of an application that {@code main} has created, and may never start. */
    default void watchMain(Application application) {}

    /** Its step {@code start} is the last before the port opens. */
    default Feature beforePort() {
        return new Feature() {};
    }

    /** Starts the application, and blocks until it has stopped. */
    void run(Application application, Duration stopLimit);

    /**
     * Notes the end of a start.
     *
     * @param report logs the banner, the routes and warnings
     */
    void started(Application application, Runnable report);

    /** Whether newer code may replace the application in this process. */
    default boolean replacesCode() {
        return false;
    }

    /** The reason why the latest code does not run. */
    default Optional<String> problem() {
        return Optional.empty();
    }
}
