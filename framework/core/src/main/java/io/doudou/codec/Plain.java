package io.doudou.codec;

import io.doudou.time.DateTime;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Base64;

/**
 * Converts the built-in scalar types from and to text. One switch instead of a function for each,
 * because all are loaded with the first request, and forty lambdas take the JVM twenty times as
 * long.
 */
enum Plain {
    STRING,
    BOOLEAN,
    BYTE,
    SHORT,
    INT,
    LONG,
    CLAMPED_LONG,
    FLOAT,
    DOUBLE,
    CHAR,
    DECIMAL,
    BIG_INTEGER,
    UUID,
    INSTANT,
    LOCAL_DATE,
    LOCAL_TIME,
    LOCAL_DATE_TIME,
    OFFSET_DATE_TIME,
    ZONED_DATE_TIME,
    DATE_TIME,
    DURATION,
    YEAR_MONTH,
    URI,
    BYTES;

    /** Whether JSON writes it without quotes. */
    boolean isLiteral() {
        return switch (this) {
            case BOOLEAN, BYTE, SHORT, INT, LONG, CLAMPED_LONG, BIG_INTEGER -> true;
            case FLOAT, DOUBLE, DECIMAL -> true;
            default -> false;
        };
    }

    Object parse(String text) {
        return switch (this) {
            case STRING -> text;
            case BOOLEAN -> parseBoolean(text);
            case BYTE -> Byte.valueOf(digits(text));
            case SHORT -> Short.valueOf(digits(text));
            case INT -> Integer.valueOf(digits(text));
            case LONG -> Long.valueOf(digits(text));
            case CLAMPED_LONG -> Numbers.clamped(present(Numbers.bigInteger(text)));
            case FLOAT -> parseFloat(text);
            case DOUBLE -> parseDouble(text);
            case CHAR -> parseChar(text);
            case DECIMAL -> present(Numbers.decimal(text));
            case BIG_INTEGER -> present(Numbers.bigInteger(digits(text)));
            case UUID -> parseUuid(text);
            case INSTANT -> parseInstant(text);
            case LOCAL_DATE -> LocalDate.parse(text);
            case LOCAL_TIME -> LocalTime.parse(text);
            case LOCAL_DATE_TIME -> LocalDateTime.parse(text);
            case OFFSET_DATE_TIME -> OffsetDateTime.parse(text);
            case ZONED_DATE_TIME -> ZonedDateTime.parse(text);
            case DATE_TIME -> DateTime.parse(text);
            case DURATION -> Duration.parse(text);
            case YEAR_MONTH -> YearMonth.parse(text);
            case URI -> java.net.URI.create(text);
            case BYTES -> Base64.getDecoder().decode(text);
        };
    }

    /** RFC 3339 has offsets of almost a day, and java.time of no more than 18 hours. */
    private static Instant parseInstant(String text) {
        int offset = text.length() - 6;
        boolean isWide =
                offset > 0
                        && (text.charAt(offset) == '+' || text.charAt(offset) == '-')
                        && text.substring(offset + 1).compareTo("18") > 0;
        if (!isWide) {
            return OffsetDateTime.parse(text).toInstant();
        }
        var local = LocalDateTime.parse(text.substring(0, offset)).toInstant(ZoneOffset.UTC);
        long seconds = LocalTime.parse(text.substring(offset + 1)).toSecondOfDay();
        return local.minusSeconds(text.charAt(offset) == '+' ? seconds : -seconds);
    }

    /** Java omits zero seconds, but RFC 3339 (JSON Schema's {@code date-time}) requires them. */
    String format(Object value) {
        return switch (this) {
            case LOCAL_TIME -> time(DateTimeFormatter.ISO_LOCAL_TIME, value);
            case LOCAL_DATE_TIME -> time(DateTimeFormatter.ISO_LOCAL_DATE_TIME, value);
            case OFFSET_DATE_TIME -> time(DateTimeFormatter.ISO_OFFSET_DATE_TIME, value);
            case ZONED_DATE_TIME -> time(DateTimeFormatter.ISO_ZONED_DATE_TIME, value);
            // Its own text lacks the plus sign that its parser demands after the year 9999.
            case YEAR_MONTH -> (((YearMonth) value).getYear() > 9999 ? "+" : "") + value;
            case BYTES -> Base64.getEncoder().encodeToString((byte[]) value);
            default -> value.toString();
        };
    }

    private static String time(DateTimeFormatter format, Object value) {
        return format.format((TemporalAccessor) value);
    }

    private static Boolean parseBoolean(String text) {
        return switch (text) {
            case "true", "1", "t", "T", "TRUE", "True" -> true;
            case "false", "0", "f", "F", "FALSE", "False" -> false;
            default -> throw new IllegalArgumentException(text);
        };
    }

    private static Float parseFloat(String text) {
        var value = (float) parseDouble(text);
        if (!Float.isFinite(value)) {
            throw new IllegalArgumentException(text);
        }
        return value;
    }

    /** Java's own parser also accepts blanks, hexadecimal digits, suffixes, NaN and Infinity. */
    private static double parseDouble(String text) {
        for (int i = 0; i < text.length(); i++) {
            if ("0123456789+-.eE".indexOf(text.charAt(i)) < 0) {
                throw new IllegalArgumentException(text);
            }
        }
        var value = Double.parseDouble(text);
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException(text);
        }
        return value;
    }

    private static Character parseChar(String text) {
        if (text.length() != 1) {
            throw new IllegalArgumentException(text);
        }
        return text.charAt(0);
    }

    private static <T> T present(@Nullable T value) {
        if (value == null) {
            throw new IllegalArgumentException();
        }
        return value;
    }

    /** Java's own parsers also accept a plus sign and non-ASCII digits. */
    private static String digits(String text) {
        for (int i = 0; i < text.length(); i++) {
            if ((text.charAt(i) < '0' || text.charAt(i) > '9') && text.charAt(i) != '-') {
                throw new IllegalArgumentException(text);
            }
        }
        return text;
    }

    /** {@link java.util.UUID#fromString} alone would accept {@code 1-1-1-1-1}. */
    private static java.util.UUID parseUuid(String text) {
        var value = java.util.UUID.fromString(text);
        if (!value.toString().equalsIgnoreCase(text)) {
            throw new IllegalArgumentException(text);
        }
        return value;
    }
}
