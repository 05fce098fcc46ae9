package io.doudou.codec;

import io.doudou.api.Internal;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.time.DateTimeException;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Currency;
import java.util.IllformedLocaleException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/** What generated codecs need to read the types that stand for a single value. */
@Internal
public final class ValueTypes {

    private ValueTypes() {}

    /**
     * Converts the value that was just read; null, and a problem, if that fails.
     *
     * @param value null if it could not be read
     */
    public static <V, T> @Nullable T read(JsonReader in, @Nullable V value, Function<V, T> wrap) {
        try {
            return value == null ? null : wrapped(value, wrap);
        } catch (Refusal refusal) {
            in.refused(refusal.detail());
            return null;
        }
    }

    /** Checks a constraint of the keys of the map that was just read, and returns the map. */
    public static <K, V> Map<K, V> checkKeys(
            JsonReader in, Map<K, V> map, Predicate<K> holds, String rule) {
        in.check(map.keySet().stream().allMatch(holds), "has a key that " + rule);
        return map;
    }

    static <V, T> T wrapped(V value, Function<V, T> wrap) {
        try {
            return Objects.requireNonNull(wrap.apply(value));
        } catch (RuntimeException failure) {
            throw new Refusal(failure);
        }
    }

    /** A constructor or converter has thrown. Only one kind of message is meant for callers. */
    @Internal
    public static final class Refusal extends IllegalArgumentException {

        private Refusal(RuntimeException cause) {
            super(
                    cause instanceof IllegalArgumentException && cause.getMessage() != null
                            ? cause.getMessage()
                            : "is not valid",
                    cause);
        }

        /** What is wrong, worded to follow the name of the value. */
        public String detail() {
            return String.valueOf(getMessage());
        }
    }

    /** Converts a currency to its code of ISO 4217. */
    @Internal
    public record Currencies() {

        public String toValue(Currency currency) {
            return currency.getCurrencyCode();
        }

        public Currency fromValue(String code) {
            try {
                return Currency.getInstance(code);
            } catch (IllegalArgumentException unknown) {
                throw new IllegalArgumentException("must be a currency code such as EUR", unknown);
            }
        }
    }

    /** Converts a time zone to its id. */
    @Internal
    public record Zones() {

        public String toValue(ZoneId zone) {
            return zone.getId();
        }

        public ZoneId fromValue(String id) {
            try {
                return ZoneId.of(id);
            } catch (DateTimeException unknown) {
                throw new IllegalArgumentException(
                        "must be a time zone such as Europe/Vienna", unknown);
            }
        }
    }

    /** Converts a URI to the text of a column. */
    @Internal
    public record Uris() {

        public String toValue(URI uri) {
            return uri.toString();
        }

        public URI fromValue(String text) {
            return URI.create(text);
        }
    }

    /** Converts a month to the text of a column, which sorts as the months do. */
    @Internal
    public record Months() {

        public String toValue(YearMonth month) {
            return Scalar.YEAR_MONTH.format(month);
        }

        public YearMonth fromValue(String text) {
            return YearMonth.parse(text);
        }
    }

    /** Converts a locale to its language tag. Also reads {@code de_AT}, as Jackson writes it. */
    @Internal
    public record Locales() {

        private static final String RULE = "must be a language tag such as de-AT";

        public String toValue(Locale locale) {
            return locale.toLanguageTag();
        }

        public Locale fromValue(String tag) {
            if (tag.isEmpty()) {
                throw new IllegalArgumentException(RULE);
            }
            try {
                return new Locale.Builder().setLanguageTag(tag.replace('_', '-')).build();
            } catch (IllformedLocaleException malformed) {
                throw new IllegalArgumentException(RULE, malformed);
            }
        }
    }
}
