package io.doudou.cli.run;

import io.doudou.cli.table.DevelopmentDatabases;
import io.doudou.cli.table.LocalDatabases;
import io.doudou.option.Settings;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Prepares the databases of a run for the code of each save. One thread uses it. */
final class RunDatabases {

    private final LocalDatabases servers;
    private final DevelopmentDatabases databases;
    private final Function<Path, Settings> settings;
    private final Map<String, Runner.Code> newest = new HashMap<>();
    private final Map<String, Runner.Code> uncompared = new HashMap<>();

    /**
     * @param settings those of the service in a folder
     */
    RunDatabases(
            LocalDatabases servers,
            DevelopmentDatabases databases,
            Function<Path, Settings> settings) {
        this.servers = servers;
        this.databases = databases;
        this.settings = settings;
    }

    /** Starts the project's PostgreSQL if the service names it, and returns whether it does. */
    boolean provide(LocalService service) {
        return servers.provide(service.home(), settings.apply(service.home())).isPresent();
    }

    /**
     * @param pause stops the code of a service, which the caller then loads again
     * @param stop ends the processes of a service, which the caller then starts again
     */
    void prepare(
            List<LocalService> services,
            Map<String, Runner.Code> built,
            Consumer<LocalService> pause,
            Consumer<LocalService> stop) {
        newest.putAll(built);
        uncompared.putAll(built);
        boolean hasLostServer = !built.isEmpty() && servers.forgetStopped();
        for (var service : services) {
            // The new server may have another port and password, and no tables.
            if (hasLostServer && provide(service)) {
                stop.accept(service);
            }
            var code = (hasLostServer ? newest : built).get(service.name());
            if (code != null) {
                databases.prepare(
                        service.home(),
                        settings.apply(service.home()),
                        classes(code),
                        code.jars(),
                        new DevelopmentDatabases.Stop(
                                () -> pause.accept(service), () -> stop.accept(service)));
            }
        }
    }

    /** Compares the records of the services that have got new code with their migrations. */
    void compareRecords(List<LocalService> services) {
        for (var service : services) {
            var code = uncompared.remove(service.name());
            if (code != null) {
                databases.compareRecords(
                        service.home(),
                        () -> settings.apply(service.home()),
                        classes(code),
                        code.jars(),
                        service.module().classes().resolveSibling("doudou"));
            }
        }
    }

    private static List<Path> classes(Runner.Code code) {
        return code.load().folders().stream().map(Path::of).toList();
    }
}
