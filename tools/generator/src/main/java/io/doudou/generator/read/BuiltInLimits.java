package io.doudou.generator.read;

import io.doudou.generator.model.Limit;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.VariableElement;

/** The constraints that generated code checks by itself, and the types that they fit. */
final class BuiltInLimits {

    private static final Set<ScalarKind> TEMPORAL_KINDS =
            Set.of(
                    ScalarKind.INSTANT,
                    ScalarKind.LOCAL_DATE,
                    ScalarKind.YEAR_MONTH,
                    ScalarKind.LOCAL_TIME,
                    ScalarKind.LOCAL_DATE_TIME,
                    ScalarKind.OFFSET_DATE_TIME,
                    ScalarKind.ZONED_DATE_TIME);

    private BuiltInLimits() {}

    /** Whether the constraint is one of Jakarta Validation, Hibernate Validator or Doudou. */
    static boolean isBuiltIn(ConstraintUse use) {
        return Stream.of(ConstraintUse.STANDARD, ConstraintUse.HIBERNATE, "io.doudou.service.")
                .anyMatch(use.name()::startsWith);
    }

    /** The limits of a built-in constraint; empty if it is not supported. */
    static List<Limit> of(ConstraintUse use, ReleaseNumber defaults) {
        if (use.simpleName().equals("Range")) {
            return List.of(
                    new Limit.AtLeast(number(use, "min"), true),
                    new Limit.AtMost(number(use, "max"), true));
        }
        var limits = new ArrayList<Limit>(known(use, use.simpleName(), defaults).stream().toList());
        if (Set.of("Email", "URL").contains(use.simpleName()) && !use.text("regexp").equals(".*")) {
            limits.add(matches(use));
        }
        return List.copyOf(limits);
    }

    private static Optional<Limit> known(
            ConstraintUse annotation, String name, ReleaseNumber defaults) {
        var limit =
                switch (name) {
                    case "Min" -> new Limit.AtLeast(number(annotation), true);
                    case "Max" -> new Limit.AtMost(number(annotation), true);
                    case "DecimalMin" ->
                            new Limit.AtLeast(number(annotation), inclusive(annotation));
                    case "DecimalMax" ->
                            new Limit.AtMost(number(annotation), inclusive(annotation));
                    case "Positive" -> new Limit.AtLeast(BigDecimal.ZERO, false);
                    case "PositiveOrZero" -> new Limit.AtLeast(BigDecimal.ZERO, true);
                    case "Negative" -> new Limit.AtMost(BigDecimal.ZERO, false);
                    case "NegativeOrZero" -> new Limit.AtMost(BigDecimal.ZERO, true);
                    case "Size", "Length" ->
                            new Limit.Length(
                                    integer(annotation, "min"), integer(annotation, "max"));
                    case "NotEmpty" -> new Limit.Length(1, Integer.MAX_VALUE);
                    case "NotBlank" ->
                            new Limit.NotBlank(StricterRule.BLANK_PATTERN.binds(defaults));
                    case "Pattern" -> matches(annotation);
                    case "Email" -> new Limit.Email();
                    case "Digits" ->
                            new Limit.Digits(
                                    integer(annotation, "integer"),
                                    integer(annotation, "fraction"));
                    case "MultipleOf" -> new Limit.MultipleOf(positive(annotation));
                    case "Null" -> new Limit.Absent();
                    case "URL" ->
                            new Limit.Url(
                                    annotation.text("protocol"),
                                    annotation.text("host"),
                                    integer(annotation, "port"));
                    case "Distinct", "UniqueElements" -> new Limit.Distinct();
                    case "Past" -> new Limit.PastOrFuture(true, false);
                    case "PastOrPresent" -> new Limit.PastOrFuture(true, true);
                    case "Future" -> new Limit.PastOrFuture(false, false);
                    case "FutureOrPresent" -> new Limit.PastOrFuture(false, true);
                    case "AssertTrue" -> new Limit.Exactly(true);
                    case "AssertFalse" -> new Limit.Exactly(false);
                    default -> null;
                };
        return Optional.ofNullable(limit);
    }

    private static BigDecimal number(ConstraintUse annotation) {
        return number(annotation, "value");
    }

    private static BigDecimal number(ConstraintUse annotation, String member) {
        return new BigDecimal(annotation.value(member).toString());
    }

    private static BigDecimal positive(ConstraintUse annotation) {
        var number = number(annotation);
        if (number.signum() <= 0) {
            throw new NumberFormatException("not positive");
        }
        return number;
    }

    private static int integer(ConstraintUse annotation, String member) {
        return (Integer) annotation.value(member);
    }

    private static boolean inclusive(ConstraintUse annotation) {
        return (Boolean) annotation.value("inclusive");
    }

    private static Limit.Matches matches(ConstraintUse annotation) {
        var regexp = (String) annotation.value("regexp");
        Pattern.compile(regexp);
        var flags = (List<?>) annotation.value("flags");
        return new Limit.Matches(
                regexp,
                flags.stream()
                        .map(flag -> ((VariableElement) ((AnnotationValue) flag).getValue()))
                        .map(constant -> constant.getSimpleName().toString())
                        .collect(Collectors.toSet()));
    }

    static boolean fits(Limit limit, Type type) {
        return switch (limit) {
            case Limit.AtLeast _, Limit.AtMost _, Limit.Digits _ ->
                    isNumber(type) || type.is(ScalarKind.STRING);
            case Limit.MultipleOf _ -> isNumber(type);
            case Limit.Distinct _ -> type instanceof Type.ListOf;
            case Limit.Length _ -> hasLength(type);
            case Limit.NotBlank _, Limit.Matches _, Limit.Url _, Limit.Email _ ->
                    type.is(ScalarKind.STRING);
            case Limit.PastOrFuture _ ->
                    type instanceof Type.Scalar scalar && TEMPORAL_KINDS.contains(scalar.kind());
            case Limit.Exactly _ -> type.is(ScalarKind.BOOLEAN);
            case Limit.NotNullLimit _,
                    Limit.IfNull _,
                    Limit.Composed _,
                    Limit.Absent _,
                    Limit.CustomLimit _ ->
                    true;
        };
    }

    private static boolean isNumber(Type type) {
        return type instanceof Type.Scalar scalar && scalar.kind().isNumber();
    }

    private static boolean hasLength(Type type) {
        return type.is(ScalarKind.STRING)
                || type instanceof Type.Sequence
                || type instanceof Type.MapOf;
    }

    static String supportedTypes(Limit limit) {
        return switch (limit) {
            case Limit.AtLeast _, Limit.AtMost _, Limit.Digits _, Limit.MultipleOf _ -> "numbers";
            case Limit.Distinct _ -> "lists";
            case Limit.Length _ -> "strings, lists, sets, arrays and maps";
            case Limit.NotBlank _, Limit.Matches _, Limit.Url _, Limit.Email _ -> "texts";
            case Limit.PastOrFuture _ -> "dates and times";
            case Limit.Exactly _ -> "booleans";
            case Limit.NotNullLimit _,
                    Limit.IfNull _,
                    Limit.Composed _,
                    Limit.Absent _,
                    Limit.CustomLimit _ ->
                    "everything";
        };
    }
}
