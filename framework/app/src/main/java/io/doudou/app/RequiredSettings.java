package io.doudou.app;

import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds the settings that a program requires and lacks. Such an option refuses its empty default,
 * and accepts any word. One with a narrower rule, such as that for a URL, may be optional.
 */
final class RequiredSettings {

    private RequiredSettings() {}

    /** One sentence for each. */
    static List<String> missing(Settings settings, List<Option<?>> options) {
        var sentences = new ArrayList<String>();
        for (var option : options) {
            if (!settings.has(option)
                    && "".equals(option.fallback())
                    && !accepts(option, "")
                    && accepts(option, "a")) {
                sentences.add(option.key() + " is required, and not set");
            }
        }
        return sentences;
    }

    @SuppressWarnings("unchecked") // Its default is a string.
    private static boolean accepts(Option<?> option, String value) {
        try {
            var _ = Settings.none().with((Option<String>) option, value);
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }
}
