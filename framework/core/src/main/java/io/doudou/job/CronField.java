package io.doudou.job;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/**
 * One field of a {@code crontab} line: values, ranges and steps, such as {@code 0,30}, {@code
 * mon-fri} or {@code 8-18/2}.
 *
 * @param name the field's name in error messages
 * @param names the names of the values, lowest first; empty if only numbers are allowed
 */
record CronField(String name, int min, int max, List<String> names) {

    BitSet parse(String text) {
        var values = new BitSet();
        for (var part : text.split(",", -1)) {
            add(part, values);
        }
        return values;
    }

    private void add(String part, BitSet values) {
        var rangeAndStep = part.split("/", 2);
        int step = rangeAndStep.length == 1 ? 1 : number(rangeAndStep[1], part);
        var ends = rangeAndStep[0].split("-", 2);
        int from = ends[0].equals("*") ? min : value(ends[0], part);
        // "8/2" is every second hour from 8 on.
        boolean isOpen = ends[0].equals("*") || (ends.length == 1 && rangeAndStep.length == 2);
        int to = isOpen ? max : end(from, value(ends[ends.length - 1], part));
        if (step < 1 || Math.min(from, to) < min || Math.max(from, to) > max) {
            throw invalid(part);
        }
        if (from > to) {
            throw new IllegalArgumentException(
                    "the range \"%s\" of the %s runs backwards; write two ranges, such as %s-%s,%s-%s"
                            .formatted(part, name, from, max, min, to));
        }
        for (int value = from; value <= to; value += step) {
            values.set(value);
        }
    }

    /**
     * The week has Sunday at both ends, as 0 and 7; a range such as sat-sun ends with the latter.
     */
    private int end(int from, int to) {
        boolean hasFirstNameTwice = !names.isEmpty() && min + names.size() == max;
        return hasFirstNameTwice && to == min && from > min ? max : to;
    }

    private int value(String text, String part) {
        int named = names.indexOf(text.toLowerCase(Locale.ROOT));
        return named >= 0 ? named + min : number(text, part);
    }

    private int number(String text, String part) {
        if (!text.matches("[0-9]{1,4}")) {
            throw invalid(part);
        }
        return Integer.parseInt(text);
    }

    private IllegalArgumentException invalid(String part) {
        return new IllegalArgumentException(
                "\"%s\" is not a valid %s; write * or values from %s to %s, such as %s,%s or %s-%s"
                        .formatted(part, name, min, max, min, min + 1, min, max));
    }
}
