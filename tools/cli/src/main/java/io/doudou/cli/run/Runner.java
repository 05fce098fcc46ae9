package io.doudou.cli.run;

import io.doudou.cli.live.LiveCommand;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The processes that get the code of a {@link ReloadLoop}, which calls them on its own thread. */
interface Runner {

    /** A good build of a service: the command that loads its classes, and its libraries. */
    record Code(LiveCommand.Load load, List<Path> jars) {}

    /** A save has begun; its files are not known yet. */
    default void saving() {}

    /** A build file has changed, and the projects were read again. */
    default void planChanged(Plan plan) {}

    /** A {@code .env} file was created, changed or removed. */
    default void settingsChanged(Path file) {}

    /** The services that a change affects are about to be built, so their requests should wait. */
    void hold(List<LocalService> affected);

    /** Takes the services that are built, by their names. One build may call it several times. */
    void load(Map<String, Code> built);

    /** A service does not compile. The errors are printed already. */
    void showErrors(LocalService service, List<String> errors);

    /** Lets the running code serve the waiting requests, unless newer code is on its way. */
    void release(List<LocalService> affected);

    /** The services have the code of a save. What would have delayed them can be done now. */
    default void idle() {}

    /** A save could not be built, as after a wrong POM. The reason is printed already. */
    default void saveFailed(String reason) {}
}
