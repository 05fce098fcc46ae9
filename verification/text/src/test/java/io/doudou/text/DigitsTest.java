package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.regex.Pattern;

/** Checks that numbers in SQL, headers and file names do not depend on the JVM's locale. */
class DigitsTest {

    private static final Pattern SHIPPED =
            Pattern.compile("(framework|plugins|protocols|tools)/.*/src/main/java/.*\\.java");

    /** Not the placeholders of templates, of {@code strftime} and of Lua's patterns. */
    private static final Pattern LOCAL_DIGITS = Pattern.compile("%(\\d\\$)?d(?![a-zA-Z+])");

    @Test
    void noFormatWritesTheDigitsOfTheLocale() {
        var shipped =
                SourceTree.java().stream()
                        .filter(file -> SHIPPED.matcher(SourceTree.relative(file)).matches());

        assertThat(shipped)
                .isNotEmpty()
                .filteredOn(file -> LOCAL_DIGITS.matcher(SourceTree.read(file)).find())
                .as("%d writes other digits under an Arabic or Persian locale; use %s")
                .isEmpty();
    }
}
