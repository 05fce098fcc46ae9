package io.doudou.cli;

import io.doudou.cli.project.FileTree;
import io.doudou.data.DatabaseAddress;
import io.doudou.option.Settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the commands of a text file in an empty folder, and writes the same file with their actual
 * output, to compare the two. The file has:
 *
 * <pre>
 * ### text for readers
 * $ doudou svc init hello     a command; its output follows, and its status if it is not 0
 * $ cd hello
 * $ cat FILE                  prints a file
 * $ ls                        lists all files without those of the build
 * $ sed s/old/new/ FILE       changes a file
 * $ cp FILE FILE
 * $ sql STATEMENT             changes the database of the project
 * $ member open               a member of a cluster at SEED (see {@link FakeCluster})
 * $ export NAME=VALUE         an environment variable of the commands that follow
 * </pre>
 */
final class Transcript implements AutoCloseable {

    /** Up to the next space, or in quotation marks. */
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

    private final Path start;
    private final List<String> actual = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private final FakeCluster cluster = new FakeCluster();
    private Path folder;

    private Transcript(Path start) {
        this.start = start;
        this.folder = start;
    }

    /**
     * Runs the commands of a transcript.
     *
     * @return the transcript with the actual output
     */
    static String played(String text, Path folder) throws IOException, InterruptedException {
        try (var transcript = new Transcript(folder)) {
            for (var line : text.lines().toList()) {
                if (line.startsWith("$ ")) {
                    transcript.actual.add(line);
                    transcript.play(line.substring(2));
                } else if (line.startsWith("### ")) {
                    transcript.actual.add(line);
                }
            }
            return transcript.actual.stream().collect(Collectors.joining("\n", "", "\n"));
        }
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }

    private void play(String command) throws IOException, InterruptedException {
        var words =
                WORD.matcher(command)
                        .results()
                        .map(word -> word.group().replace("'", ""))
                        .toArray(String[]::new);
        switch (words[0]) {
            case "doudou" -> doudou(Stream.of(words).skip(1).toArray(String[]::new));
            case "cd" -> folder = folder.resolve(words[1]).normalize();
            case "cat" -> actual.addAll(Files.readAllLines(folder.resolve(words[1])));
            case "ls" -> actual.addAll(files());
            case "cp" -> Files.copy(folder.resolve(words[1]), folder.resolve(words[2]));
            case "member" -> cluster.stage(words);
            case "export" -> environment.put(words[1].split("=")[0], words[1].split("=")[1]);
            case "sql" -> execute(command.substring("sql ".length()));
            case "sed" -> edit(command.substring("sed ".length()));
            default -> throw new IllegalArgumentException("unknown command: " + command);
        }
    }

    private void doudou(String... arguments) {
        var words = cluster.real(arguments);
        var ticker = cluster.newClock();
        var run = CommandRun.of(new ProjectShell(), folder, variables(), ticker, words);
        run.output()
                .lines()
                .map(cluster::masked)
                .map(line -> line.replace(start.toString(), "FOLDER"))
                .map(line -> line.replaceAll("\\(commit \\S+, Java", "(Java"))
                .map(line -> line.replaceAll("Java [\\d.+]+\\S*\\)", "Java 25)"))
                .forEach(actual::add);
        if (run.status() != 0) {
            actual.add("(status " + run.status() + ")");
        }
    }

    private void execute(String sql) {
        var settings = Settings.load(new String[0], variables(), folder);
        try (var connection =
                        DatabaseAddress.of(settings, folder).connect(getClass().getClassLoader());
                var statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException refused) {
            throw new IllegalArgumentException(sql, refused);
        }
    }

    private Map<String, String> variables() {
        return environment.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> cluster.real(it.getValue())));
    }

    private List<String> files() throws IOException {
        return FileTree.files(folder).stream()
                .map(file -> folder.relativize(file).toString().replace('\\', '/'))
                .filter(file -> !file.contains("target/") && !file.startsWith(".git/"))
                .sorted()
                .toList();
    }

    /** {@code s/old/new/ FILE}, where both texts are taken as they are. */
    private void edit(String words) throws IOException {
        var end = words.lastIndexOf(' ');
        var parts = words.substring(0, end).split("/", -1);
        var file = folder.resolve(words.substring(end + 1));
        var before = Files.readString(file);
        var after = before.replace(parts[1], parts[2].replace("\\n", "\n"));
        if (after.equals(before)) {
            throw new IllegalArgumentException(parts[1] + " is not in " + file);
        }
        Files.writeString(file, after);
    }
}
