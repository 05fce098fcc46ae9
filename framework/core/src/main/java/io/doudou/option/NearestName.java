package io.doudou.option;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Finds the known name that a misspelt one probably means. */
final class NearestName {

    /** Longer names are not compared, to bound the cost. */
    private static final int NAME_CHARS_MAX = 100;

    private NearestName() {}

    /** The known name with the smallest edit distance, if that is at most a third of its length. */
    static Optional<String> of(String name, Collection<String> known) {
        if (name.length() > NAME_CHARS_MAX) {
            return Optional.empty();
        }
        return known.stream()
                .filter(candidate -> 3 * editDistance(name, candidate) <= candidate.length())
                .min(
                        Comparator.comparingInt((String each) -> editDistance(name, each))
                                .thenComparing(each -> each));
    }

    /** A suffix for an error message: {@code ; did you mean --port?}, or an empty string. */
    static String hint(String name, Collection<String> known) {
        return of(name, known).map(nearest -> "; did you mean " + nearest + "?").orElse("");
    }

    /** Whether the names differ by at most two characters, and by at most a third. */
    static boolean isSlip(String written, String meant) {
        int allowed = Math.min(2, meant.length() / 3);
        return meant.length() <= NAME_CHARS_MAX
                && Math.abs(written.length() - meant.length()) <= allowed
                && editDistance(written, meant) <= allowed;
    }

    /** Levenshtein's distance, one row at a time. */
    private static int editDistance(String from, String to) {
        var row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
