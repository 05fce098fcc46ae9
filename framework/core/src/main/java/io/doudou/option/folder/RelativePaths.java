package io.doudou.option.folder;

import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the paths of a settings file absolute, for a program that was started outside of its
 * folder. A JVM cannot change its working directory.
 */
public record RelativePaths(Path home) {

    /** These name a file that is read; some may also hold a word, such as {@code default}. */
    private static final Pattern INPUT =
            Pattern.compile(
                    "GDD_\\w+_(CERTIFICATE|TLS_KEY|TRUST|STATIC|PROPERTIES|CREDENTIALS|FILE)");

    private static final Pattern OUTPUT =
            Pattern.compile("GDD_(LOG_PATH|MEM_MEMBERS_FILE|HTTP_UPLOAD_FOLDER)");

    /** A colon follows a drive, or a word such as {@code mem}. */
    private static final Pattern DATABASE_FILE =
            Pattern.compile("^(jdbc:(?:h2|sqlite):(?:file:)?)(?![/\\\\~:;?]|\\w+:|$)(?:\\./)?");

    public Map<String, String> resolve(Map<String, String> variables) {
        var resolved = new LinkedHashMap<>(variables);
        resolved.replaceAll(this::resolve);
        return resolved;
    }

    private String resolve(String name, String value) {
        if (name.equals("GDD_DB_URL")) {
            var folder = Matcher.quoteReplacement(home + File.separator);
            return DATABASE_FILE.matcher(value).replaceFirst("$1" + folder);
        }
        var file = new File(home.toFile(), value);
        boolean isPath =
                OUTPUT.matcher(name).matches() || (INPUT.matcher(name).matches() && file.exists());
        return isPath && !value.isBlank() && !new File(value).isAbsolute() ? file.getPath() : value;
    }
}
