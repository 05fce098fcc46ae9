package io.doudou.http.language;

import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The bundle keys of the built-in problems, which are recognized by their English text. So it does
 * not matter which release has generated a check, or which service has made it.
 */
final class ProblemKeys {

    private static final String UNITS = "(characters|elements|entries)";

    /** The more specific of two comes first. */
    private static final List<Template> TEMPLATES =
            List.of(
                    Template.of("is required", "problem.required", jakarta("NotNull")),
                    Template.of("must not be null", "problem.required", jakarta("NotNull")),
                    Template.of("must not be blank", jakarta("NotBlank")),
                    Template.of("must not be empty", jakarta("NotEmpty")),
                    Template.of("must be absent", jakarta("Null")),
                    Template.of("must be true", jakarta("AssertTrue")),
                    Template.of("must be false", jakarta("AssertFalse")),
                    Template.of("must be more than 0", jakarta("Positive")),
                    Template.of("must be at least 0", jakarta("PositiveOrZero")),
                    Template.of("must be less than 0", jakarta("Negative")),
                    Template.of("must be at most 0", jakarta("NegativeOrZero")),
                    Template.of("must be at least {value}", jakarta("Min")),
                    Template.of("must be at most {value}", jakarta("Max")),
                    Template.of("must be more than {value}", "problem.moreThan"),
                    Template.of("must be less than {value}", "problem.lessThan"),
                    Template.of("must be a multiple of {value}", "problem.multipleOf"),
                    Template.of(
                            "must have at most {integer} digits before and {fraction} after the"
                                    + " decimal point",
                            jakarta("Digits")),
                    Template.of("must have {min} to {max} " + UNITS, jakarta("Size")),
                    Template.of(
                            "must have at least {min} " + UNITS,
                            "problem.size.min",
                            jakarta("Size")),
                    Template.of(
                            "must have at most {max} " + UNITS,
                            "problem.size.max",
                            jakarta("Size")),
                    Template.of("must have {size} " + UNITS, "problem.size.exact", jakarta("Size")),
                    Template.of("must match {regexp}", jakarta("Pattern")),
                    Template.of("must be an email address", jakarta("Email")),
                    Template.of("must be a valid URL", "problem.url"),
                    Template.of("must be a URI", "problem.url"),
                    Template.of("must be in the past", jakarta("Past")),
                    Template.of("must be in the past or now", jakarta("PastOrPresent")),
                    Template.of("must be in the future", jakarta("Future")),
                    Template.of("must be in the future or now", jakarta("FutureOrPresent")),
                    Template.of("must not contain duplicates", "problem.duplicate"),
                    Template.of("must not be a duplicate in the list", "problem.duplicate"),
                    Template.of("must appear only once", "problem.duplicate"),
                    Template.of("must not appear twice in the object", "problem.duplicate"),
                    Template.of("is not known", "problem.unknown"),
                    Template.of("must be one of {values}", "problem.oneOf"),
                    Template.of("must be an? (\\d+-bit )?integer.*", "problem.integer"),
                    Template.of("must be a (finite|decimal) number.*", "problem.number"),
                    Template.of("must be true or false", "problem.boolean"),
                    Template.of("must be a string", "problem.string"),
                    Template.of("must be an? (\\w+ ){1,3}such as {example}", "problem.format"),
                    Template.of(
                            "must be (an object|an array|a list|a UUID|base64|one character)",
                            "problem.invalid"),
                    Template.of("is not valid.*", "problem.invalid"));

    private ProblemKeys() {}

    /** The bundle's text for a problem, with its values filled in. */
    static Optional<String> translate(String detail, Properties bundle) {
        return TEMPLATES.stream().flatMap(it -> it.translate(detail, bundle).stream()).findFirst();
    }

    private static String jakarta(String constraint) {
        return "jakarta.validation.constraints." + constraint + ".message";
    }

    private record Template(Pattern english, List<String> keys) {

        static Template of(String english, String... keys) {
            var groups =
                    english.replaceAll("\\{(regexp|values|example)}", "(?<$1>.+)")
                            .replaceAll("\\{([a-z]+)}", "(?<$1>-?[0-9.]+)");
            return new Template(Pattern.compile(groups), List.of(keys));
        }

        Optional<String> translate(String detail, Properties bundle) {
            var match = english.matcher(detail);
            if (!match.matches()) {
                return Optional.empty();
            }
            var values = new HashMap<String, String>();
            english.namedGroups().keySet().forEach(name -> values.put(name, match.group(name)));
            // Jakarta's text for @Size has both bounds.
            values.putIfAbsent("min", values.getOrDefault("size", "0"));
            values.putIfAbsent("max", values.getOrDefault("size", "" + Integer.MAX_VALUE));
            return keys.stream()
                    .map(bundle::getProperty)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .flatMap(text -> FaultTexts.filled(text, values));
        }
    }
}
