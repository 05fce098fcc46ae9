package io.doudou.contract;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the constraints of two members, such as {@code min:1,max:100}. */
final class Limits {

    private static final Pattern BOUND =
            Pattern.compile("([a-z-]*(min|max)[a-z-]*):(-?\\d{1,99}(?:\\.\\d{1,99})?)");

    private Limits() {}

    /** Whether the reader is sure to accept every value that the writer's limits allow. */
    static boolean accepts(String reader, String writer) {
        var kept = List.of(writer.split(",", -1));
        return reader.isEmpty()
                || Stream.of(reader.split(",", -1))
                        .allMatch(limit -> kept.stream().anyMatch(each -> implies(each, limit)));
    }

    private static boolean implies(String kept, String demanded) {
        var one = BOUND.matcher(kept);
        var other = BOUND.matcher(demanded);
        if (!one.matches() || !other.matches() || !one.group(1).equals(other.group(1))) {
            return kept.equals(demanded);
        }
        int order = new BigDecimal(one.group(3)).compareTo(new BigDecimal(other.group(3)));
        return one.group(2).equals("min") ? order >= 0 : order <= 0;
    }
}
