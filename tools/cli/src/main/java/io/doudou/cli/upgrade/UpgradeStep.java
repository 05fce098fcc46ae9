package io.doudou.cli.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A row of the table {@code steps.txt}: something that a release asks of some projects.
 *
 * @param cause the first version with the change, or the name of a stricter rule
 * @param paragraphs those of the upgrade guides that it stands for, each as release and title
 */
record UpgradeStep(
        String cause, List<String> paragraphs, Harm harm, Detector detector, String advice) {

    /** What is at stake if the step is left out, the worst first. */
    enum Harm {
        SECURITY("Security"),
        DATA("Data"),
        FAILURE("Builds, starts and calls that may fail"),
        OTHER("Other changes");

        final String heading;

        Harm(String heading) {
            this.heading = heading;
        }
    }

    static List<UpgradeStep> all() {
        var steps = new ArrayList<UpgradeStep>();
        var lines = table().lines().filter(it -> !it.isBlank() && !it.startsWith("#")).iterator();
        var cause = "";
        var paragraphs = new ArrayList<String>();
        while (lines.hasNext()) {
            var line = lines.next();
            if (line.startsWith("[")) {
                cause = line.substring(1, line.indexOf(']'));
            } else if (line.startsWith("@")) {
                paragraphs.add(line.substring(1).strip());
            } else {
                var words = List.of(line.split(" +"));
                steps.add(of(cause, List.copyOf(paragraphs), words, lines.next().strip()));
                paragraphs.clear();
            }
        }
        return steps;
    }

    private static UpgradeStep of(
            String cause, List<String> paragraphs, List<String> words, String advice) {
        var harm = Harm.valueOf(words.getFirst().toUpperCase(Locale.ROOT));
        return new UpgradeStep(
                cause, paragraphs, harm, Detector.of(words.subList(1, words.size())), advice);
    }

    private static String table() {
        try (var in = Objects.requireNonNull(UpgradeStep.class.getResourceAsStream("steps.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
