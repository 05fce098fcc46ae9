package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A project that the command line creates once, and packs for each run, as a user would. */
record PackedProject(String name) {

    static final Path FOLDER = Path.of("verification/benchmarks/target/cold").toAbsolutePath();

    /** What a new project has in {@code .env}, which is not packed, and the launcher's options. */
    static final Map<String, String> SETTINGS =
            Map.of(
                    "GDD_HOST", "127.0.0.1",
                    "GDD_MANAGE_ENABLE", "true",
                    "GDD_PROTOCOLS", "http",
                    "JAVA_HOME", System.getProperty("java.home"),
                    "JAVA_OPTS", Contender.HEAP);

    /**
     * Packs the project. Delete its folder to have it created again.
     *
     * @param option that of {@code svc init}
     * @param feature that of {@code doudou add}
     */
    void pack(String option, String feature) throws IOException {
        var project = FOLDER.resolve(name);
        if (!Files.exists(project.resolve("target"))) {
            doudou(Files.createDirectories(FOLDER), "svc", "init", name, option);
            doudou(project, "add", feature);
        }
        doudou(project, "svc", "pack", "--train-main");
    }

    List<String> launcher() {
        return List.of(FOLDER.resolve(name, "target", name, "bin", name).toString());
    }

    private static void doudou(Path folder, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(arguments));
        command.addFirst(
                Path.of(System.getProperty("doudou.command", "doudou"))
                        .toAbsolutePath()
                        .toString());
        Programs.run(new ProcessBuilder(command).directory(folder.toFile()).inheritIO());
    }
}
