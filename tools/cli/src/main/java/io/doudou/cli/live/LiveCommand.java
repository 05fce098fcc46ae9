package io.doudou.cli.live;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A command to the service process under {@code svc run -w}: one line on its standard input. */
public sealed interface LiveCommand {

    /** Sources are changing: delay requests. */
    record Hold() implements LiveCommand {}

    /** No new code: let the running code serve the delayed requests. */
    record Release() implements LiveCommand {}

    /** The sources do not compile: show these errors on the management pages, and keep running. */
    record Problem(String text) implements LiveCommand {}

    /**
     * Stop the running code, and delay requests until the next {@link Load}.
     *
     * @param folder gets one of the files {@link #STOPPED} and {@link #STILL_RUNS}
     */
    record Pause(String folder) implements LiveCommand {
        public static final String STOPPED = "stopped";
        public static final String STILL_RUNS = "still-runs";
    }

    /** Start the main class of these folders in place of the running one. */
    record Load(String mainClass, List<String> folders) implements LiveCommand {}

    /** The command as a line of ASCII. */
    default String line() {
        return switch (this) {
            case Hold hold -> "hold";
            case Release release -> "release";
            case Problem problem -> "problem " + encoded(problem.text());
            case Pause pause -> "pause " + encoded(pause.folder());
            case Load load ->
                    Stream.concat(Stream.of(load.mainClass()), load.folders().stream())
                            .map(LiveCommand::encoded)
                            .collect(Collectors.joining(" ", "load ", ""));
        };
    }

    /**
     * Parses a line.
     *
     * @throws IllegalArgumentException when it is not a command
     */
    static LiveCommand of(String line) {
        var words = Arrays.asList(line.split(" "));
        return switch (words.getFirst()) {
            case "hold" -> new Hold();
            case "release" -> new Release();
            case "problem" -> new Problem(decoded(words.getLast()));
            case "pause" -> new Pause(decoded(words.getLast()));
            case "load" ->
                    new Load(
                            decoded(words.get(1)),
                            words.stream().skip(2).map(LiveCommand::decoded).toList());
            default -> throw new IllegalArgumentException("no command: " + line);
        };
    }

    /** A text as one word of ASCII. */
    static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The inverse of {@link #encoded}. */
    static String decoded(String word) {
        return new String(Base64.getDecoder().decode(word), StandardCharsets.UTF_8);
    }
}
