package io.doudou.app;

import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The output of {@code --help}: the flags of the program, then those that every program has.
 *
 * @param own the options of the program itself
 * @param others the options of the framework and its plugins
 */
record HelpText(List<Option<?>> own, List<Option<?>> others) {

    private static final String INTRODUCTION =
            """
            Each setting is a flag, or a variable of the environment or of .env: --port 8080 or GDD_PORT=8080.
            --NAME http://host:port says where the service NAME is, whatever the registry knows.
            """;

    /** By key, because some belong to modules that a program need not have. */
    private static final Map<String, String> BASICS =
            Map.of(
                    "GDD_PORT", "The port of the service; 0 chooses a free one.",
                    "GDD_HOST", "The address to listen on; 127.0.0.1 admits only this machine.",
                    "GDD_ENV", "The profile: prod also reads the file .env.prod.",
                    "GDD_LOG_LEVEL", "How much is logged; debug also lists the built-in routes.",
                    "GDD_MANAGE_ENABLE",
                            "Serves the console and the documentation below /go-doudou.",
                    "GDD_DB_URL",
                            "The database, such as jdbc:postgresql://localhost/shop?user=shop.");

    /** The program's own options, and those that a first start needs. */
    String basics() {
        var basics = others.stream().filter(HelpText::isBasic).toList();
        return text(basics)
                + "\n--help-all lists %s more; the manual explains them in docs/reference/options.md.\n"
                        .formatted(others.size() - basics.size());
    }

    static boolean isBasic(Option<?> option) {
        return BASICS.containsKey(option.key());
    }

    String all() {
        return text(others);
    }

    private String text(List<Option<?>> common) {
        var text = new StringBuilder(INTRODUCTION);
        append(text, "Options of this program", own);
        append(text, "Common options", common);
        return text.toString();
    }

    private static void append(StringBuilder text, String heading, List<Option<?>> options) {
        if (!options.isEmpty()) {
            text.append('\n').append(heading).append(":\n");
            options.stream()
                    .sorted(Comparator.comparing(Option::flagName))
                    .forEach(option -> append(text, option));
        }
    }

    private static void append(StringBuilder text, Option<?> option) {
        var setting = Settings.none().list(List.of(option)).getFirst();
        text.append("  --").append(option.flagName()).append("  ").append(option.rule());
        if (!setting.fallback().isEmpty()) {
            text.append(" (").append(setting.fallback()).append(')');
        }
        text.append('\n');
        var about = BASICS.getOrDefault(option.key(), option.about());
        if (!about.isEmpty()) {
            text.append("      ").append(about).append('\n');
        }
    }
}
