package io.doudou.data;

import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.wiring.local.LocalPostgres;

import java.lang.System.Logger.Level;

/**
 * Lets a service start under {@code doudou run} while a migration is being typed. Only on the
 * project's own database, where the command takes back what the draft has changed.
 */
final class DraftMigration {

    /** The command sets this system property in the processes of its services. */
    private static final String UNDER_RUN = "doudou.reloading";

    private DraftMigration() {}

    /** Logs the failure of a draft, and throws any other. */
    static void tolerate(StatementRefused failure, Settings settings) {
        if (!Boolean.getBoolean(UNDER_RUN)
                || !isOfScript(failure)
                || !isOwned(settings)
                || !StricterRule.SCHEMA_AGREEMENT.binds(settings)) {
            throw failure;
        }
        Logs.DATABASE.log(
                Level.ERROR,
                "the service runs without a migration until you correct and save its file; {0}",
                failure.getMessage());
    }

    /** H2 cannot roll a script back, so Flyway remembers the failure at later starts. */
    private static boolean isOfScript(StatementRefused failure) {
        var message = String.valueOf(failure.getMessage());
        return String.valueOf(failure.getCause()).contains("FlywayMigrateException")
                || message.contains("Unable to parse statement")
                || message.contains("Detected failed");
    }

    private static boolean isOwned(Settings settings) {
        var url = settings.get(DatabaseOptions.URL).strip();
        return url.isEmpty()
                ? settings.get(DatabaseOptions.HOST).isBlank()
                : LocalPostgres.database(url).isPresent();
    }
}
