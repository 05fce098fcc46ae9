package io.doudou.option;

import java.util.Map;
import java.util.Optional;

/**
 * A source of settings: string values by name.
 *
 * @param origin its name in messages: {@code the environment}
 * @param texts by the name of the variable, or by the name of the flag
 * @param isCommandLine whether the names are those of flags
 * @param owners the only variable that a flag means, for the flags that have one
 */
record SettingsSource(
        String origin,
        Map<String, String> texts,
        boolean isCommandLine,
        Map<String, String> owners) {

    SettingsSource {
        texts = Map.copyOf(texts);
        owners = Map.copyOf(owners);
    }

    SettingsSource(String origin, Map<String, String> texts, boolean isCommandLine) {
        this(origin, texts, isCommandLine, Map.of());
    }

    /** Creates a source from environment variables or a file. */
    static SettingsSource of(String origin, Map<String, String> variables) {
        return new SettingsSource(origin, variables, false);
    }

    /** The text for a variable, or for the flag that means the same. */
    Optional<String> text(String key) {
        var name = isCommandLine ? Option.flagName(key) : key;
        return owners.getOrDefault(name, key).equals(key)
                ? Optional.ofNullable(texts.get(name))
                : Optional.empty();
    }
}
