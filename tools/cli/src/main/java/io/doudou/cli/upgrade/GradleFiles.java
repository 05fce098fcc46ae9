package io.doudou.cli.upgrade;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.project.Failure;
import io.doudou.release.StricterRule;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scripts, properties and version catalogs of a Gradle build. Scripts are programs, so only the
 * usual forms are understood, and others are refused.
 */
final class GradleFiles implements BuildFiles {

    private static final Pattern FILE_NAME =
            Pattern.compile(".*\\.gradle(\\.kts)?|gradle\\.properties|.*\\.versions\\.toml");

    private static final String VERSION = "(\\d[\\w.+-]*+)";

    /** {@code "io.doudou:doudou-bom:0.1.0"}, or {@code version = "0.1.0"} later in the line. */
    private static final Pattern LITERAL =
            Pattern.compile(
                    "[\"']io\\.doudou(?::doudou[\\w-]*+:|[:\"'].*?\\bversion\\s*[=:]\\s*[\"'])"
                            + VERSION);

    /** {@code "io.doudou:doudou-bom:$name"}, or {@code version.ref = "name"} in a catalog. */
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "[\"']io\\.doudou(?::doudou[\\w-]*+:\\$\\{?|[:\"'].*?\\bversion\\.ref\\s*=\\s*\")([\\w.-]++)");

    private static final Pattern DEFAULTS =
            Pattern.compile("-A" + Pattern.quote(StricterRule.PROPERTY) + "=" + VERSION);

    private final Map<Path, FileText> files = new LinkedHashMap<>();

    GradleFiles(Path root) {
        for (var file : ProjectFiles.below(root)) {
            if (FILE_NAME.matcher(String.valueOf(file.getFileName())).matches()) {
                files.put(file, FileText.of(ProjectFiles.read(file)));
            }
        }
    }

    @Override
    public Set<String> versions() {
        return versionPatterns().flatMap(this::values).collect(Collectors.toSet());
    }

    @Override
    public Set<String> defaults() {
        return values(DEFAULTS).collect(Collectors.toSet());
    }

    @Override
    public void setVersion(String version) {
        versionPatterns().toList().forEach(pattern -> set(pattern, version));
    }

    @Override
    public boolean setDefaults(String release) {
        set(DEFAULTS, release);
        return !defaults().isEmpty();
    }

    private Stream<Pattern> versionPatterns() {
        return Stream.concat(
                Stream.of(LITERAL), values(REFERENCE).distinct().map(this::definition));
    }

    /** Finds {@code name = "0.1.0"} in a script, a catalog or a properties file. */
    private Pattern definition(String name) {
        var pattern =
                Pattern.compile(
                        "(?m)^[ \\t]*+(?:val +|def +|ext\\.)?"
                                + Pattern.quote(name)
                                + "[ \\t]*=[ \\t]*[\"']?"
                                + VERSION);
        boolean isOwn = name.regionMatches(true, 0, "doudou", 0, "doudou".length());
        if (!isOwn || values(pattern).findAny().isEmpty()) {
            throw new Failure(
                    "cannot change the version of Doudou, which comes from '%s'".formatted(name),
                    List.of(
                            "Define it as doudouVersion in gradle.properties, or change it by"
                                    + " hand."));
        }
        return pattern;
    }

    private Stream<String> values(Pattern pattern) {
        return files.values().stream()
                .flatMap(file -> pattern.matcher(file.text()).results())
                .map(match -> match.group(1));
    }

    private void set(Pattern pattern, String value) {
        files.replaceAll(
                (_, file) -> {
                    var changed = file;
                    List<MatchResult> matches = pattern.matcher(file.text()).results().toList();
                    for (var match : matches.reversed()) {
                        changed = changed.replace(match.start(1), match.end(1), value);
                    }
                    return changed;
                });
    }

    @Override
    public String defaultsStep(String release) {
        return "Add to the build script: tasks.compileJava { options.compilerArgs.add(\"-A%s=%s\") }"
                .formatted(StricterRule.PROPERTY, release);
    }

    @Override
    public String buildCommand() {
        return "gradle build";
    }

    @Override
    public Map<Path, FileText> files() {
        return new LinkedHashMap<>(files);
    }
}
