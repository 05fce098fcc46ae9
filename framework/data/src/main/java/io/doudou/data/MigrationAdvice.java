package io.doudou.data;

/** Replaces Flyway's advice, which names commands that a project does not have. */
final class MigrationAdvice {

    private static final String RESET =
            " A development database that the project owns starts empty after \"doudou db reset\".";

    private MigrationAdvice() {}

    static String inPlaceOfRepair(String message) {
        if (message.contains("no schema history table")) {
            return message.replaceFirst("(?s)\\s*Use baseline.*", "")
                    + " If the tables are those of the first migration, start once with"
                    + " FLYWAY_BASELINE_ON_MIGRATE=true in the environment."
                    + RESET;
        }
        if (!message.contains("failed validation")) {
            return message;
        }
        var findings =
                message.replaceAll(
                        "\\s*(Either revert|Please remove|If you removed|To ignore this|To allow"
                                + " executing|Need more flex).*",
                        "");
        return findings + "\n" + remedy(message) + RESET;
    }

    private static String remedy(String message) {
        if (message.contains("Detected failed")) {
            return "Correct the file, undo the statements of it that have run, and execute: delete"
                    + " from flyway_schema_history where not success;";
        }
        if (message.contains("not applied to database")) {
            return "A later migration has run already: give this one the next free version, or"
                    + " start once with FLYWAY_OUT_OF_ORDER=true in the environment.";
        }
        return "Bring back the file that this database has run, with \"git restore --source COMMIT"
                + " FILE\", and put the change into a new one: \"doudou ddl migration NAME\"."
                + " If another service uses this database, give each its own GDD_DB_URL.";
    }
}
