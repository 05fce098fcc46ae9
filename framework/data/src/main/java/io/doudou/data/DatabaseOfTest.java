package io.doudou.data;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.wiring.local.TemporaryDatabase;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Keeps a test away from the development database, however it starts its application. */
final class DatabaseOfTest {

    private DatabaseOfTest() {}

    /** Whether a test would open the database of development, and is to get a temporary one. */
    static boolean isNeeded(Settings settings) {
        return isNeeded(
                settings,
                settings.get(DatabaseOptions.URL).isBlank()
                        ? DatabaseOptions.HOST
                        : DatabaseOptions.URL);
    }

    /** The same for the database whose address is in this option. */
    static boolean isNeeded(Settings settings, Option<String> address) {
        if (!namesDevelopment(settings, address) || !isInTest()) {
            return false;
        }
        boolean binds = StricterRule.ONE_WAY_TO_TEST.binds(settings);
        if (!binds) {
            Logs.DATABASE.log(
                    Level.WARNING,
                    "this test opens the development database, and may change its rows: use"
                            + " TestSystem, or set doudou.defaults to 0.6.0 for a temporary one");
        }
        return binds;
    }

    /** The temporary database of a service in a {@code TestSystem} that needs another kind. */
    static Optional<DatabaseAddress> ofOwnKind(Settings settings) {
        var usual = settings.get(DatabaseOptions.URL);
        var own = TemporaryDatabase.ofService(usual, OwnMigrations::folderOfCaller);
        return own.equals(usual)
                ? Optional.empty()
                : Optional.of(new DatabaseAddress(own, "", "").forPool());
    }

    /** The default file, or the address in {@code .env}; not one that was chosen for the test. */
    private static boolean namesDevelopment(Settings settings, Option<String> address) {
        return settings.get(address).isBlank()
                || settings.list(List.of(address)).getFirst().origin().matches("(.*[ /])?\\.env");
    }

    /**
     * A library on the class path would prove nothing, and a program that is taken for a test loses
     * its rows. So only a running test counts, on any thread.
     */
    private static boolean isInTest() {

        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .map(StackTraceElement::getClassName)
                .anyMatch(it -> it.startsWith("org.junit.") || it.startsWith("org.testng."));
    }
}
