package io.doudou.cli.run;

import io.doudou.cli.project.Module;
import io.doudou.option.SettingsFiles;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A program of the repository that is run.
 *
 * @param name for logs and {@code --nodes}; unique in the repository
 * @param module the module with the main class
 * @param home the folder in which it runs
 * @param nodes how many nodes it has
 * @param isGateway whether it is the repository's own gateway
 */
record LocalService(String name, Module module, Path home, int nodes, boolean isGateway) {

    /** The service's name, with a number if it has several nodes. */
    List<String> nodeNames() {
        return nodes == 1
                ? List.of(name)
                : IntStream.rangeClosed(1, nodes).mapToObj(number -> name + "#" + number).toList();
    }

    /** Whether a {@code .env} file in this folder may apply to the service. */
    boolean readsSettingsIn(Path folder) {
        return new SettingsFiles(home).folders().contains(folder);
    }
}
