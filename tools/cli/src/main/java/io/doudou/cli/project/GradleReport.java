package io.doudou.cli.project;

import io.doudou.cli.shell.Outcome;

import java.io.File;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The output of a Gradle run: the entries of {@code init.gradle}, errors and warnings.
 *
 * @param root paths in messages are relative to it
 */
record GradleReport(Outcome outcome, Path root) {

    private static final String MARK = "doudou-report ";

    private static final Pattern ADVICE = Pattern.compile("(?ms)^\\* Try:$.*?(?:^=+$|\\z)");

    /** Gradle's summary repeats what the compiler has printed. */
    private static final Pattern REPETITION =
            Pattern.compile(
                    "(?m)^Execution failed for task .*\\n"
                            + "> Compilation failed; see.*(?s:.*?)(?=\\n"
                            + "\\S|\\z)");

    private static final Pattern NOISE =
            Pattern.compile(
                    "\\s*|FAILURE: .*|\\* (?:What went wrong|Where):|\\d+: Task failed .*|-+|\\d+"
                            + " (?:error|warning)s?|WARNING: .*|BUILD FAILED.*");

    /** What Groovy and Kotlin say about a JDK that is newer than they are. */
    private static final Pattern OLD_GRADLE =
            Pattern.compile(".*Unsupported class file major version.*|\\d\\d(?:\\.\\d+)*");

    /** One line of the script. A key may have any number of values. */
    record Entry(List<String> fields) {

        List<String> all(String key) {
            return fields.stream()
                    .filter(field -> field.startsWith(key + "="))
                    .map(field ->
                            URLDecoder.decode(
                                    field.substring(key.length() + 1), StandardCharsets.UTF_8))
                    .toList();
        }

        Optional<String> find(String key) {
            return all(key).stream().findFirst();
        }

        String text(String key) {
            return all(key).getFirst();
        }

        List<Path> paths(String key) {
            return all(key).stream().map(Path::of).toList();
        }

        Path path(String key) {
            return Path.of(text(key));
        }
    }

    List<Entry> entries(String kind) {
        return outcome.lines().stream()
                .filter(line -> line.startsWith(MARK + kind + " "))
                .map(line -> new Entry(List.of(line.split(" "))))
                .toList();
    }

    /** The libraries of a module; empty if its task did not finish. */
    Optional<Libraries> libraries(Module module) {
        return entries("libraries").stream()
                .filter(entry -> entry.text("path").equals(GradleModule.path(module)))
                .findFirst()
                .map(entry -> libraries(entry, "provided").and(libraries(entry, "runtime")));
    }

    private static Libraries libraries(Entry entry, String scope) {
        return new Libraries(
                entry.paths(scope).stream()
                        .filter(Files::exists)
                        .map(path -> new Libraries.Entry(scope, path))
                        .toList());
    }

    /** The errors of a run that failed, without general advice; never empty. */
    List<String> errors() {
        var text = ADVICE.matcher(messages().collect(Collectors.joining("\n"))).replaceAll("");
        var errors =
                new ArrayList<>(
                        REPETITION
                                .matcher(text)
                                .replaceAll("")
                                .lines()
                                .filter(NOISE.asMatchPredicate().negate())
                                .toList());
        if (errors.stream().anyMatch(OLD_GRADLE.asMatchPredicate())) {
            errors.add(
                    "Gradle before 9.1 does not run on JDK 25: upgrade it, or name an older JDK as"
                            + " org.gradle.java.home in gradle.properties");
        }
        return errors.isEmpty()
                ? List.of("Gradle ended with status " + outcome.status() + " and no result")
                : errors;
    }

    /** The warnings of the Java compiler. */
    List<String> warnings() {
        return messages()
                .filter(line -> line.contains(".java:") && line.contains(": warning: "))
                .map(line -> line.replace(": warning: ", ": "))
                .toList();
    }

    private Stream<String> messages() {
        return outcome.lines().stream()
                .filter(line -> !line.startsWith(MARK))
                .map(line -> line.replace(root + File.separator, ""));
    }
}
