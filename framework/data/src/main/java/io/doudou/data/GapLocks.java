package io.doudou.data;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Notices a transaction that may be written for the gap locks of MySQL and MariaDB: it locks rows
 * of a table, and then inserts there. Read committed has no such locks. Not thread-safe.
 */
final class GapLocks implements StatementListener {

    private static final String TABLE = "(?:[`\\w]+\\.)?`?(\\w+)";
    private static final Pattern LOCK =
            Pattern.compile("(?i)\\b(for (update|share)|lock in share mode)\\b");
    private static final Pattern SOURCE = Pattern.compile("(?i)\\bfrom\\s+" + TABLE);
    private static final Pattern INSERT = Pattern.compile("(?i)\\binsert\\s+into\\s+" + TABLE);

    private final CallSiteWarnings warnings;
    private final Set<String> locked = new HashSet<>();

    GapLocks(CallSiteWarnings warnings) {
        this.warnings = warnings;
    }

    static boolean isLock(String sql) {
        return LOCK.matcher(sql).find();
    }

    /**
     * Notes a query of the program that locks. A DAO locks only by key, which also guards its
     * insert.
     */
    void add(String sql) {
        SOURCE.matcher(sql)
                .results()
                .forEach(it -> locked.add(it.group(1).toLowerCase(Locale.ROOT)));
    }

    @Override
    public Run begin(Execution execution) {
        check(execution.sql());
        return _ -> {};
    }

    void check(String sql) {
        var insert = INSERT.matcher(sql);
        if (insert.find() && locked.contains(insert.group(1).toLowerCase(Locale.ROOT))) {
            warnings.warn(
                    "a transaction locks rows of %s and then inserts there, but at read committed no lock keeps another from inserting too: use a unique index, lock a row that exists, or choose a level with Transaction.isolated"
                            .formatted(insert.group(1)));
        }
    }
}
