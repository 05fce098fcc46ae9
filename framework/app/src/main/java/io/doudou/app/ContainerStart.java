package io.doudou.app;

import io.doudou.debug.IdeSettings;
import io.doudou.option.Settings;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes an application that a container such as Spring Boot creates a node of {@code doudou run}.
 */
final class ContainerStart {

    /** A system property of each process that the command starts. */
    private static final String RUN_MARK = "doudou.run.mark";

    private static final String DATABASE = "GDD_DB_URL";

    /** The command sets these unless a service has its own, but it cannot see the properties. */
    private static final List<String> GUESSED = List.of("GDD_BROKER", "GDD_HTTP_TRUSTED_PROXIES");

    private ContainerStart() {}

    /** The settings for an application with these properties; outside a run, the same. */
    static Settings settings(Settings properties) {
        var live = LivePort.current();
        if (live.isPresent()) {
            return live.get().startInContainer(properties);
        }
        if (System.getProperty(RUN_MARK) != null) {
            IdeStart.say(
                    "doudou run cannot configure or reload an Application that the thread '%s' creates; create it on the thread of main, without lazy beans or Spring's DevTools"
                            .formatted(Thread.currentThread().getName()));
            return properties;
        }
        return IdeStart.join().map(offer -> inIde(properties, offer)).orElse(properties);
    }

    private static Settings inIde(Settings properties, IdeSettings offer) {
        offer.arguments().stream()
                .map(argument -> argument.split("=", 2)[0])
                .filter(name -> name.startsWith("--") && name.contains("."))
                .forEach(name ->
                        IdeStart.say(name + " does not reach this program; set it in your IDE"));
        var variables = IdeStart.variables(offer);
        reportGuesses(offer.variables());
        return withDatabase(
                properties, offer.arguments(), variables, offer.home(), offer.database());
    }

    /** The settings of a node that the command has started with these variables. */
    static Settings inRun(
            Settings properties, List<String> arguments, Map<String, String> variables, Path home) {
        reportGuesses(variables);
        var others = new HashMap<>(variables);
        var database = others.remove(DATABASE);
        return database == null
                ? properties.inRun(arguments, others, home)
                : withDatabase(properties, arguments, others, home, database);
    }

    /** The run's default database counts only if the program has chosen none. */
    private static Settings withDatabase(
            Settings properties,
            List<String> arguments,
            Map<String, String> variables,
            Path home,
            String database) {
        var all = new HashMap<>(variables);
        if (IdeStart.usesDefaultDatabase(properties.inRun(arguments, variables, home))) {
            all.put(DATABASE, database);
        }
        return properties.inRun(arguments, all, home);
    }

    private static void reportGuesses(Map<String, String> variables) {
        var guesses =
                GUESSED.stream()
                        .filter(variables::containsKey)
                        .map(key -> key + "=" + variables.get(key))
                        .toList();
        if (!guesses.isEmpty()) {
            IdeStart.say(
                    "this run sets %s, whatever the application's properties say; for other values, use .env"
                            .formatted(String.join(" and ", guesses)));
        }
    }
}
