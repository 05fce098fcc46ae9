package io.doudou.app;

import java.util.regex.Pattern;

/** Says how to get one of Doudou's own plugins, when a setting names one that is not there. */
final class MissingPlugin {

    private MissingPlugin() {}

    /** The end of an error message; empty if Doudou has no such plugin. */
    static String advice(String kind, String name) {
        return isShipped(kind, name) ? howToAdd(name) : "";
    }

    /** The same for a codec. All but those of BSON come with the framework. */
    static String codecAdvice(String name) {
        return name.equals("bson") || name.equals("bsonrpc") ? howToAdd("bson") : "";
    }

    private static String howToAdd(String module) {
        return "; run \"doudou add %1$s\", or add the artifact doudou-%1$s".formatted(module);
    }

    /** A module that is only a registry has no kind in the name of its plugin class. */
    private static boolean isShipped(String kind, String name) {
        var inClassName = kind.equals("registry") ? "(registry)?" : kind;
        var type =
                "io\\.doudou\\.%1$s\\.(\\w+\\.)?(?i)%1$s%2$sPlugin"
                        .formatted(Pattern.quote(name), inClassName);
        return PluginSearch.BUILT_IN.stream().anyMatch(each -> each.matches(type));
    }
}
