package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.contract.Attribute;
import io.doudou.contract.Use;

import java.util.function.Consumer;

/** Compares what two versions of a type make of constants and members that they do not know. */
record ToleranceComparison(Match match, Consumer<Break> breaks) {

    void compare() {
        compareFallbacks(match.before.get(Attribute.FALLBACK), match.after.get(Attribute.FALLBACK));
        if (match.after.has(Attribute.CLOSED) && !match.before.has(Attribute.CLOSED)) {
            var change = "now refuses unknown members";
            var remedy = "Leave out @NoOtherMembers and -Adoudou.strict";
            breaks.accept(
                    MemberBreaks.only(
                            found(change, remedy, Direction.NEW_READERS), Use.Role.REQUEST));
        }
    }

    private void compareFallbacks(String before, String after) {
        if (!before.isEmpty() && !after.isEmpty() && !before.equals(after)) {
            var change = "reads unknown constants as %s instead of %s".formatted(after, before);
            breaks.accept(found(change, "Keep @IfUnknown on " + before, Direction.BOTH));
        }
    }

    private Break found(String change, String remedy, Direction direction) {
        return new Break(
                match.after.name(), change, remedy, direction, match.uses(), match.location(""));
    }
}
