package io.doudou.cli.table;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces Flyway's placeholders. The built-in ones describe the scratch database. */
final class Placeholders {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([\\w:]+)}");

    private final Map<String, String> environment;
    private final Map<String, String> builtIn = new HashMap<>();

    Placeholders(Connection scratch, Map<String, String> environment) throws SQLException {
        this.environment = environment;
        // SQLite's driver names neither, and a schema of MySQL is a database.
        var database = Objects.requireNonNullElse(scratch.getCatalog(), "main");
        builtIn.put("FLYWAY:DATABASE", database);
        builtIn.put(
                "FLYWAY:DEFAULTSCHEMA", Objects.requireNonNullElse(scratch.getSchema(), database));
        builtIn.put("FLYWAY:USER", Objects.toString(scratch.getMetaData().getUserName(), ""));
        builtIn.put(
                "FLYWAY:TABLE", environment.getOrDefault("FLYWAY_TABLE", "flyway_schema_history"));
        builtIn.put("FLYWAY:ENVIRONMENT", "default");
        builtIn.put("FLYWAY:WORKINGDIRECTORY", ".");
        // Any time will do, and a fixed one gives the same plan each time.
        builtIn.put("FLYWAY:TIMESTAMP", "2000-01-01 00:00:00");
    }

    /** The script with the values; a placeholder without one stays. */
    String replace(String file, String script) {
        return PLACEHOLDER
                .matcher(script)
                .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), file)));
    }

    private String value(String name, String file) {
        var key = name.toUpperCase(Locale.ROOT);
        var own = environment.getOrDefault("FLYWAY_PLACEHOLDERS_" + key, "${" + name + "}");
        return key.equals("FLYWAY:FILENAME") ? file : builtIn.getOrDefault(key, own);
    }
}
