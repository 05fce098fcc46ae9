package io.doudou.changes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The outcomes of changes as a text, which is checked in so that each cell that moves shows. */
final class Matrix {

    private Matrix() {}

    /** Two signs for each channel. */
    static String signs(List<Cell> cells) {
        return cells.stream()
                .gather(Gatherers.windowFixed(2))
                .map(both -> "" + both.getFirst().outcome().sign + both.getLast().outcome().sign)
                .collect(Collectors.joining(" "));
    }

    /** Compares the lines with those after the file's comment; {@code dev/golden} rewrites them. */
    static void assertRecorded(String name, List<String> lines) throws IOException {
        var file = Change.FOLDER.resolve(name);
        var recorded = Files.readAllLines(file);
        var actual =
                Stream.concat(
                                recorded.stream().takeWhile(line -> line.startsWith("//")),
                                lines.stream())
                        .toList();
        if ("1".equals(System.getenv("UPDATE_GOLDEN"))) {
            Files.write(file, actual);
        } else {
            assertThat(String.join("\n", actual)).isEqualTo(String.join("\n", recorded));
        }
    }
}
