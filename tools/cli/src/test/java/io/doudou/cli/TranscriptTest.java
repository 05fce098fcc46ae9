package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Commands and their exact output. {@code UPDATE_GOLDEN=1} rewrites the files. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class TranscriptTest {

    private static final Path FOLDER = Path.of("src/test/resources/transcripts");

    /** Nearly each of their commands compiles the project. */
    private static final List<String> COMPILING =
            List.of("contract.txt", "ddl-children.txt", "ddl.txt", "init-db.txt");

    static List<String> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !COMPILING.contains(name))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void everyCommandDoesAndSaysWhatItsTranscriptShows(String name, @TempDir Path folder)
            throws IOException, InterruptedException {
        play(name, folder);
    }

    @ParameterizedTest
    @FieldSource("COMPILING")
    @Tag("thorough")
    void soDoTheCommandsForTablesAndContracts(String name, @TempDir Path folder)
            throws IOException, InterruptedException {
        play(name, folder);
    }

    private static void play(String name, Path folder) throws IOException, InterruptedException {
        var file = FOLDER.resolve(name);
        var expected = Files.readString(file);
        var actual = Transcript.played(expected, folder.toRealPath());
        if ("1".equals(System.getenv("UPDATE_GOLDEN"))) {
            Files.writeString(file, actual);
        } else {
            assertThat(actual).isEqualTo(expected);
        }
    }
}
