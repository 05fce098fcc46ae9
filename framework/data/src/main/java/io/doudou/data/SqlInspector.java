package io.doudou.data;

import java.util.Locale;
import java.util.regex.Pattern;

/** Extracts the operation and the table of an SQL statement. */
final class SqlInspector {

    private static final Pattern TABLE =
            Pattern.compile("(?i)\\b(?:from|into|update|join|table)\\s+([\\w.$\"`]+)");

    private SqlInspector() {}

    /** The first word, in lower case; empty when there is none. */
    static String operation(String sql) {
        var text = sql.stripLeading();
        int end = 0;
        while (end < text.length() && Character.isLetter(text.charAt(end))) {
            end++;
        }
        return text.substring(0, end).toLowerCase(Locale.ROOT);
    }

    /** The first table that the statement names, without quotes; empty when there is none. */
    static String table(String sql) {
        var table = TABLE.matcher(sql);
        return table.find() ? table.group(1).replaceAll("[\"`]", "") : "";
    }
}
