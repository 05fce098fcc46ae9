package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;

import io.doudou.generator.model.Constraint;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Writes constraints as Java conditions on a non-null value. */
final class LimitCode {

    /** The local part of an e-mail address as browsers validate it (HTML, 4.10.5.1.5). */
    private static final String EMAIL_NAME = "[a-zA-Z0-9.!#$%&'*+/=?^_`{|}~-]+@";

    private static final String EMAIL_HOST =
            "(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?(?:\\.(?=.)|$))+";

    private static final BigDecimal LONG_MIN = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal LONG_MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    private final Constants constants;

    /** Limits of one generated class, which keeps patterns and large numbers as its constants. */
    LimitCode(Constants constants) {
        this.constants = constants;
    }

    CheckCode check(Constraint constraint, Type type, CodeBlock value) {
        var message = CodeBlock.of("$S", constraint.message());
        return constraint.limit() instanceof Limit.CustomLimit custom
                ? new CheckCode(
                        true,
                        value,
                        CodeBlock.of(
                                "$L.problems($L, $L)", rule(custom), test(custom, type), message))
                : new CheckCode(false, condition(constraint.limit(), type, value), message);
    }

    /** The condition under which {@code value} keeps within the limit. */
    CodeBlock condition(Limit limit, Type type, CodeBlock given) {
        var value = WrapperCode.unwrapped(type, given);
        return switch (limit) {
            case Limit.AtLeast least ->
                    compare(value, type, least.inclusive() ? ">=" : ">", least.bound());
            case Limit.AtMost most ->
                    compare(value, type, most.inclusive() ? "<=" : "<", most.bound());
            case Limit.Length length -> length(length, type, value);
            case Limit.NotBlank _ -> CodeBlock.of("!$L.isBlank()", value);
            case Limit.Matches matches ->
                    CodeBlock.of("$L.matcher($L).matches()", pattern(matches), value);
            case Limit.Email _ -> CodeBlock.of("$L.matcher($L).matches()", email(), value);
            case Limit.Digits digits -> digits(digits, type, value);
            case Limit.MultipleOf of -> multiple(of.number(), type, value);
            case Limit.Distinct _ ->
                    CodeBlock.of("new $T<>($L).size() == $L.size()", HashSet.class, value, value);
            case Limit.PastOrFuture moment -> moment(moment, type, value);
            case Limit.NotNullLimit _ -> CodeBlock.of("$L != null", given);
            case Limit.CustomLimit custom ->
                    CodeBlock.of("$L.holds($L, $L)", rule(custom), given, test(custom, type));
            case Limit.IfNull(var custom) ->
                    CodeBlock.of("$L.holdsIfNull($L, $L)", rule(custom), given, test(custom, type));
            case Limit.Composed composed -> composed(composed, type, given);
            case Limit.Absent _ -> CodeBlock.of("$T.isNull($L)", Objects.class, value);
            case Limit.Url url ->
                    CodeBlock.of(
                            "$T.isUrl($L, $S, $S, $L)",
                            ModuleClasses.VALIDATORS,
                            value,
                            url.protocol(),
                            url.host(),
                            url.port());
            case Limit.Exactly exactly -> CodeBlock.of(exactly.value() ? "$L" : "!$L", value);
        };
    }

    private CodeBlock composed(Limit.Composed composed, Type type, CodeBlock value) {
        var conditions =
                composed.limits().stream().map(each -> condition(each, type, value)).toList();
        return switch (composed.kind()) {
            case ALL ->
                    conditions.isEmpty()
                            ? CodeBlock.of("$T.nonNull($L)", Objects.class, value)
                            : CodeBlock.join(conditions, " && ");
            case ANY -> either(conditions);
            case NONE -> CodeBlock.of("!$L", either(conditions));
        };
    }

    private static CodeBlock either(List<CodeBlock> conditions) {
        return conditions.stream()
                .map(each -> each.toString().contains(" && ") ? CodeBlock.of("($L)", each) : each)
                .collect(CodeBlock.joining(" || ", "(", ")"));
    }

    private CodeBlock compare(CodeBlock value, Type type, String operator, BigDecimal bound) {
        return switch (kind(type)) {
            case FLOAT -> CodeBlock.of("$L $L $L", value, operator, nearestFloat(bound));
            case DOUBLE -> CodeBlock.of("$L $L $L", value, operator, bound.doubleValue());
            case STRING ->
                    CodeBlock.of(
                            "$T.isNumber($L) && $L",
                            ModuleClasses.VALIDATORS,
                            value,
                            compareLarge(
                                    asDecimal(ScalarKind.STRING, value),
                                    ScalarKind.DECIMAL,
                                    operator,
                                    bound));
            case DECIMAL, BIG_INTEGER -> compareLarge(value, kind(type), operator, bound);
            default -> compareInteger(value, operator, bound);
        };
    }

