package io.doudou.generator.model;

import java.util.function.Predicate;

/** Makes a name unique by a number at its end. */
public final class UniqueNames {

    private UniqueNames() {}

    /** Tries the name, then the name with the separator and 2, 3, ... until a claim succeeds. */
    public static String of(String name, String separator, Predicate<String> claim) {
        var unique = name;
        for (int i = 2; !claim.test(unique); i++) {
            unique = name + separator + i;
        }
        return unique;
    }
}
