package io.doudou.cli.upgrade;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.release.StricterRule;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scripts, properties and version catalogs of a Gradle build. Scripts are programs, so only the
 * usual forms are changed. Any other statement with Doudou's group and an old version is reported.
 */
final class GradleFiles implements BuildFiles {

    private static final Pattern FILE_NAME =
            Pattern.compile(".*\\.(gradle|kts|kt|groovy|toml)|gradle\\.properties");

    private static final String VERSION = "(\\d+\\.\\d[\\w.+-]*+)";
    private static final String GROUP = "[\"']io\\.doudou(?=[:\"'])";
    private static final String MODULE = ":doudou[\\w${}-]*+:";

    /** The rest of a line that may have the arguments or keys of one dependency. */
    private static final String SAME_DEPENDENCY = "[^;(){}\\r\\n]*?";

    /** {@code "io.doudou:doudou-bom:0.1.0"}, or {@code version = "0.1.0"} later in the line. */
    private static final Pattern LITERAL =
            Pattern.compile(
                    GROUP
                            + "(?:"
                            + MODULE
                            + "|"
                            + SAME_DEPENDENCY
                            + "\\bversion\\s*[=:]\\s*[\"'])"
                            + VERSION);

    /** The name in {@code :$name}, {@code :" + name}, {@code version.ref = "name"} and the like. */
    private static final Pattern REFERENCE =
            Pattern.compile(
                    GROUP
                            + "(?:"
                            + MODULE
                            + "(?:\\$\\{?|[\"']\\s*\\+\\s*)"
                            + "|"
                            + SAME_DEPENDENCY
                            + "\\bversion(?:\\.ref\\s*=\\s*\"|\\s*[=:]\\s*(?:\"\\$\\{?)?)"
                            + "|.*?\\buseVersion[ (]+(?:\"\\$\\{?)?)"
                            + "(?:(?:project|rootProject|ext)\\.)*(?:(?:findP|p)roperty\\([\"'])?"
                            + "([a-zA-Z][\\w.-]*+)");

    private static final String OWN_NAME = "(?i:doudou(?:[._-]?version)?)";

    private static final Pattern ANY_MENTION = Pattern.compile(GROUP);
    private static final Pattern QUOTED_VERSION = Pattern.compile("[\"']" + VERSION + "[\"']");
    private static final Pattern OUTSIDE =
            Pattern.compile("\\bincludeFlat\\b|\\b(?:projectDir|includeBuild)\\b.*\\.\\./");

    private static final Pattern DEFAULTS =
            Pattern.compile("-A" + Pattern.quote(StricterRule.PROPERTY) + "=" + VERSION);

    private final List<GradleText> files = new ArrayList<>();

    GradleFiles(Path root) {
        for (var file : ProjectFiles.below(root)) {
            if (FILE_NAME.matcher(String.valueOf(file.getFileName())).matches()) {
                files.add(new GradleText(file, FileText.of(FileTree.read(file))));
            }
        }
    }

    @Override
    public Set<String> versions() {
        return versionPatterns().stream().flatMap(this::values).collect(Collectors.toSet());
    }

    @Override
    public Set<String> defaults() {
        return values(DEFAULTS).collect(Collectors.toSet());
    }

    @Override
    public void setVersion(String version) {
        versionPatterns().forEach(pattern -> files.replaceAll(file -> file.with(pattern, version)));
    }

    @Override
    public boolean setDefaults(String release) {
        files.replaceAll(file -> file.with(DEFAULTS, release));
        return !defaults().isEmpty();
    }

    private List<Pattern> versionPatterns() {
        var names = new LinkedHashSet<>(List.of(OWN_NAME));
        for (var file : files) {
            file.find(REFERENCE).forEach(reference -> names.add(variable(file, reference)));
        }
        names.forEach(this::checkOtherUse);
        return Stream.concat(Stream.of(LITERAL), names.stream().map(GradleFiles::definition))
                .toList();
    }

    /** The pattern of a variable's name. In scripts, any other name may have several meanings. */
    private String variable(GradleText file, MatchResult reference) {
        var name = reference.group(1);
        var pattern = name.matches(OWN_NAME) ? OWN_NAME : Pattern.quote(name);
        boolean isUnique = name.matches(OWN_NAME) || file.isCatalog();
        if (!isUnique || values(definition(pattern)).findAny().isEmpty()) {
            throw new Failure(
                    "%s: cannot change the version of Doudou, which comes from '%s'"
                            .formatted(file.position(reference), name),
                    List.of("Call it doudouVersion, and define it within this project."));
        }
        return pattern;
    }

    /** Finds {@code name = "0.1.0"} in a script, a catalog or a properties file. */
    private static Pattern definition(String name) {
        return Pattern.compile(
                "(?:(?<![\\w:-])"
                        + name
                        + "[ \\t]*[=:][ \\t]*(?:\\{\\s*(?:strictly|require)\\s*=\\s*)?[\"']?"
                        + "|\\bversion\\([\"']"
                        + name
                        + "[\"'],\\s*[\"'])"
                        + VERSION);
    }

    private void checkOtherUse(String name) {
        var use =
                Pattern.compile(
                        "(?m)(?:[\"'](?!io\\.doudou:)[\\w.-]+:[\\w.-]+:\\$\\{?"
                            + "|^(?!.*io\\.doudou).*\\b(?:module|group|id)\\b.*\\bversion\\.ref\\s*=\\s*\""
                            + "|^version\\s*=\\s*(?:\"\\$\\{?)?)"
                                + name
                                + "(?![\\w.-])");
        for (var file : files) {
            var matches = file.find(use);
            if (!matches.isEmpty()) {
                throw BuildFiles.sharedVersion(file.position(matches.getFirst()));
            }
        }
    }

    private Stream<String> values(Pattern pattern) {
        return files.stream().flatMap(file -> file.find(pattern).stream()).map(it -> it.group(1));
    }

    @Override
    public List<Leftover> leftovers(String version) {
        var found = new ArrayList<Leftover>();
        for (var file : files) {
            for (var mention : file.find(ANY_MENTION)) {
                QUOTED_VERSION
                        .matcher(file.statementAt(mention.start()))
                        .results()
                        .map(match -> match.group(1))
                        .filter(old -> Versions.isEarlier(old, version))
                        .findFirst()
                        .ifPresent(old ->
                                found.add(
                                        Leftover.at(
                                                file.path(), file.file(), mention.start(), old)));
            }
        }
        return found;
    }

    @Override
    public List<String> steps() {
        return files.stream()
                .flatMap(file -> file.find(OUTSIDE).stream().map(file::position))
                .map(place ->
                        "Upgrade the projects outside this folder that " + place + " includes.")
                .toList();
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
        var texts = new LinkedHashMap<Path, FileText>();
        files.forEach(file -> texts.put(file.path(), file.file()));
        return texts;
    }
}
