package io.doudou.generator.write;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.write.SchemaLimits.Measure;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;

/** The schema formats, patterns and implicit limits of the JDK's scalar types. */
final class ScalarSchema {

    /** The pattern of a serialized {@link java.time.Duration}. */
    private static final String DURATION =
            "-?P(?!$)(-?[0-9]{1,12}D)?(T(?!$)(-?[0-9]{1,15}H)?(-?[0-9]{1,15}M)?"
                    + "(-?[0-9]{1,18}(\\.[0-9]{1,9})?S)?)?";

    private static final String MONTH = "[0-9]{4}-(0[1-9]|1[0-2])";
    private static final String DATE = MONTH + "-(0[1-9]|[12][0-9]|3[01])";

    private static final String TIME =
            "([01][0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9](\\.[0-9]{1,9})?)?";

    private static final String OFFSET = "(Z|[+-](0[0-9]|1[0-8]):[0-5][0-9](:[0-5][0-9])?)";

    private static final String ZONE = "(\\[[A-Za-z0-9/_+:-]+\\])?";

    /**
     * One UTF-16 unit other than a surrogate; a schema's length of 1 would allow any code point.
     */
    private static final String CHAR = "[\\u0000-\\uD7FF\\uE000-\\uFFFF]";

    /** The largest {@code float}; the format alone does not stop tools from sending more. */
    private static final BigDecimal FLOAT_MAX = new BigDecimal("3.4028235E+38");

    private ScalarSchema() {}

    /** A new schema with all but the constraints. */
    static Json.Members begin(ScalarKind kind, boolean nullable, OpenApiDialect dialect) {
        var schema = dialect.type(kind.schemaType(), nullable);
        if (kind == ScalarKind.BYTES) {
            dialect.base64(schema);
        }
        schema.putIfNotEmpty("format", format(kind));
        switch (kind) {
            case ZONED_DATE_TIME ->
                    dialect.example(schema, "2026-11-22T09:30:00+01:00[Europe/Vienna]");
            case DURATION -> dialect.example(schema, "PT1M30S");
            default -> {}
        }
        return schema;
    }

    /**
     * Names of the OpenAPI format registry where JSON Schema has none. The format {@code duration}
     * would refuse parts of seconds (RFC 3339, appendix A), so durations have a pattern instead.
     */
    private static String format(ScalarKind kind) {
        return switch (kind) {
            case LOCAL_TIME -> "time-local";
            case LOCAL_DATE_TIME -> "date-time-local";
            case ZONED_DATE_TIME -> "date-time-zoned";
            case DURATION, BYTES -> "";
            default -> kind.format();
        };
    }

    /** The inherent limits of a type that its format does not express. */
    static List<Limit> limits(ScalarKind kind) {
        return switch (kind) {
            case BYTE -> range(Byte.MIN_VALUE, Byte.MAX_VALUE);
            case SHORT -> range(Short.MIN_VALUE, Short.MAX_VALUE);
            case FLOAT -> range(FLOAT_MAX.negate(), FLOAT_MAX);
            case CHAR -> List.of(new Limit.Length(1, 1), new Limit.Matches(CHAR, Set.of()));
            case YEAR_MONTH -> List.of(new Limit.Matches(MONTH, Set.of()));
            case DURATION -> List.of(new Limit.Matches(DURATION, Set.of()));
            case LOCAL_TIME -> List.of(new Limit.Matches(TIME, Set.of()));
            case LOCAL_DATE_TIME -> List.of(new Limit.Matches(DATE + "T" + TIME, Set.of()));
            case ZONED_DATE_TIME ->
                    List.of(new Limit.Matches(DATE + "T" + TIME + OFFSET + ZONE, Set.of()));
            default -> List.of();
        };
    }

    /** The pattern of a number that is serialized as a string. */
    static Limit digits(ScalarKind kind) {
        var fraction = kind == ScalarKind.DECIMAL ? "(\\.[0-9]+)?" : "";
        return new Limit.Matches("-?[0-9]+" + fraction, Set.of());
    }

    private static List<Limit> range(long min, long max) {
        return range(BigDecimal.valueOf(min), BigDecimal.valueOf(max));
    }

    private static List<Limit> range(BigDecimal min, BigDecimal max) {
        return List.of(new Limit.AtLeast(min, true), new Limit.AtMost(max, true));
    }

    static Measure measure(ScalarKind kind) {
        return switch (kind.schemaType()) {
            case "integer" -> Measure.WHOLE_NUMBER;
            case "number" -> Measure.NUMBER;
            case "string" -> Measure.TEXT;
            default -> Measure.NOTHING;
        };
    }
}