    /** The bound is rounded as the value was: 0.1f is greater than the double 0.1. */
    private static double nearestFloat(BigDecimal bound) {
        return Float.isFinite(bound.floatValue()) ? bound.floatValue() : bound.doubleValue();
    }

    /** Fractions are rounded to the nearest whole number that the condition lets pass. */
    private CodeBlock compareInteger(CodeBlock value, String operator, BigDecimal bound) {
        boolean isInteger = isInteger(bound);
        boolean atLeast = operator.startsWith(">");
        var rounded = bound.setScale(0, atLeast ? RoundingMode.CEILING : RoundingMode.FLOOR);
        var sign = isInteger ? operator : atLeast ? ">=" : "<=";
        if (rounded.compareTo(LONG_MIN) < 0 || rounded.compareTo(LONG_MAX) > 0) {
            return CodeBlock.of(
                    "$T.valueOf($L).compareTo($L) $L 0",
                    BigDecimal.class,
                    value,
                    decimal(bound),
                    operator);
        }
        return CodeBlock.of("$L $L $L", value, sign, literal(rounded.longValueExact()));
    }

    private CodeBlock compareLarge(
            CodeBlock value, ScalarKind kind, String operator, BigDecimal bound) {
        if (bound.signum() == 0) {
            return CodeBlock.of("$L.signum() $L 0", value, operator);
        }
        if (kind == ScalarKind.BIG_INTEGER && isInteger(bound)) {
            return CodeBlock.of("$L.compareTo($L) $L 0", value, bigInteger(bound), operator);
        }
        var decimal = asDecimal(kind, value);
        return CodeBlock.of("$L.compareTo($L) $L 0", decimal, decimal(bound), operator);
    }

    private static boolean isInteger(BigDecimal number) {
        return number.stripTrailingZeros().scale() <= 0;
    }

    private static String literal(long number) {
        return (int) number == number ? Long.toString(number) : number + "L";
    }

    private CodeBlock decimal(BigDecimal number) {
        return large(BigDecimal.class, number.toPlainString());
    }

    private CodeBlock bigInteger(BigDecimal number) {
        return large(BigInteger.class, number.toBigIntegerExact().toString());
    }

    private CodeBlock large(Class<?> type, String number) {
        return constants.of("BOUND", ClassName.get(type), CodeBlock.of("new $T($S)", type, number));
    }

    private static CodeBlock length(Limit.Length length, Type type, CodeBlock value) {
        var size = size(type, value);
        var least = CodeBlock.of("$L >= $L", size, length.min());
        var most = CodeBlock.of("$L <= $L", size, length.max());
        if (length.max() == Integer.MAX_VALUE) {
            return length.min() == 1 && !(type instanceof Type.ArrayOf)
                    ? CodeBlock.of("!$L.isEmpty()", value)
                    : least;
        }
        return length.min() == 0 ? most : CodeBlock.of("$L && $L", least, most);
    }

    /** Strings are measured in code points, as in JSON Schema (2020-12, validation 6.3.1). */
    private static CodeBlock size(Type type, CodeBlock value) {
        return switch (type) {
            case Type.Scalar _ -> CodeBlock.of("$1L.codePointCount(0, $1L.length())", value);
            case Type.ArrayOf _ -> CodeBlock.of("$L.length", value);
            default -> CodeBlock.of("$L.size()", value);
        };
    }

    /** The validator's test as a function of the type, which may stand for the validated one. */
    private CodeBlock test(Limit.CustomLimit custom, Type type) {
        if (!(type instanceof Type.Scalar scalar)
                || scalar.wrappers().size() == custom.wrappers()) {
            return CodeBlock.of("$L::isValid", validator(custom));
        }
        return CodeBlock.of(
                "($T value_, $T context_) -> $L.isValid(value_ == null ? null : $L, context_)",
                JavaTypes.scalar(scalar),
                ModuleClasses.VALIDATOR_CONTEXT,
                validator(custom),
                WrapperCode.unwrapped(type, CodeBlock.of("value_"), custom.wrappers()));
    }

    /** One validator instance for each distinct annotation. */
    private CodeBlock validator(Limit.CustomLimit custom) {
        var type = JavaTypes.className(custom.validator());
        var initializer =
                CodeBlock.of(
                        "$T.initialized(new $T(), each -> each.initialize($L))",
                        ModuleClasses.VALIDATORS,
                        type,
                        annotation(custom));
        return constants.of(CodecNames.upper(type.simpleName()), type, initializer);
    }

