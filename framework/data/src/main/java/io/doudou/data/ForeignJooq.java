package io.doudou.data;

import io.doudou.data.Column.Trait;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Refuses the writes of a jOOQ context that the program has made itself. They look like those of
 * {@link Database#jooq}, but lack its {@link UpdateRules}. Thread-safe.
 */
final class ForeignJooq {

    /** jOOQ wraps each connection and statement in a class of this package. */
    private static final String WRAPPERS = "org.jooq.tools.jdbc.";

    private static final int FRAMES_MAX = 24;
    private static final Pattern WRITTEN =
            Pattern.compile("(?i)\\b(?:update|into)\\s+(?:[^\\s.(]+\\.)?[\"`]?([\\p{L}\\p{N}_$]+)");

    private final Set<String> withRules = ConcurrentHashMap.newKeySet();
    private final CallSiteWarnings warnings;
    private final boolean isStrict;

    ForeignJooq(CallSiteWarnings warnings, Settings settings) {
        this.warnings = warnings;
        this.isStrict = StricterRule.RULES_IN_STATEMENTS.binds(settings);
    }

    /** Notes the table of a DAO. */
    void add(String table, List<Column<?>> columns) {
        if (columns.stream()
                .anyMatch(it -> it.is(Trait.VERSION) || it.isStamp() || it.hasConstraints())) {
            withRules.add(TenantExposure.bare(table));
        }
    }

    /** Checks a write on a connection that {@link Database#jooq} has not borrowed. */
    void check(String sql) {
        if (!withRules.isEmpty()) {
            WRITTEN.matcher(sql)
                    .results()
                    .map(it -> it.group(1).toLowerCase(Locale.ROOT))
                    .filter(withRules::contains)
                    .findFirst()
                    .filter(_ -> isCalledByJooq())
                    .ifPresent(this::report);
        }
    }

    private static boolean isCalledByJooq() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.limit(FRAMES_MAX)
                                .anyMatch(it -> it.getClassName().startsWith(WRAPPERS)));
    }

    private void report(String table) {
        var problem =
                "a DSLContext of your own would skip the version, audit columns or constraints of %s: use database.jooq(), or keep them yourself, in database.unchecked(() -> ...)"
                        .formatted(table);
        if (isStrict) {
            throw new StatementRefused(problem, null);
        }
        warnings.warn(problem + " (an error from doudou.defaults 0.6.0 on)");
    }
}
