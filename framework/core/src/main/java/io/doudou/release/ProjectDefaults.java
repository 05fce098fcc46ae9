package io.doudou.release;

import io.doudou.option.Option;
import io.doudou.option.Settings;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Objects;

/**
 * The release whose defaults the running program has. Every rule asks here, and the first of these
 * decides: the settings that are passed, those of the process, the program's classes. So code that
 * gets no settings, such as {@code Database.at}, has the same rules as the rest of its process.
 */
public final class ProjectDefaults {

    /**
     * The release whose defaults apply at run time. Empty: the {@code doudou.defaults} that the
     * program was compiled with. Set it to try newer defaults on one node, or in a program that is
     * compiled without Doudou's generator.
     */
    public static final Option<String> SETTING =
            Option.text("GDD_DEFAULTS", "")
                    .notSecret()
                    .where(ProjectDefaults::isValid, "this or an earlier release, such as 0.2.0");

    private ProjectDefaults() {}

    /** The defaults of the program with these settings. */
    public static ReleaseNumber of(Settings settings) {
        var text = settings.has(SETTING) ? settings.get(SETTING) : ofProcess();
        var chosen = ReleaseNumber.of(text.strip());
        return chosen.isPresent()
                ? chosen.get()
                : compiled(Thread.currentThread().getContextClassLoader());
    }

    /** The defaults of the program that has this class, on a thread that knows no program. */
    public static ReleaseNumber ofProgramWith(Class<?> type) {
        return ReleaseNumber.of(ofProcess().strip())
                .orElseGet(() -> compiled(type.getClassLoader()));
    }

    /**
     * Returns settings that name the defaults. The class path is then searched only once, and on
     * the thread that has the program's class loader.
     */
    public static Settings addTo(Settings settings) {
        return settings.has(SETTING) ? settings : settings.with(SETTING, of(settings).toString());
    }

    /** The setting in the command line, the environment or the files of this process. */
    private static String ofProcess() {
        try {
            return read(command().split(" "));
        } catch (IllegalArgumentException otherFlag) {
            // A program that passes no arguments to Doudou may have its own --defaults.
            return read(new String[0]);
        }
    }

    private static String read(String[] arguments) {
        return Settings.read(arguments, System.getenv(), Path.of("")).get(SETTING);
    }

    private static String command() {
        return System.getProperty("sun.java.command", "");
    }

    private static ReleaseNumber compiled(@Nullable ClassLoader ofProgram) {
        var loader = Objects.requireNonNullElse(ofProgram, ProjectDefaults.class.getClassLoader());
        var found = new CompiledDefaults(loader, command()).find();
        if (found.isUnnamed()) {
            UnnamedDefaults.warnOnce();
        }
        return isKnown(found.release()) ? found.release() : ReleaseNumber.current().orElseThrow();
    }

    private static boolean isValid(String text) {
        var release = ReleaseNumber.of(text.strip());
        return text.isBlank()
                || (release.isPresent() && (isKnown(release.get()) || isAnnounced(release.get())));
    }

    /** A release that only fixes faults may warn of the next one's rules, which a node can try. */
    private static boolean isAnnounced(ReleaseNumber release) {
        for (var rule : StricterRule.values()) {
            if (rule.since().equals(release)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isKnown(ReleaseNumber release) {
        return !release.isAfter(ReleaseNumber.current().orElse(release));
    }
}
