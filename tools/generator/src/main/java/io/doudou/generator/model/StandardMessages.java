package io.doudou.generator.model;

/**
 * The default validation messages, which follow the name of a value: "must be at most 100". The
 * module {@code data} reads the bounds of a column from them.
 */
public final class StandardMessages {

    private StandardMessages() {}

    public static String of(Limit limit, Type type) {
        return switch (limit) {
            case Limit.AtLeast least ->
                    (least.inclusive() ? "must be at least " : "must be more than ")
                            + least.bound().toPlainString();
            case Limit.AtMost most ->
                    (most.inclusive() ? "must be at most " : "must be less than ")
                            + most.bound().toPlainString();
            case Limit.Length length -> length(length, type);
            case Limit.NotBlank _ -> "must not be blank";
            case Limit.Matches matches -> "must match " + matches.regexp();
            case Limit.Email _ -> "must be an email address";
            case Limit.Digits digits ->
                    "must have at most %s digits before and %s after the decimal point"
                            .formatted(digits.integer(), digits.fraction());
            case Limit.MultipleOf of -> "must be a multiple of " + of.number().toPlainString();
            case Limit.Distinct _ -> "must not contain duplicates";
            case Limit.PastOrFuture moment ->
                    "must be in the "
                            + (moment.past() ? "past" : "future")
                            + (moment.orPresent() ? " or now" : "");
            case Limit.NotNullLimit _ -> "must not be null";
            case Limit.IfNull _ -> "is required";
            case Limit.Absent _ -> "must be absent";
            case Limit.Url _ -> "must be a valid URL";
            case Limit.CustomLimit _, Limit.Composed _ -> "is not valid";
            case Limit.Exactly exactly -> "must be " + exactly.value();
        };
    }

    private static String length(Limit.Length length, Type type) {
        var units = units(type);
        if (length.max() == Integer.MAX_VALUE) {
            return length.min() == 1
                    ? "must not be empty"
                    : "must have at least " + length.min() + " " + units;
        }
        if (length.min() == 0) {
            return "must have at most " + length.max() + " " + units;
        }
        return length.min() == length.max()
                ? "must have " + length.min() + " " + units
                : "must have " + length.min() + " to " + length.max() + " " + units;
    }

    private static String units(Type type) {
        if (type.is(ScalarKind.STRING)) {
            return "characters";
        }
        return type instanceof Type.MapOf ? "entries" : "elements";
    }
}
