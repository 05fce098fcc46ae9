package io.doudou.cli;

import io.doudou.cli.project.BuildTool;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A command line without the two habits of go-doudou that the parser does not know: {@code help}
 * before a command, and the folder of a project directly after one.
 */
record GoCommandLine(Path folder, List<String> arguments) {

    private static final List<List<String>> TAKE_A_FOLDER =
            Stream.of("http client", "http", "run", "push", "deploy", "shutdown")
                    .map(command -> List.of(("svc " + command).split(" ")))
                    .toList();

    static GoCommandLine of(Path current, List<String> typed) {
        var words = new ArrayList<>(typed);
        if (!words.isEmpty() && words.getFirst().equals("help")) {
            words.removeFirst();
            words.add("--help");
            return new GoCommandLine(current, words);
        }
        int place =
                TAKE_A_FOLDER.stream()
                        .filter(it -> it.equals(typed.stream().limit(it.size()).toList()))
                        .findFirst()
                        .map(List::size)
                        .orElse(typed.size());
        // In a project, the words after 'svc run' belong to the service.
        if (place == typed.size() || (typed.get(1).equals("run") && BuildTool.isBuild(current))) {
            return new GoCommandLine(current, typed);
        }
        var project = project(current, words.remove(place));
        return new GoCommandLine(project.orElse(current), project.isPresent() ? words : typed);
    }

    private static Optional<Path> project(Path current, String word) {
        try {
            return Optional.of(current.resolve(word).normalize()).filter(BuildTool::isBuild);
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }
}
