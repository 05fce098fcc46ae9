package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Checks that sources and pages contain no forbidden words and names. */
@Tag("thorough")
class WordsTest {

    private static final Path MODULE = Modules.named("text");
    private static final Path RULES = MODULE.resolve("src/test/java/io/doudou/text/Words.java");

    @Test
    void noBannedWordIsUsed() throws IOException {
        var clean =
                CleanTexts.load(
                        MODULE.resolve("target/worded.txt"),
                        SourceTree.read(RULES) + Modules.running());
        var found =
                SourceTree.texts().parallelStream()
                        .filter(file -> !isClean(file, clean))
                        .flatMap(WordsTest::banned)
                        .toList();
        clean.save();

        assertThat(found).as("words to replace").isEmpty();
    }

    /** The path is remembered with the text, because it decides which rules apply. */
    private static boolean isClean(Path file, CleanTexts clean) {
        var text = SourceTree.relative(file) + "\n" + SourceTree.read(file);
        return clean.check(text, _ -> banned(file).findAny().isEmpty());
    }

    private static Stream<String> banned(Path file) {
        var path = SourceTree.relative(file);
        var text = SourceTree.read(file);
        return Words.BANNED.stream()
                .filter(words -> words.where().test(path))
                .flatMap(words -> found(path, text, words));
    }

    private static Stream<String> found(String path, String text, Words words) {
        return words.pattern()
                .matcher(text)
                .results()
                .map(hit ->
                        "%s:%d %s: %s"
                                .formatted(
                                        path,
                                        SourceTree.line(text, hit.start()),
                                        hit.group(1),
                                        words.instead()));
    }
}
