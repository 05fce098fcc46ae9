package io.doudou.cli.scaffold;

import io.doudou.cli.project.LocalRepository;
import io.doudou.cli.project.Pom;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads Maven's files for the script {@code doudou} of a source tree. The script runs this class
 * from its source before anything is built, so the classes that it reaches may use only the JDK.
 */
final class Checkout {

    private Checkout() {}

    /**
     * Runs one of two commands: {@code repository HOME} prints the local repository of this user's
     * settings, and {@code init BOM ARGUMENT...} runs {@link FirstProject} with the BOM's version.
     */
    public static void main(String[] arguments) throws IOException {
        var path = Path.of(arguments[1]);
        switch (arguments[0]) {
            case "repository" -> System.out.println(LocalRepository.of(Map.of(), path).folder());
            case "init" -> init(Pom.read(path), List.of(arguments).subList(2, arguments.length));
            default -> throw new IllegalArgumentException("Unknown command: " + arguments[0]);
        }
    }

    private static void init(Pom bom, List<String> arguments) throws IOException {
        FirstProject.main(
                Stream.concat(Stream.of(bom.version()), arguments.stream()).toArray(String[]::new));
    }
}
