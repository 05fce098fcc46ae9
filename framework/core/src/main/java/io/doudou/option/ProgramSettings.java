package io.doudou.option;

import io.doudou.api.Internal;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the start of a program needs of its settings, beyond their values. */
@Internal
public final class ProgramSettings {

    private ProgramSettings() {}

    /** Returns a copy in which the flags of these options mean no other option. */
    public static Settings withOwnFlags(Settings settings, List<Option<?>> own) {
        return own.isEmpty() ? settings : settings.reservingFlags(own);
    }

    /** The variables of all sources whose names begin with the prefix. */
    public static Map<String, String> startingWith(Settings settings, String prefix) {
        var found = new TreeMap<String, String>();
        for (var name : settings.names(false)) {
            if (name.startsWith(prefix)) {
                found.put(name, settings.text(name).orElse(""));
            }
        }
        return found;
    }
}
