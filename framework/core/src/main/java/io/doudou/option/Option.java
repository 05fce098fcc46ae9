package io.doudou.option;

import io.doudou.api.Api;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * One setting: its key, type, default and limits, declared once as a constant. Immutable.
 *
 * <p>The key is the name of the environment variable, such as {@code GDD_PORT}. On the command line
 * the same setting is {@code --port}: the key without {@code GDD_}, in lower case, with dashes.
 *
 * <pre>{@code
 * public static final Option<Integer> PORT =
 *         Option.integer("GDD_PORT", 6060).within(0, 65535);
 * }</pre>
 *
 * @param <T> the type of the value
 */
@Api
public final class Option<T> {

    private final String key;
    private final Kind<T> kind;
    private final T fallback;
    private final Rule<T> rule;
    private final OptionInfo info;

    private Option(String key, Kind<T> kind, T fallback, Rule<T> rule, OptionInfo info) {
        this.key = key;
        this.kind = kind;
        this.fallback = fallback;
        this.rule = rule;
        this.info = info;
    }

    private static <T> Option<T> of(String key, Kind<T> kind, T fallback) {
        return new Option<>(
                key, kind, fallback, new Rule<>(kind.rule(), List.of()), OptionInfo.NONE);
    }

    /** Creates a string option, whose value is taken verbatim and may be empty. */
    public static Option<String> text(String key, String fallback) {
        return of(key, new Kind.Text(), fallback);
    }

    /**
     * Creates a boolean option: {@code true}/{@code on} or {@code false}/{@code off}, in any case.
     */
    public static Option<Boolean> flag(String key, boolean fallback) {
        return of(key, new Kind.Flag(), fallback);
    }

    public static Option<Integer> integer(String key, int fallback) {
        return of(key, new Kind.WholeNumber(), fallback);
    }

    /** Creates a duration option in Go's syntax: {@code 300ms}, {@code 1m30s}, {@code 2h}. */
    public static Option<Duration> duration(String key, Duration fallback) {
        return of(key, new Kind.Time(), fallback);
    }

    /** Creates a {@link #duration} option in which a plain number means seconds. */
    public static Option<Duration> seconds(String key, Duration fallback) {
        return of(key, new Kind.Seconds(), fallback);
    }

    /** Creates an enum option; values are case-insensitive, with dashes for underscores. */
    public static <E extends Enum<E>> Option<E> choice(String key, E fallback) {
        return of(key, new Kind.Choice<>(fallback.getDeclaringClass()), fallback);
    }

    /** Creates a size option in bytes: {@code 512}, {@code 64KiB}, {@code 32MiB}, {@code 1GiB}. */
    public static Option<Long> bytes(String key, long fallback) {
        return of(key, new Kind.Bytes(), fallback);
    }

    /** Creates an option for an exact amount, such as {@code 4.90}. */
    public static Option<BigDecimal> decimal(String key, BigDecimal fallback) {
        return of(key, new Kind.Decimal(), fallback);
    }

    /** Creates an option for a file or folder, which need not exist. */
    public static Option<Path> path(String key, Path fallback) {
        return of(key, new Kind.FilePath(), fallback);
    }

    /** Creates an option for an address with scheme and host: {@code https://example.org/pay}. */
    public static Option<URI> uri(String key, URI fallback) {
        return of(key, new Kind.Address(), fallback);
    }

    /** Creates an option for strings with commas between them. An empty value is the empty list. */
    public static Option<List<String>> list(String key, List<String> fallback) {
        return of(key, new Kind.TextList(), List.copyOf(fallback));
    }

    /** Returns a copy with a minimum and a maximum. */
    public Option<T> within(T min, T max) {
        return where(new Range<>(min, max), kind.format(min) + " to " + kind.format(max));
    }

    /** Returns a copy with a minimum. */
    public Option<T> atLeast(T min) {
        return where(new Range<>(min, null), kind.format(min) + " or more");
    }

    /**
     * Returns a copy with a constraint.
     *
     * @param limit follows "must be" in error messages, in place of the earlier text
     */
    public Option<T> where(Predicate<T> condition, String limit) {
        return new Option<>(key, kind, fallback, rule.and(condition, limit), info);
    }

    /**
     * Returns a copy marked as secret: pages and logs mask its value, and {@code NAME_FILE} can
     * name a file that has it.
     */
    public Option<T> secret() {
        return with(new OptionInfo(Secrecy.SECRET, info.otherKeys(), info.about(), info.isLive()));
    }

    /**
     * Lets the management pages show the value. They mask the text of a program's other options.
     */
    public Option<T> notSecret() {
        return with(
                new OptionInfo(Secrecy.NOT_SECRET, info.otherKeys(), info.about(), info.isLive()));
    }

    /** Whether {@link #notSecret} was called. */
    public boolean isDeclaredNotSecret() {
        return info.secrecy() == Secrecy.NOT_SECRET;
    }

