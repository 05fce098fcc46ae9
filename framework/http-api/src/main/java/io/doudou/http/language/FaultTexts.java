package io.doudou.http.language;

import io.doudou.fault.Fault;
import io.doudou.fault.Problem;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Words faults and their problems as the bundle {@code ValidationMessages} does for a caller's
 * languages. The key of a fault is its code; that of a problem is its English text, or one of
 * {@link ProblemKeys}. Thread-safe.
 */
public final class FaultTexts {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$?\\{([^{}]+)}");

    private final MessageBundles bundles;
    private final boolean areCodesKeys;
    private final String languages;

    private FaultTexts(MessageBundles bundles, boolean areCodesKeys, String languages) {
        this.bundles = bundles;
        this.areCodesKeys = areCodesKeys;
        this.languages = languages;
    }

    /**
     * The texts of the program that the current thread starts.
     *
     * @param translatesFaults false for defaults under which the bundle had only constraints' keys
     */
    public static FaultTexts ofProgram(boolean translatesFaults) {
        var loader =
                Objects.requireNonNullElse(
                        Thread.currentThread().getContextClassLoader(),
                        FaultTexts.class.getClassLoader());
        var bundles =
                new MessageBundles(
                        file -> loader.getResourceAsStream(file.substring(1)), translatesFaults);
        return new FaultTexts(bundles, translatesFaults, "");
    }

    /** The texts for a request with these headers. */
    public FaultTexts forCaller(String acceptLanguage) {
        return new FaultTexts(bundles, areCodesKeys, acceptLanguage);
    }

    /** The fault with all texts that the bundle has. */
    public Fault of(Fault fault) {
        var files = bundles.of(languages);
        if (files.isEmpty()) {
            return fault;
        }
        var detail =
                first(
                        areCodesKeys ? files : List.of(),
                        file ->
                                text(file, fault.code())
                                        .flatMap(it -> filled(it, fault.attributes())));
        var worded = new Fault(fault.status(), fault.code(), detail.orElse(fault.detail()));
        for (var attribute : fault.attributes().entrySet()) {
            worded = worded.with(attribute.getKey(), attribute.getValue());
        }
        return worded.withBody(fault.body())
                .withProblems(fault.problems().stream().map(it -> of(it, files)).toList());
    }

    private static Problem of(Problem problem, List<Properties> files) {
        var english = problem.detail();
        return first(
                        files,
                        file -> text(file, english).or(() -> ProblemKeys.translate(english, file)))
                .map(detail -> new Problem(problem.name(), detail))
                .orElse(problem);
    }

    private static Optional<String> first(
            List<Properties> files, Function<Properties, Optional<String>> find) {
        return files.stream().flatMap(file -> find.apply(file).stream()).findFirst();
    }

    private static Optional<String> text(Properties file, String key) {
        return Optional.ofNullable(file.getProperty(key));
    }

    /** Empty if the text names a value that is not known, or has an expression. */
    static Optional<String> filled(String text, Map<String, String> values) {
        var placeholders = PLACEHOLDER.matcher(text);
        if (placeholders
                .results()
                .anyMatch(it -> it.group().startsWith("$") || !values.containsKey(it.group(1)))) {
            return Optional.empty();
        }
        return Optional.of(
                placeholders.replaceAll(
                        it -> Matcher.quoteReplacement(values.getOrDefault(it.group(1), ""))));
    }
}
