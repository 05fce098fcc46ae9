package io.doudou.option;

import io.doudou.api.Internal;

import java.util.List;
import java.util.stream.Stream;

/**
 * Finds misspelt settings in a program that knows only some of the options. Other flags may be its
 * own, and other variables those of a service, so only a near miss counts.
 */
@Internal
public final class MisspeltSettings {

    /** A shorter flag, such as {@code --mode}, is close to many words. */
    private static final int FLAG_CHARS_MIN = 14;

    private MisspeltSettings() {}

    /** One sentence for each variable or flag that nearly has the name of a known option. */
    public static List<String> warnings(Settings settings, List<Option<?>> known) {
        var keys = known.stream().flatMap(it -> Settings.acceptedNames(it).stream()).toList();
        var flags = keys.stream().map(Option::flagName).filter(it -> it.length() >= FLAG_CHARS_MIN);
        var variables = settings.names(false).stream().filter(name -> name.startsWith("GDD_"));
        return Stream.concat(
                        slips("", variables, keys),
                        slips("--", settings.names(true).stream(), flags.toList()))
                .toList();
    }

    /** One sentence for each name that is nearly one of the known keys. */
    public static List<String> among(List<String> names, List<String> keys) {
        return slips("", names.stream(), keys).toList();
    }

    private static Stream<String> slips(String prefix, Stream<String> names, List<String> known) {
        return names.filter(name -> !known.contains(name))
                .flatMap(name ->
                        NearestName.of(name, known).stream()
                                .filter(meant -> NearestName.isSlip(name, meant))
                                .map(meant -> warning(prefix + name, prefix + meant)));
    }

    private static String warning(String written, String meant) {
        return written + " is not a setting; did you mean " + meant + "?";
    }
}
