package io.doudou.hosted;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * The variables of a process that has several programs. {@code NAME} applies to all of them, and
 * {@code ORDERS__NAME} is {@code NAME} for the program {@code orders} alone.
 */
public final class ProgramVariables {

    private static final String SEPARATOR = "__";
    private static final String FILE = "_FILE";

    /**
     * The JVM has one log, one heap and one OpenTelemetry, and the process has one scrape. Flyway
     * and the JVM read the environment themselves.
     */
    private static final Pattern OF_PROCESS =
            Pattern.compile(
                    "GDD_(ENV|LOG_(LEVEL|FORMAT|PATH)|MANAGE_ENABLE|HTTP_MEMORY_BYTES_MAX)|OTEL_.*"
                        + "|FLYWAY_.*|TZ|LANG|LC_[A-Z]+|JAVA_(OPTS|TOOL_OPTIONS)|JDK_JAVA_OPTIONS");

    /** With one value for all, programs would share their tables, or pass for each other. */
    private static final Pattern OF_ONE_PROGRAM =
            Pattern.compile(
                    "(GDD_(DB_URL|SERVICE_NAME|LIVE_SETTINGS|LOGIN_SIGNING_KEYS"
                            + "|SYSTEM_(IDENTITY|WIRING))"
                            + "|MICRO_SERVER_NAME)(_FILE)?");

    /** A file or a named memory, which each program has for itself while it runs apart. */
    private static final Pattern EMBEDDED_DATABASE =
            Pattern.compile("jdbc:(h2:(?!mem:(;|$)|tcp:|ssl:)|sqlite:(?!:memory:)).*");

    private ProgramVariables() {}

    /** The beginning of the names that apply to this program alone. */
    public static String prefix(String program) {
        return program.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_") + SEPARATOR;
    }

    /** Whether all programs must have the same value of a setting. */
    public static boolean isOfProcess(String name) {
        return OF_PROCESS.matcher(name).matches();
    }

    /** Whether a setting needs the prefix of a program. */
    public static boolean isOfOneProgram(String name) {
        return OF_ONE_PROGRAM.matcher(name).matches();
    }

    /** The variables that have the prefix of a program, without it. */
    public static Map<String, String> own(String program, Map<String, String> all) {
        var prefix = prefix(program);
        var own = new TreeMap<String, String>();
        all.forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                own.put(name.substring(prefix.length()), value);
            }
        });
        return own;
    }

    /** The variables of a program: its own, and those of all that these leave in effect. */
    public static Map<String, String> over(Map<String, String> own, Map<String, String> shared) {
        var variables = new TreeMap<>(shared);
        for (var name : own.keySet()) {
            variables.remove(name.endsWith(FILE) ? name.replaceFirst(FILE + "$", "") : name + FILE);
        }
        variables.putAll(own);
        return variables;
    }

    /**
     * One sentence for each variable of a process that reaches other programs than it means.
     *
     * @param isNearlyOneOf whether a name is a misspelling of one in a list
     */
    public static List<String> misplaced(
            List<String> programs,
            Map<String, String> all,
            BiPredicate<String, List<String>> isNearlyOneOf) {
        var prefixes = programs.stream().map(ProgramVariables::prefix).toList();
        var mistakes = new ArrayList<String>();
        for (var name : new TreeSet<>(all.keySet())) {
            if (isOfOneProgram(name) && !all.getOrDefault(name, "").isBlank()) {
                mistakes.add(
                        "%s would apply to all services; begin its name with that of one, as in %s"
                                .formatted(name, prefixes.getFirst() + name));
            } else if (prefixes.stream().noneMatch(name::startsWith)
                    && meansProgram(name, prefixes, isNearlyOneOf)) {
                mistakes.add(
                        "%s names no service; their settings begin with %s"
                                .formatted(name, String.join(", ", new TreeSet<>(prefixes))));
            }
        }
        return mistakes;
    }

    /** Variables of other software may have the separator too, as {@code npm_config__cache} has. */
    private static boolean meansProgram(
            String name, List<String> prefixes, BiPredicate<String, List<String>> isNearlyOneOf) {
        int end = name.indexOf(SEPARATOR);
        if (end < 1) {
            return false;
        }
        var written = name.substring(0, end).toUpperCase(Locale.ROOT);
        var names = prefixes.stream().map(it -> it.replaceFirst(SEPARATOR + "$", "")).toList();
        return name.matches("\\w+" + SEPARATOR + "(GDD|DB)_.*")
                || names.contains(written)
                || isNearlyOneOf.test(written, names);
    }

    /**
     * One sentence for each setting that the programs cannot have in one process. None shows a
     * value, which may be a secret.
     *
     * @param programs the settings of each, by its name
     */
    public static List<String> contradictions(Map<String, Map<String, String>> programs) {
        var sentences = new ArrayList<String>();
        var names = new TreeSet<String>();
        programs.values().forEach(it -> names.addAll(it.keySet()));
        for (var name : names.stream().filter(ProgramVariables::isOfProcess).toList()) {
            var groups = List.copyOf(byValue(name, programs).values());
            if (groups.size() > 1) {
                sentences.add(
                        "%s applies to the whole process, but has another value in %s than in %s; give all the same"
                                .formatted(name, listed(groups.getFirst()), listed(groups.get(1))));
            }
        }
        programs.values().stream()
                .flatMap(own -> own.keySet().stream().filter(name -> needsCluster(name, own)))
                .distinct()
                .forEach(name ->
                        sentences.add(
                                name
                                        + " needs a cluster, but one process joins none;"
                                        + " remove it"));
        for (var name : List.of("GDD_TRANSPORT", "MICRO_TRANSPORT")) {
            if (!byValue(name, programs).keySet().stream().allMatch(it -> it.matches("|http"))) {
                sentences.add(
                        name
                                + " chooses a transport, but the services of one process speak"
                                + " HTTP; remove it, and name the protocols of outside callers in"
                                + " GDD_PROTOCOLS");
            }
        }
        if (!byValue("FLYWAY_URL", programs).keySet().stream().allMatch(String::isEmpty)) {
            sentences.add(
                    "FLYWAY_URL would take the migrations of all services to one database; remove"
                            + " it, and name the server itself in each GDD_DB_URL");
        }
        byValue("GDD_DB_URL", programs)
                .forEach((url, users) -> {
                    if (users.size() > 1 && EMBEDDED_DATABASE.matcher(url).matches()) {
                        sentences.add(
                                "GDD_DB_URL would give %s one database; give each its own"
                                        .formatted(listed(users)));
                    }
                });
        return sentences;
    }

    /** The values of a project's example, which name only this machine, are harmless. */
    private static boolean needsCluster(String name, Map<String, String> variables) {
        var value = variables.getOrDefault(name, "").strip();
        return switch (name) {
            case "GDD_REGISTRY", "MICRO_REGISTRY" -> !value.matches("|memory|gossip");
            case "GDD_MEM_SEED" -> !value.matches("((127\\.[\\d.]+|localhost)(:\\d+)?[ ,]*)*");
            case "GDD_CANARY" -> !value.isEmpty();
            default -> false;
        };
    }

    private static Map<String, Set<String>> byValue(
            String name, Map<String, Map<String, String>> programs) {
        var groups = new TreeMap<String, Set<String>>();
        programs.forEach((program, own) ->
                groups.computeIfAbsent(own.getOrDefault(name, "").strip(), _ -> new TreeSet<>())
                        .add(program));
        return groups;
    }

    private static String listed(Set<String> programs) {
        return String.join(" and ", programs);
    }
}
