package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

/**
 * The call that checks one constraint, on a {@code JsonReader} or an {@code Input}: {@code
 * check(condition, message)}, or {@code validate(value, validator)} if a validator says what is
 * wrong.
 */
record CheckCode(boolean isValidator, CodeBlock subject, CodeBlock rule) {

    /** The same check, which passes if {@code exempt} holds. */
    CheckCode unless(CodeBlock exempt) {
        var format =
                isValidator
                        ? "$L ? null : $L"
                        : subject.toString().contains(" && ") ? "$L || ($L)" : "$L || $L";
        return exempt.isEmpty()
                ? this
                : new CheckCode(isValidator, CodeBlock.of(format, exempt, subject), rule);
    }

    /** The same check, which passes null; {@code validate} does that by itself. */
    CheckCode unlessNull(CodeBlock value) {
        return isValidator ? this : unless(CodeBlock.of("$L == null", value));
    }

    CodeBlock inJson() {
        return CodeBlock.of("in.$L($L, $L)", method(), subject, rule);
    }

    CodeBlock ofParameter(String name) {
        return CodeBlock.of("input.$L($S, $L, $L)", method(), name, subject, rule);
    }

    /** Checks the elements of a list, if this check is of a value that is called {@code each}. */
    CodeBlock ofEach(String name, CodeBlock list) {
        return isValidator
                ? CodeBlock.of("input.validateEach($S, $L, $L)", name, list, rule)
                : CodeBlock.of(
                        "input.checkEach($S, $L, each -> $L, $L)", name, list, subject, rule);
    }

    private String method() {
        return isValidator ? "validate" : "check";
    }
}
