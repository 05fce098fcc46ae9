package io.doudou.option;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Turns the properties of another framework into variables: {@code gdd.db.url} is {@code
 * GDD_DB_URL}.
 */
final class PropertyNames {

    static final String ORIGIN = "the application's properties";

    private static final Pattern WORD_BREAK = Pattern.compile("[-.]|(?<=[a-z])(?=[A-Z])");
    private static final Pattern LIST_ELEMENT = Pattern.compile("gdd\\..*(\\.0|\\[0])");

    private PropertyNames() {}

    static Map<String, String> variables(Map<String, String> properties) {
        var variables = new HashMap<String, String>();
        properties.forEach((name, value) -> variables.putIfAbsent(variable(name), value));
        return variables;
    }

    private static String variable(String property) {
        // The map mixes the elements from all files, so a profile could not shorten a list.
        if (LIST_ELEMENT.matcher(property).matches()) {
            throw new IllegalArgumentException(
                    "the property %s is part of a list; write one value with commas"
                            .formatted(property));
        }
        return WORD_BREAK.matcher(property).replaceAll("_").toUpperCase(Locale.ROOT);
    }
}
