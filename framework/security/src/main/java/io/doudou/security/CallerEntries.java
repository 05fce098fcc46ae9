package io.doudou.security;

import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits a setting that lists callers with their roles. Any word at the end of an entry is a role,
 * so a forgotten comma or a comment would give a caller the wrong rights.
 */
final class CallerEntries {

    private static final Pattern COMMENT = Pattern.compile("^#|\\R\\h*#|\\h#\\h");

    private CallerEntries() {}

    /**
     * @param afterName the character that follows a caller's name
     * @throws IllegalArgumentException naming the option, and no secret
     */
    static List<String> of(Settings settings, Option<String> option, char afterName) {
        var entries = LoginOptions.parts(settings.get(option));
        for (int i = 0; i < entries.size(); i++) {
            var entry = entries.get(i);
            var which = "entry %s of %s".formatted(i + 1, option.key());
            if (COMMENT.matcher(entry).find()) {
                throw new IllegalArgumentException(
                        which + " has a comment, which is not supported; delete it");
            }
            if (entry.lines().skip(1).anyMatch(line -> line.indexOf(afterName) >= 0)) {
                throw new IllegalArgumentException(
                        which
                                + " has several lines; write each entry on one line, and end it"
                                + " with a comma");
            }
        }
        return entries;
    }
}