    private CodeBlock rule(Limit.CustomLimit custom) {
        var type =
                ParameterizedTypeName.get(
                        ModuleClasses.CUSTOM_CONSTRAINT, ModuleClasses.VALIDATOR_CONTEXT);
        var initializer =
                CodeBlock.of(
                        "new $T<>($T.class, $L)",
                        ModuleClasses.CUSTOM_CONSTRAINT,
                        ModuleClasses.VALIDATOR_CONTEXT,
                        annotation(custom));
        return constants.of("CONSTRAINT", type, initializer);
    }

    private CodeBlock annotation(Limit.CustomLimit custom) {
        var type = JavaTypes.className(custom.annotation());
        var members =
                custom.members().entrySet().stream()
                        .map(each ->
                                CodeBlock.of(
                                        "$T.entry($S, $L)",
                                        Map.class,
                                        each.getKey(),
                                        each.getValue()))
                        .collect(CodeBlock.joining(", "));
        var initializer =
                CodeBlock.of(
                        "$T.annotation($T.class, $T.ofEntries($L))",
                        ModuleClasses.VALIDATORS,
                        type,
                        Map.class,
                        members);
        return constants.of("ANNOTATION", type, initializer);
    }

    private CodeBlock email() {
        var compile = CodeBlock.of("$T.compile($S + $S)", Pattern.class, EMAIL_NAME, EMAIL_HOST);
        return constants.of("EMAIL", ClassName.get(Pattern.class), compile);
    }

    private CodeBlock pattern(Limit.Matches matches) {
        var compile = CodeBlock.builder().add("$T.compile($S", Pattern.class, matches.regexp());
        var separator = ", ";
        for (var flag : matches.flags().stream().sorted().toList()) {
            compile.add("$L$T.$L", separator, Pattern.class, flag);
            separator = " | ";
        }
        return constants.of("PATTERN", ClassName.get(Pattern.class), compile.add(")").build());
    }

    /** Trailing zeros of the fraction count only in a string. */
    private CodeBlock digits(Limit.Digits digits, Type type, CodeBlock value) {
        var kind = kind(type);
        if (kind == ScalarKind.STRING) {
            return CodeBlock.of(
                    "$T.hasDigits($L, $L, $L)",
                    ModuleClasses.VALIDATORS,
                    value,
                    digits.integer(),
                    digits.fraction());
        }
        if (kind == ScalarKind.BIG_INTEGER || isInteger(kind)) {
            var bound = BigDecimal.TEN.pow(digits.integer());
            return CodeBlock.of(
                    "$L && $L",
                    compare(value, type, ">", bound.negate()),
                    compare(value, type, "<", bound));
        }
        // The precision of zero is 1, although it needs no digit.
        var integerDigits =
                digits.integer() == 0
                        ? "($1L.signum() == 0 || $1L.precision() - $1L.scale() <= $2L)"
                        : "$1L.precision() - $1L.scale() <= $2L";
        return CodeBlock.of(
                integerDigits + " && $1L.stripTrailingZeros().scale() <= $3L",
                asDecimal(kind, value),
                digits.integer(),
                digits.fraction());
    }

    private CodeBlock multiple(BigDecimal number, Type type, CodeBlock value) {
        var kind = kind(type);
        if (isInteger(kind) && isInteger(number) && number.compareTo(LONG_MAX) <= 0) {
            return CodeBlock.of("$L % $L == 0", value, literal(number.longValueExact()));
        }
        var decimal = asDecimal(kind, value);
        return CodeBlock.of("$L.remainder($L).signum() == 0", decimal, decimal(number));
    }

    private static CodeBlock asDecimal(ScalarKind kind, CodeBlock value) {
        return switch (kind) {
            case DECIMAL -> value;
            case BIG_INTEGER, STRING -> CodeBlock.of("new $T($L)", BigDecimal.class, value);
            // Widening would turn 0.1f into 0.10000000149.
            case FLOAT ->
                    CodeBlock.of("new $T($T.toString($L))", BigDecimal.class, Float.class, value);
            default -> CodeBlock.of("$T.valueOf($L)", BigDecimal.class, value);
        };
    }

    private static boolean isInteger(ScalarKind kind) {
        return switch (kind) {
            case BYTE, SHORT, INT, LONG, CLAMPED_LONG -> true;
            default -> false;
        };
    }

    private static CodeBlock moment(Limit.PastOrFuture moment, Type type, CodeBlock value) {
        var javaType = ClassName.bestGuess(kind(type).javaName());
        var now = CodeBlock.of("$T.now($T.current())", javaType, ModuleClasses.WALL_CLOCK);
        return moment.orPresent()
                ? CodeBlock.of("!$L.$L($L)", value, moment.past() ? "isAfter" : "isBefore", now)
                : CodeBlock.of("$L.$L($L)", value, moment.past() ? "isBefore" : "isAfter", now);
    }

    private static ScalarKind kind(Type type) {
        if (type instanceof Type.Scalar scalar) {
            return scalar.kind();
        }
        throw new IllegalArgumentException("no scalar: " + type);
    }
}