    /**
     * Returns a copy with an alias, typically the key in another framework. The alias is used when
     * the main key is not set.
     *
     * @param other such as {@code MICRO_REGISTRY}
     */
    public Option<T> orKey(String other) {
        var more = new ArrayList<>(info.otherKeys());
        more.add(other);
        return with(new OptionInfo(info.secrecy(), List.copyOf(more), info.about(), info.isLive()));
    }

    /** Returns a copy with a description for {@code --help}, for application-defined options. */
    public Option<T> about(String sentence) {
        return with(new OptionInfo(info.secrecy(), info.otherKeys(), sentence, info.isLive()));
    }

    /**
     * Returns a copy whose value can change while the program runs, by the file that {@code
     * GDD_LIVE_SETTINGS} names. The application's {@link Settings#get} returns the current value,
     * so call it each time that you need one.
     */
    public Option<T> live() {
        return with(new OptionInfo(info.secrecy(), info.otherKeys(), info.about(), true));
    }

    public boolean isLive() {
        return info.isLive();
    }

    private Option<T> with(OptionInfo others) {
        return new Option<>(key, kind, fallback, rule, others);
    }

    /** The aliases, in order of precedence. */
    public List<String> otherKeys() {
        return info.otherKeys();
    }

    /** The description for {@code --help}; empty if there is none. */
    public String about() {
        return info.about();
    }

    public String key() {
        return key;
    }

    /** Describes valid values; follows "must be" in error messages. */
    public String rule() {
        return rule.text();
    }

    /** The default. */
    public T fallback() {
        return fallback;
    }

    public boolean isSecret() {
        return info.secrecy() == Secrecy.SECRET;
    }

    /** The name on the command line, without the two dashes. */
    public String flagName() {
        return flagName(key);
    }

    static String flagName(String key) {
        // No regular expression: a start comes here several times for each option.
        var hasPrefix = key.startsWith("GDD_") || key.startsWith("MICRO_");
        var name = hasPrefix ? key.substring(key.indexOf('_') + 1) : key;
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the empty string is a valid value. */
    boolean isText() {
        return kind instanceof Kind.Text || kind instanceof Kind.TextList;
    }

    /** The text that {@link #parse} reads as this value. */
    String format(T value) {
        return kind.format(value);
    }

    /** The value for pages and logs: as an operator would write it, or masked. */
    String show(T value) {
        var text = kind.format(value);
        return isSecret() && !text.isEmpty() ? Setting.MASK : Setting.withoutLogins(text);
    }

    /**
     * Parses a value.
     *
     * @param origin where the text was found, for the message: {@code the environment}
     * @throws IllegalArgumentException naming the option, the value and the rule
     */
    T parse(String text, String origin) {
        T value;
        try {
            value = kind.parse(isText() ? text : text.strip());
        } catch (RuntimeException wrong) {
            // Without the cause, whose message may quote a secret or the login of an address.
            throw new IllegalArgumentException(message(text, origin));
        }
        check(value, origin);
        return value;
    }

    /**
     * Throws when a value is beyond the limits.
     *
     * @throws IllegalArgumentException naming the option, the value and the rule
     */
    void check(T value, String origin) {
        for (var limit : rule.limits()) {
            if (!limit.test(value)) {
                throw new IllegalArgumentException(message(kind.format(value), origin));
            }
        }
    }

    private String message(String text, String origin) {
        var shown = isSecret() ? "the secret value" : "\"" + Setting.withoutLogins(text) + "\"";
        return key + " is " + shown + " (from " + origin + "), but must be " + rule();
    }

    /** The rule of an option: its text and its conditions. */
    private record Rule<T>(String text, List<Predicate<T>> limits) {
        Rule<T> and(Predicate<T> condition, String limit) {
            var more = new ArrayList<>(limits);
            more.add(condition);
            return new Rule<>(limit, List.copyOf(more));
        }
    }

    private record OptionInfo(
            Secrecy secrecy, List<String> otherKeys, String about, boolean isLive) {
        static final OptionInfo NONE = new OptionInfo(Secrecy.UNKNOWN, List.of(), "", false);
    }

    /** An inclusive range; a null {@code max} means no upper bound. */
    private record Range<T>(T min, @Nullable T max) implements Predicate<T> {
        Range {
            if (!(min instanceof Comparable)) {
                throw new IllegalArgumentException("a list has no range: limit it with where()");
            }
        }

        @Override
        @SuppressWarnings("unchecked") // The constructor has checked it.
        public boolean test(T value) {
            var ordered = (Comparable<T>) value;
            return ordered.compareTo(min) >= 0 && (max == null || ordered.compareTo(max) <= 0);
        }
    }

    private enum Secrecy {
        SECRET,
        NOT_SECRET,
        UNKNOWN
    }
}
