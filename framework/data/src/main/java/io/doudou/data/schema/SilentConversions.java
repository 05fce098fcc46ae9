package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.util.Locale;
import java.util.Set;

/**
 * Decides whether a column of another type than its record declares could change values without an
 * error, when the DAO writes or reads them. A value that is refused does not count.
 */
final class SilentConversions {

    private static final int UNLIMITED = Integer.MAX_VALUE;

    private static final int MICROSECOND_DIGITS = 6;

    private static final Set<String> TEXT_KINDS = Set.of("STRING", "CHAR");
    private static final Set<String> NUMBER_KINDS =
            Set.of(
                    "BOOLEAN",
                    "BYTE",
                    "SHORT",
                    "INT",
                    "LONG",
                    "FLOAT",
                    "DOUBLE",
                    "DECIMAL",
                    "BIG_INTEGER",
                    "DURATION");

    private final Dialect dialect;

    SilentConversions(Dialect dialect) {
        this.dialect = dialect;
    }

    /**
     * Both types are spelled as by the catalog.
     *
     * @param kind that of the record's component
     */
    boolean arePossible(String stored, String declared, String kind) {
        return dialect == Dialect.SQLITE
                ? onSqlite(stored, declared, kind)
                : !keeps(SqlType.of(stored), SqlType.of(declared), kind);
    }

    /** Whether one type is for texts, numbers or times, and the other for another of these. */
    boolean areUnrelated(String stored, String declared, String kind) {
        var one = family(SqlType.of(stored)).group();
        var other = family(SqlType.of(declared)).group();
        return one != other
                && one != Family.OTHER
                && other != Family.OTHER
                && arePossible(stored, declared, kind);
    }

    /** SQLite converts only by affinity, and the DAO refuses to read a value of another type. */
    private static boolean onSqlite(String stored, String declared, String kind) {
        var affinity = affinity(stored);
        return affinity != affinity(declared)
                && switch (affinity) {
                    case NONE -> false;
                    // Numbers would be sorted and compared as texts.
                    case TEXT -> NUMBER_KINDS.contains(kind);
                    case NUMERIC -> TEXT_KINDS.contains(kind);
                    case REAL ->
                            TEXT_KINDS.contains(kind)
                                    || kind.equals("LONG")
                                    || kind.equals("DURATION");
                };
    }

    private static Affinity affinity(String sqlType) {
        var type = sqlType.toLowerCase(Locale.ROOT);
        if (type.contains("int")) {
            return Affinity.NUMERIC;
        }
        if (type.matches(".*(char|clob|text).*")) {
            return Affinity.TEXT;
        }
        if (type.isEmpty() || type.equals("any") || type.contains("blob")) {
            return Affinity.NONE;
        }
        return type.matches(".*(real|floa|doub).*") ? Affinity.REAL : Affinity.NUMERIC;
    }

    private boolean keeps(SqlType stored, SqlType declared, String kind) {
        var family = family(stored);
        return switch (kind) {
            case "ENUM" -> family.isText() || family == Family.OTHER;
            // PostgreSQL neither reads nor compares a text as a UUID.
            case "UUID" -> stored.is("uuid") || (family.isText() && dialect != Dialect.POSTGRES);
            case "JSON" -> family == Family.TEXT || stored.is("json", "jsonb");
            case "CHAR" -> family == Family.TEXT || (family.isText() && stored.size(0) <= 1);
            case "BOOLEAN" -> stored.is("boolean", "bit") || isWhole(stored);
            case "BYTE", "SHORT", "INT", "LONG", "DURATION" -> isWhole(stored);
            default -> keeps(stored, declared);
        };
    }

    private boolean keeps(SqlType stored, SqlType declared) {
        var family = family(stored);
        var wanted = family(declared);
        return switch (wanted) {
            case TEXT, PADDED_TEXT -> family == Family.TEXT;
            case BYTES, DOUBLE -> family == wanted;
            // The DAO refuses to read a double that is no float.
            case FLOAT -> family == Family.FLOAT || family == Family.DOUBLE;
            case EXACT -> family == wanted && scale(stored) >= scale(declared);
            case TIME, LOCAL_TIMESTAMP, INSTANT ->
                    family == wanted && fraction(stored) >= fraction(declared);
            case OTHER -> false;
        };
    }

    private boolean isWhole(SqlType type) {
        return family(type) == Family.EXACT && scale(type) == 0;
    }

    /** PostgreSQL's {@code numeric} without a size has any scale. */
    private int scale(SqlType type) {
        return dialect == Dialect.POSTGRES && type.is("numeric") && type.sizes().isEmpty()
                ? UNLIMITED
                : type.size(1);
    }

    /** The digits of a second. */
    private int fraction(SqlType type) {
        boolean hasMicros =
                dialect == Dialect.POSTGRES
                        || (dialect == Dialect.H2 && family(type) != Family.TIME);
        return type.sizes().isEmpty() && hasMicros ? MICROSECOND_DIGITS : type.size(0);
    }

    private static Family family(SqlType type) {
        // MySQL's double(8,2) rounds to two decimals.
        boolean rounds = type.sizes().size() > 1;
        return switch (type.name()) {
            case "tinyint", "smallint", "mediumint", "int", "integer", "bigint" -> Family.EXACT;
            case "decimal", "numeric" -> Family.EXACT;
            case "real", "float" -> rounds ? Family.OTHER : Family.FLOAT;
            case "double", "double precision" -> rounds ? Family.OTHER : Family.DOUBLE;
            case "char", "character" -> Family.PADDED_TEXT;
            case "character large object" -> Family.TEXT;
            case "bytea", "varbinary", "binary varying", "binary large object" -> Family.BYTES;
            case "tinyblob", "blob", "mediumblob", "longblob" -> Family.BYTES;
            case "time", "time without time zone" -> Family.TIME;
            // Sessions of MySQL are in UTC, so its timestamp is like its datetime.
            case "datetime", "timestamp", "timestamp without time zone" -> Family.LOCAL_TIMESTAMP;
            case "timestamp with time zone" -> Family.INSTANT;
            default -> TypeChange.isText(type.name()) ? Family.TEXT : Family.OTHER;
        };
    }

    /** How SQLite converts the values of a column. */
    private enum Affinity {
        NONE,
        TEXT,
        NUMERIC,
        REAL
    }

    /** Types that differ only in their sizes. */
    private enum Family {
        TEXT,
        PADDED_TEXT,
        BYTES,
        EXACT,
        FLOAT,
        DOUBLE,
        TIME,
        LOCAL_TIMESTAMP,
        INSTANT,
        OTHER;

        Family group() {
            return switch (this) {
                case TEXT, PADDED_TEXT -> TEXT;
                case EXACT, FLOAT, DOUBLE -> EXACT;
                case TIME, LOCAL_TIMESTAMP, INSTANT -> TIME;
                case BYTES, OTHER -> OTHER;
            };
        }

        boolean isText() {
            return this == TEXT || this == PADDED_TEXT;
        }
    }
}
