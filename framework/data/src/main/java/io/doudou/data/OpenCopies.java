package io.doudou.data;

import java.util.Optional;
import java.util.regex.Pattern;

/** Finds a table that a tenant's work creates, and that other tenants could then read. */
final class OpenCopies {

    /** Without Doudou's own tables, with which it compares and migrates a schema. */
    private static final Pattern CREATE =
            Pattern.compile(
                    "(?i)\\s*create\\s+(\\w+\\s+){0,3}table\\b(?!(\\s+if not exists)?\\W+doudou_)");

    private static final Pattern TEMPORARY_TABLE =
            Pattern.compile("(?i)\\s*create\\s+(\\w+\\s+){0,2}temp(orary)?\\s+table\\b");
    private static final Pattern ENDS_AT_COMMIT =
            Pattern.compile("(?i)\\bon\\s+commit\\s+(drop|delete)\\b");
    private static final Pattern SELECT = Pattern.compile("(?i)\\bselect\\b");

    private OpenCopies() {}

    static boolean createsTable(String sql) {
        return CREATE.matcher(sql).lookingAt();
    }

    /**
     * Why such a statement is refused.
     *
     * @param namesTenants whether it names a table with tenants
     */
    static Optional<String> problem(String sql, boolean namesTenants) {
        if (TEMPORARY_TABLE.matcher(sql).lookingAt()) {
            return ENDS_AT_COMMIT.matcher(sql).find()
                    ? Optional.empty()
                    : Optional.of(
                            "a temporary table stays with its connection, where the next tenant can"
                                    + " read it: write on commit drop, or create and drop it in"
                                    + " database.unchecked(() -> ...)");
        }
        return namesTenants && SELECT.matcher(sql).find()
                ? Optional.of(
                        "all tenants could read this copy of rows with tenants: give its table a"
                                + " record with @TenantId, or create it in database.unchecked(() ->"
                                + " ...)")
                : Optional.empty();
    }
}
