package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.regex.Pattern;

/** Reports the files among the migrations that Flyway would pass over. */
final class SkippedMigrations {

    private static final Logger LOG = System.getLogger(Migrations.class.getName());

    private static final String BASELINE = "db/baseline.sql";
    private static final Pattern INVALID_NAME = Pattern.compile("(?i)name format: (.+?\\.sql)");
    private static final Pattern MEANT_AS_MIGRATION =
            Pattern.compile("(?i)(v[_.-]*\\d|r\\d*_|\\d).*");

    private SkippedMigrations() {}

    /** The files whose names Flyway has refused; none if it failed for another reason. */
    static List<String> misnamed(@Nullable Throwable failure) {
        return INVALID_NAME
                .matcher(String.valueOf(failure))
                .results()
                .map(name -> name.group(1))
                .toList();
    }

    /** Refuses files that were meant as migrations, and warns of other SQL files. */
    static void report(List<String> misnamed) {
        var message =
                "Flyway would never run %s: name a migration like V2__add_price.sql or R__views.sql, with two underscores, and keep other SQL files in another folder"
                        .formatted(String.join(", ", misnamed));
        if (misnamed.stream().anyMatch(MEANT_AS_MIGRATION.asMatchPredicate())) {
            throw new StatementRefused("the migrations were not applied: " + message, null);
        }
        LOG.log(Level.WARNING, "database: {0}", message);
    }

    /** Whether the old tables have a script of their own, so that every migration is a change. */
    static boolean hasBaseline(ClassLoader resources) {
        return resources.getResource(BASELINE) != null;
    }

    /** Warns of a migration whose state says that Flyway takes it for a part of the baseline. */
    static void warnIfBaselined(String script, String state) {
        if (state.equals("BELOW_BASELINE") || state.equals("BASELINE_IGNORED")) {
            LOG.log(
                    Level.WARNING,
                    "database: {0} has never run here, because Flyway takes its version for the"
                        + " baseline: give it the next free version, or move its SQL to {1} if the"
                        + " tables have these changes",
                    script,
                    BASELINE);
        }
    }
}
