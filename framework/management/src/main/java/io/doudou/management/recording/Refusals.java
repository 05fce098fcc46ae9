package io.doudou.management.recording;

import io.doudou.fault.Fault;
import io.doudou.fault.Problem;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Describes why a request was invalid, without its values. A constructor or a validator may quote
 * those in a problem, so only the rules of the framework are recorded in words.
 */
final class Refusals {

    private static final int PROBLEMS_MAX = 5;

    /** A word of a path that looks like a declared name or an index, unlike most keys of maps. */
    private static final Pattern NAME =
            Pattern.compile("[A-Za-z_-]{0,32}[0-9]{0,2}(\\[[0-9]{1,5}])*");

    private static final String NUMBER = "-?[0-9.]+";
    private static final Pattern RULE =
            Pattern.compile(
                    "is (required|not known|cut off)|must appear only once|must not be"
                        + " (null|blank|empty|negative|positive)|must not contain duplicates|must"
                        + " be (JSON|true or false|true|false|positive|negative|in the"
                        + " (past|future)( or now)?)|must be an? (string|object|list|UUID|(finite"
                        + " |decimal )?number|e-?mail address|(32-bit |64-bit )?integer|date and"
                        + " time|date|time of day|time|duration)|must (be|have) (at least|at"
                        + " most|more than|less than|(from )?"
                            + NUMBER
                            + " to) "
                            + NUMBER
                            + "( (characters?|elements?|entry|entries|digits?))?");

    private Refusals() {}

    /** The invalid fields with their rules; empty if the fault names none. */
    static String problems(Fault fault) {
        var all = fault.problems();
        var shown =
                all.stream()
                        .limit(PROBLEMS_MAX)
                        .map(Refusals::sentence)
                        .collect(Collectors.joining("; "));
        return all.size() > PROBLEMS_MAX
                ? shown + "; and " + (all.size() - PROBLEMS_MAX) + " more"
                : shown;
    }

    private static String sentence(Problem problem) {
        var name =
                Arrays.stream(Texts.name(problem.name()).split("\\.", -1))
                        .map(word -> NAME.matcher(word).matches() ? word : "*")
                        .collect(Collectors.joining("."));
        var rule = RULE.matcher(Texts.name(problem.detail()));
        return (name + " " + (rule.lookingAt() ? rule.group() : "is not valid")).strip();
    }
}
