package io.doudou.release;

import java.lang.System.Logger.Level;

/** The warning for a program that names no defaults. The JVM runs its initializer only once. */
final class UnnamedDefaults {

    static {
        System.getLogger(ProjectDefaults.class.getName())
                .log(
                        Level.WARNING,
                        "the program names no defaults, so it has the rules of Doudou {0}. For the"
                            + " current rules, set doudou.defaults to {1} under doudou-parent, give"
                            + " the compiler of another build -Adoudou.defaults={1}, or write //"
                            + " DEFAULTS {1} in a single file. To keep the old rules, name {0}",
                        ReleaseNumber.FIRST,
                        ReleaseNumber.current().orElse(ReleaseNumber.FIRST));
    }

    private UnnamedDefaults() {}

    static void warnOnce() {
        // The first call initializes the class.
    }
}
