package io.doudou.codec;

import com.fasterxml.jackson.core.JsonToken;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the further forms that Jackson has for times and enums, in the requests and events of a
 * tolerant service. Responses are exempt: a number of a third party may have any unit.
 */
final class JacksonForms {

    private static final Pattern BARE_OFFSET = Pattern.compile("([+-][0-9]{2})([0-9]{2})(?=$|\\[)");
    private static final int NANO_DIGITS = 9;

    /** Year, month, day, hour, minute, second and nanosecond. */
    private static final int PARTS_MAX = 7;

    private JacksonForms() {}

    static boolean applyTo(JsonCursor cursor, Scalar<?> scalar) {
        return cursor.isTolerant()
                && cursor.origin() == Origin.REQUEST
                && switch (scalar.plain()) {
                    case INSTANT,
                            OFFSET_DATE_TIME,
                            ZONED_DATE_TIME,
                            LOCAL_DATE,
                            LOCAL_TIME,
                            LOCAL_DATE_TIME,
                            YEAR_MONTH,
                            DURATION ->
                            true;
                    default -> scalar.isClosedEnum();
                };
    }

    static <T> T read(JsonCursor cursor, Scalar<T> scalar) {
        var tokens = cursor.tokens();
        try {
            var type = scalar.plain();
            return scalar.parse(
                    switch (tokens.current()) {
                        case VALUE_STRING -> ofString(scalar, tokens.text());
                        case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                                ofNumber(scalar, Scalar.DECIMAL.parse(tokens.text()));
                        case START_ARRAY -> type.format(ofParts(type, parts(tokens)));
                        default -> throw new IllegalArgumentException("no scalar");
                    });
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException refused) {
            return cursor.mismatch(scalar.rule(), JsonCursor.<T>placeholder());
        }
    }

    private static String ofString(Scalar<?> scalar, String sent) {
        var text = sent.strip();
        return switch (scalar.plain()) {
            case LOCAL_DATE ->
                    text.contains("T")
                            ? LocalDateTime.parse(withoutZ(text)).toLocalDate().toString()
                            : text;
            case LOCAL_TIME ->
                    text.contains("T") ? LocalDateTime.parse(text).toLocalTime().toString() : text;
            case LOCAL_DATE_TIME -> withoutZ(text);
            case INSTANT, OFFSET_DATE_TIME, ZONED_DATE_TIME ->
                    text.contains(":")
                            ? BARE_OFFSET.matcher(text).replaceFirst("$1:$2")
                            : ofNumber(scalar, Scalar.DECIMAL.parse(text));
            default -> text.equals(sent) || scalar.constants().contains(sent) ? sent : text;
        };
    }

    private static String withoutZ(String time) {
        return time.endsWith("Z") ? time.substring(0, time.length() - 1) : time;
    }

    private static String ofNumber(Scalar<?> scalar, BigDecimal number) {
        return switch (scalar.plain()) {
            case INSTANT, OFFSET_DATE_TIME, ZONED_DATE_TIME ->
                    Instant.EPOCH.plus(seconds(number)).toString();
            case DURATION -> seconds(number).toString();
            case LOCAL_DATE -> LocalDate.ofEpochDay(number.longValueExact()).toString();
            default -> constant(scalar.constants(), number.intValueExact());
        };
    }

    private static Duration seconds(BigDecimal number) {
        return Duration.ofSeconds(
                number.toBigInteger().longValueExact(),
                number.remainder(BigDecimal.ONE).movePointRight(NANO_DIGITS).longValue());
    }

    private static String constant(List<String> names, int index) {
        if (index < 0 || index >= names.size()) {
            throw new IllegalArgumentException("no constant has the index " + index);
        }
        return names.get(index);
    }

    /** Reads an array to its end; the list is empty unless it has only a few integers. */
    private static List<Integer> parts(Tokens tokens) {
        var parts = new ArrayList<Integer>();
        boolean isValid = true;
        while (tokens.next() != JsonToken.END_ARRAY) {
            isValid &=
                    parts.size() < PARTS_MAX
                            && tokens.current() == JsonToken.VALUE_NUMBER_INT
                            && tokens.fitsLong()
                            && tokens.longValue() == (int) tokens.longValue();
            if (isValid) {
                parts.add((int) tokens.longValue());
            } else {
                tokens.skip();
            }
        }
        return isValid ? parts : List.of();
    }

    private static Object ofParts(Plain type, List<Integer> parts) {
        int size = parts.size();
        if (type == Plain.YEAR_MONTH && size == 2) {
            return YearMonth.of(parts.get(0), parts.get(1));
        } else if (type == Plain.LOCAL_DATE && size == 3) {
            return date(parts);
        } else if (type == Plain.LOCAL_TIME && size >= 2 && size <= 4) {
            return time(parts);
        } else if (type == Plain.LOCAL_DATE_TIME && size >= 5) {
            return date(parts).atTime(time(parts.subList(3, size)));
        }
        throw new IllegalArgumentException("no " + type + " has " + size + " parts");
    }

    private static LocalDate date(List<Integer> parts) {
        return LocalDate.of(parts.get(0), parts.get(1), parts.get(2));
    }

    private static LocalTime time(List<Integer> parts) {
        return LocalTime.of(
                parts.get(0),
                parts.get(1),
                parts.size() > 2 ? parts.get(2) : 0,
                parts.size() > 3 ? parts.get(3) : 0);
    }
}
