package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.comparison.Break.Effect;
import io.doudou.contract.Attribute;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compares who may call a method, until when, and how often a call may run. */
record RuleComparison(Match match, Consumer<Break> breaks) {

    private static final String ROLES = "roles:";

    /**
     * Each admits all callers of those after it. A method without a rule is open in a program
     * without a login.
     */
    private static final List<String> ACCESS = List.of("anyone", "", "logged-in", ROLES, "nobody");

    void compare() {
        compareAccess(match.before.get(Attribute.ACCESS), match.after.get(Attribute.ACCESS));
        comparePublic();
        compareRepeats();
        compareSunsets(match.before.get(Attribute.SUNSET), match.after.get(Attribute.SUNSET));
    }

    private void compareAccess(String before, String after) {
        var change = "changed from %s to %s".formatted(inWords(before), inWords(after));
        if (!admitsAll(before, after)) {
            report(".access", change + ", which admits more callers", "", Effect.WEAKER_RULE);
        }
        if (!admitsAll(after, before)) {
            report(".access", change, "Give the callers that right first", Effect.STRICTER_RULE);
        }
    }

    private static String inWords(String access) {
        return access.isEmpty() ? "no rule" : access;
    }

    private static boolean admitsAll(String rule, String other) {
        if (rule.startsWith(ROLES) && other.startsWith(ROLES)) {
            var admitted = roles(rule);
            return roles(other).stream()
                    .allMatch(held -> admitted.stream().anyMatch(held::containsAll));
        }
        return rank(rule) <= rank(other);
    }

    /** The alternatives, each with the roles that it needs together. */
    private static List<List<String>> roles(String rule) {
        return Stream.of(rule.substring(ROLES.length()).split(",", -1))
                .map(each -> List.of(each.split(" && ", -1)))
                .toList();
    }

    private static int rank(String rule) {
        return ACCESS.indexOf(rule.startsWith(ROLES) ? ROLES : rule);
    }

    private void comparePublic() {
        if (has(Attribute.PUBLIC) && !had(Attribute.PUBLIC)) {
            report(".public", "is new, so the gateway opens the method", "", Effect.WEAKER_RULE);
        } else if (had(Attribute.PUBLIC) && !has(Attribute.PUBLIC)) {
            var change = "was removed, so the gateway refuses the method";
            breaks.accept(
                    found(".public", change, "Keep @Public", Direction.BOTH).with(Effect.HIDDEN));
        }
    }

    /** Clients repeat a call that is idempotent, or that takes effect once. */
    private void compareRepeats() {
        boolean wasRepeated = had(Attribute.ONCE) || had(Attribute.IDEMPOTENT);
        boolean isRepeated = has(Attribute.ONCE) || has(Attribute.IDEMPOTENT);
        var twice = "was removed, so a call that a client repeats takes effect twice";
        if (had(Attribute.ONCE) && !has(Attribute.ONCE)) {
            report(".once", twice, "Keep @Once", Effect.REPEATED);
        } else if (wasRepeated && !isRepeated) {
            report(".idempotent", twice, "Keep @Idempotent", Effect.REPEATED);
        } else if (has(Attribute.ONCE) && !had(Attribute.ONCE)) {
            breaks.accept(found(".once", "is new", "", Direction.OLD_READERS));
        } else if (isRepeated && !wasRepeated) {
            breaks.accept(found(".idempotent", "is new", "", Direction.OLD_READERS));
        }
    }

    /** Dates in this form sort like text. */
    private void compareSunsets(String before, String after) {
        if (!after.isEmpty() && after.compareTo(before) < 0) {
            var change = "moved from %s to the earlier %s".formatted(before, after);
            report(".sunset", change, "Keep the day that callers were told", Effect.HASTENED);
        }
    }

    private boolean had(Attribute flag) {
        return match.before.has(flag);
    }

    private boolean has(Attribute flag) {
        return match.after.has(flag);
    }

    private void report(String rule, String change, String remedy, Effect effect) {
        breaks.accept(found(rule, change, remedy, Direction.NEW_READERS).with(effect));
    }

    private Break found(String rule, String change, String remedy, Direction direction) {
        var name = match.oldSection.nameOf(match.before) + rule;
        return new Break(name, change, remedy, direction, match.uses(), match.location(""));
    }
}
