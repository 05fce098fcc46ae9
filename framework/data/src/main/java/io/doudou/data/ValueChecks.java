package io.doudou.data;

import java.math.BigDecimal;
import java.time.MonthDay;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.regex.Pattern;

/** Rejects values that a database would silently alter, or reject without naming the column. */
final class ValueChecks {

    private static final int FOUR_DIGITS_MAX = 9999;
    private static final int POSTGRES_YEAR_MIN = -4712;
    private static final int POSTGRES_YEAR_MAX = 294_276;

    /** As JSON writes the character. */
    private static final String NUL = "\\u0000";

    private static final Pattern JSON_NUMBER =
            Pattern.compile("-?\\d++(?:\\.\\d++)?(?:[eE][+-]?\\d{1,9})?");

    /** More than any double needs; parsing a longer decimal would take quadratic time. */
    private static final int JSON_NUMBER_CHARS_MAX = 1100;

    private ValueChecks() {}

    /**
     * PostgreSQL cannot store U+0000, and drivers replace an unpaired surrogate with a question
     * mark.
     */
    static String text(String text, Dialect dialect) {
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == 0 && dialect == Dialect.POSTGRES) {
                throw new UnfitValue("cannot hold the character U+0000 in PostgreSQL");
            }
            if (Character.isSurrogate(character)) {
                if (!Character.isHighSurrogate(character)
                        || i + 1 == text.length()
                        || !Character.isLowSurrogate(text.charAt(i + 1))) {
                    throw new UnfitValue("cannot hold half of a surrogate pair");
                }
                i++;
            }
        }
        return text;
    }

    /** Checks the numbers of a JSON document, and U+0000, which is written as an escape there. */
    static String json(String json, Dialect dialect) {
        if (dialect == Dialect.POSTGRES) {
            for (int at = json.indexOf(NUL); at >= 0; at = json.indexOf(NUL, at + 1)) {
                int first = at;
                while (first > 0 && json.charAt(first - 1) == '\\') {
                    first--;
                }
                // After an odd number of backslashes, this backslash is itself escaped.
                if ((at - first) % 2 == 0) {
                    throw new UnfitValue("cannot hold the character U+0000 in PostgreSQL");
                }
            }
        }
        if (dialect == Dialect.MYSQL) {
            jsonNumbers(json);
        }
        return json;
    }

    /** MySQL stores each number of a document as a 64-bit integer or as a double. */
    private static void jsonNumbers(String json) {
        var number = JSON_NUMBER.matcher(json);
        boolean isInString = false;
        for (int at = 0; at < json.length(); at++) {
            char character = json.charAt(at);
            if (character == '\\') {
                at++;
            } else if (character == '"') {
                isInString = !isInString;
            } else if (!isInString && number.region(at, json.length()).lookingAt()) {
                if (!isKeptByMySql(number.group())) {
                    throw new UnfitValue(
                            "cannot hold the number %s in JSON, because MySQL would round it to a"
                                            .formatted(number.group())
                                    + " double: store it as a string, or in a column of its own");
                }
                at = number.end() - 1;
            }
        }
    }

    private static boolean isKeptByMySql(String text) {
        double rounded = Double.parseDouble(text);
        if (!Double.isFinite(rounded) || text.length() > JSON_NUMBER_CHARS_MAX) {
            return false;
        }
        var number = new BigDecimal(text);
        boolean isInteger = text.chars().allMatch(each -> each == '-' || Character.isDigit(each));
        return (isInteger && number.toBigInteger().bitLength() <= (number.signum() < 0 ? 63 : 64))
                || BigDecimal.valueOf(rounded).compareTo(number) == 0;
    }

    /** SQLite stores NaN as NULL. */
    static void number(double number, Dialect dialect) {
        boolean fits =
                switch (dialect) {
                    case H2, POSTGRES -> true;
                    case MARIADB, MYSQL -> Double.isFinite(number);
                    case SQLITE -> !Double.isNaN(number);
                };
        if (!fits) {
            throw new UnfitValue("cannot hold " + number + " in " + dialect.product());
        }
    }

    /**
     * Checks the year, and February 29 before the year 1: MySQL does not have that day, and
     * PostgreSQL's driver cannot read it.
     */
    static void date(Temporal date, Dialect dialect) {
        int year = date.get(ChronoField.YEAR);
        year(year, dialect);
        if (year < 1 && !dialect.isEmbedded() && MonthDay.from(date).equals(MonthDay.of(2, 29))) {
            throw new UnfitValue(
                    "cannot hold February 29 of the year %s in %s"
                            .formatted(year, dialect.product()));
        }
    }

    /**
     * PostgreSQL's driver sends earlier years as -infinity. SQLite compares texts, which sort
     * correctly only with four digits.
     */
    private static void year(int year, Dialect dialect) {
        if (dialect == Dialect.H2) {
            return;
        }
        int min = dialect == Dialect.POSTGRES ? POSTGRES_YEAR_MIN : 0;
        int max = dialect == Dialect.POSTGRES ? POSTGRES_YEAR_MAX : FOUR_DIGITS_MAX;
        if (year < min || year > max) {
            throw new UnfitValue(
                    "holds years from %s to %s in %s, but got %s"
                            .formatted(min, max, dialect.product(), year));
        }
    }
}
