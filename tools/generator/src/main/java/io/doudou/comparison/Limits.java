package io.doudou.comparison;

import io.doudou.contract.Attribute;
import io.doudou.contract.Member;
import io.doudou.contract.TypeNames;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the constraints of two members, such as {@code min:1,max:100}. */
final class Limits {

    private static final String EXCLUSIVE = "exclusive-";
    private static final Pattern BOUND =
            Pattern.compile("([a-z-]*(min|max)[a-z-]*):(-?\\d{1,99}(?:\\.\\d{1,99})?)");

    private Limits() {}

    /** Whether the reader is sure to accept every value that the writer's limits allow. */
    static boolean accepts(Member reader, Member writer) {
        var kept = of(writer);
        return of(reader).stream()
                .allMatch(limit -> kept.stream().anyMatch(each -> implies(each, limit)));
    }

    private static List<String> of(Member member) {
        return Stream.of(member.get(Attribute.LIMITS).split(",", -1))
                .filter(limit -> !limit.isEmpty())
                .map(limit -> TypeNames.isWhole(member.type()) ? inclusive(limit) : limit)
                .toList();
    }

    /** A whole number above 0 is at least 1. */
    private static String inclusive(String limit) {
        var bound = BOUND.matcher(limit);
        if (!bound.matches() || !limit.contains(EXCLUSIVE)) {
            return limit;
        }
        var number = new BigDecimal(bound.group(3));
        var next =
                bound.group(2).equals("min")
                        ? number.setScale(0, RoundingMode.FLOOR).add(BigDecimal.ONE)
                        : number.setScale(0, RoundingMode.CEILING).subtract(BigDecimal.ONE);
        return bound.group(1).replace(EXCLUSIVE, "") + ":" + next.toPlainString();
    }

    private static boolean implies(String kept, String demanded) {
        return kept.equals(demanded) || isWithin(kept.replace("not-blank", "min-size:1"), demanded);
    }

    private static boolean isWithin(String kept, String demanded) {
        var one = BOUND.matcher(kept.replace(EXCLUSIVE, ""));
        var other = BOUND.matcher(demanded.replace(EXCLUSIVE, ""));
        if (!one.matches() || !other.matches() || !one.group(1).equals(other.group(1))) {
            return false;
        }
        int order = new BigDecimal(one.group(3)).compareTo(new BigDecimal(other.group(3)));
        if (order == 0) {
            return kept.contains(EXCLUSIVE) || !demanded.contains(EXCLUSIVE);
        }
        return one.group(2).equals("min") ? order > 0 : order < 0;
    }

    /**
     * Whether both allow the same values. The commas of a pattern hide its order from {@link
     * #accepts}.
     */
    static boolean areEqual(Member one, Member other) {
        var text = one.get(Attribute.LIMITS);
        return text.equals(other.get(Attribute.LIMITS))
                || (!text.contains("pattern:") && accepts(one, other) && accepts(other, one));
    }
}
