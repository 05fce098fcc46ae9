package io.doudou.app;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.wiring.RequiredOption;

import java.util.ArrayList;
import java.util.List;

/** Finds the settings that a program requires and lacks. */
final class RequiredSettings {

    private RequiredSettings() {}

    /** One sentence for each. */
    static List<String> missing(Settings settings, List<Option<?>> options) {
        var sentences = new ArrayList<String>();
        for (var option : options) {
            if (!settings.has(option)
                    && RequiredOption.is(option.fallback(), text -> accepts(option, text))) {
                sentences.add(option.key() + " is required, and not set");
            }
        }
        return sentences;
    }

    @SuppressWarnings("unchecked") // Its default is a string, or a list of them.
    private static boolean accepts(Option<?> option, String text) {
        var words = text.isEmpty() ? List.of() : List.of(text);
        try {
            var _ =
                    Settings.none()
                            .with(
                                    (Option<Object>) option,
                                    option.fallback() instanceof List ? words : text);
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }
}
