package io.doudou.generator;

import io.doudou.generator.model.Options;
import io.doudou.release.Release;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import javax.tools.Diagnostic;

/** The annotation processor options, such as {@code -Adoudou.case=snake}. */
final class ProcessorOptions {

    static final String ROUTE_PATTERN = "doudou.routePattern";
    static final String CASE = "doudou.case";
    static final String OMIT_EMPTY = "doudou.omitEmpty";

    static final String LONGS = "doudou.longs";
    static final String STRICT = "doudou.strict";
    static final String JSON = "doudou.json";
    static final String SERVICE_VERSION = "doudou.serviceVersion";
    static final String CONTRACT = "doudou.contract";

    static final Set<String> NAMES =
            Set.of(
                    ROUTE_PATTERN,
                    CASE,
                    OMIT_EMPTY,
                    LONGS,
                    STRICT,
                    JSON,
                    CONTRACT,
                    SERVICE_VERSION,
                    StricterRule.PROPERTY);

    private ProcessorOptions() {}

    /**
     * Parses the options.
     *
     * @throws IllegalArgumentException if an option has an unsupported value
     */
    static Options read(Map<String, String> given) {
        return new Options(
                choice(
                        given,
                        ROUTE_PATTERN,
                        Map.of("0", Options.Paths.SPLIT, "1", Options.Paths.WHOLE),
                        "0"),
                choice(
                        given,
                        CASE,
                        Map.of("camel", Options.Names.CAMEL, "snake", Options.Names.SNAKE),
                        "camel"),
                choice(given, OMIT_EMPTY, Map.of("false", false, "true", true), "false"),
                choice(given, LONGS, Map.of("number", false, "text", true), "number"),
                choice(given, STRICT, Map.of("false", false, "true", true), "false"),
                choice(given, JSON, Map.of("exact", false, "tolerant", true), "exact"),
                version(given.getOrDefault(SERVICE_VERSION, Options.NONE.version())),
                defaults(given.get(StricterRule.PROPERTY)));
    }

    /**
     * How breaks of the contract are reported; empty if they are not. The variable lets the command
     * line choose that in a build whose POM it does not control.
     */
    static Optional<Diagnostic.Kind> breaks(Map<String, String> given) {
        return choice(
                given,
                CONTRACT,
                Map.of(
                        "error",
                        Optional.of(Diagnostic.Kind.ERROR),
                        "warn",
                        Optional.of(Diagnostic.Kind.WARNING),
                        "off",
                        Optional.empty()),
                System.getenv().getOrDefault("DOUDOU_CONTRACT", "error"));
    }

    private static ReleaseNumber defaults(@Nullable String given) {
        if (given == null || given.isBlank()) {
            return Options.NONE.defaults();
        }
        var defaults = ReleaseNumber.of(given.strip());
        var own = ReleaseNumber.current();
        if (defaults.isEmpty() || own.filter(defaults.get()::isAfter).isPresent()) {
            throw new IllegalArgumentException(
                    "%s must be a release of Doudou up to %s, which compiles this project, but is %s"
                            .formatted(StricterRule.PROPERTY, Release.CURRENT.version(), given));
        }
        return defaults.get();
    }

    /** A build that has no version passes an empty one. */
    private static String version(@Nullable String given) {
        return given == null || given.isBlank() ? Options.NONE.version() : given.strip();
    }

    private static <T> T choice(
            Map<String, String> given, String name, Map<String, T> values, String defaultValue) {
        var text = given.getOrDefault(name, defaultValue);
        var value = values.get(text);
        if (value == null) {
            var allowed = String.join(", ", new TreeSet<>(values.keySet()));
            throw new IllegalArgumentException(
                    "-A%s must be one of %s, but is %s".formatted(name, allowed, text));
        }
        return value;
    }
}
