package io.doudou.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.release.ReleaseNumber;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code doudou upgrade} has a step for each paragraph of the guides from 0.4.0 on. */
class GuideStepsTest {

    private static final Path GUIDES = Path.of("../../docs/upgrade");
    private static final ReleaseNumber FIRST = new ReleaseNumber(0, 4, 0);
    private static final Pattern TITLE = Pattern.compile("(?s)\\*\\*(.+?)\\.?\\*\\*");
    private static final Pattern WITHOUT_STEPS =
            Pattern.compile(
                    "Do this first|Upgrade the project|The rules of|Faults that may|Roll back");

    private final List<UpgradeStep> steps = UpgradeStep.all();

    private record Paragraph(String release, String text) {

        /** The line of the table that refers to it, without its {@code @}. */
        String name() {
            var title = TITLE.matcher(text);
            assertThat(title.lookingAt()).as("begins with a title in bold: %s", text).isTrue();
            var plain = title.group(1).replaceAll("\\]\\([^)]*\\)|[\\[`]", "");
            return release + " " + plain.replaceAll("\\s+", " ");
        }

        /**
         * A rule's step is not printed as a change of now, so the paragraph must say that it waits.
         */
        boolean isCoveredBy(UpgradeStep step) {
            return step.paragraphs().contains(name())
                    && (step.cause().equals(release)
                            || (ReleaseNumber.of(step.cause()).isEmpty()
                                    && text.contains("defaults")));
        }
    }

    @Test
    void eachParagraphHasAStep() throws IOException {
        var uncovered = paragraphs().filter(it -> steps.stream().noneMatch(it::isCoveredBy));

        assertThat(uncovered.map(it -> "@" + it.name()))
                .as(
                        "write each above a step in steps.txt: under the guide's release, or under"
                                + " a rule if the paragraph speaks of the defaults")
                .isEmpty();
    }

    @Test
    void eachStepNamesParagraphsThatExist() throws IOException {
        assertThat(steps.stream().flatMap(step -> step.paragraphs().stream()))
                .isNotEmpty()
                .isSubsetOf(paragraphs().map(Paragraph::name).toList());
    }

    private static Stream<Paragraph> paragraphs() throws IOException {
        return FileTree.files(GUIDES).stream().flatMap(GuideStepsTest::paragraphs);
    }

    private static Stream<Paragraph> paragraphs(Path guide) {
        var release = String.valueOf(guide.getFileName()).replace(".md", "");
        if (ReleaseNumber.of(release).filter(it -> !FIRST.isAfter(it)).isEmpty()) {
            return Stream.empty();
        }
        var text = new String(FileTree.read(guide), StandardCharsets.UTF_8);
        return Stream.of(text.replaceAll("(?ms)^```.*?^```", "").split("(?m)^## "))
                .skip(1)
                .filter(section -> !WITHOUT_STEPS.matcher(section).lookingAt())
                .flatMap(section -> Stream.of(section.split("\\R\\s*\\R")).skip(1))
                .filter(block -> !block.matches("(?s)([|#<]|- |\\d+\\. ).*"))
                .map(block -> new Paragraph(release, block));
    }
}
