package io.doudou.cli.upgrade;

import io.doudou.cli.project.GradleFolder;
import io.doudou.cli.project.Repository;
import io.doudou.cli.upgrade.SearchedFile.Kind;
import io.doudou.option.SettingsFiles;
import io.doudou.release.StricterRule;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The searches of {@code steps.txt} that need more than a pattern. */
final class Searches {

    private static final Pattern GATEWAY = Pattern.compile("\\bGateway\\s*(\\.|::)\\s*on\\b");
    private static final Pattern MAIN = Pattern.compile("\\b(void|fun)\\s+main\\s*\\(");
    private static final Pattern APPLICATION = Pattern.compile("\\bio\\.doudou\\.(app|gateway)\\.");

    /** A lambda with one parameter filters a stream or an optional value. */
    private static final Pattern FILTER =
            Pattern.compile("\\.filter\\s*[({](?!\\s*\\w+\\s*->)|::filter\\b");

    private static final Pattern PREFIX =
            Pattern.compile(
                    "(?:^|,)\\s*(?<path>/[^\\s=,]*)\\s*=\\s*(?<target>[^\\s,\"']+)(?<words>[^,]*)");

    private Searches() {}

    /** The project's first build file, for a step that no line can show. */
    static Stream<Place> buildFile(ProjectText project) {
        return project
                .files(Kind.BUILD)
                .map(SearchedFile::path)
                .min(Comparator.comparingInt(Path::getNameCount).thenComparing(file -> file))
                .map(file -> new Place(file, 1, ""))
                .stream();
    }

    static Stream<Place> gateways(ProjectText project) {
        return project.files(Kind.JAVA).flatMap(file -> file.find(GATEWAY));
    }

    /** The filters of gateways, and those of libraries that a gateway may use. */
    static Stream<Place> gatewayFilters(ProjectText project) {
        var gateways = modulesWith(GATEWAY, project);
        var programs = modulesWith(MAIN, project);
        return project.files(Kind.JAVA)
                .filter(file -> !gateways.isEmpty() && file.has(APPLICATION))
                .filter(file ->
                        gateways.contains(file.module()) || !programs.contains(file.module()))
                .flatMap(file -> file.find(FILTER));
    }

    private static List<Path> modulesWith(Pattern pattern, ProjectText project) {
        return project.files(Kind.JAVA)
                .filter(it -> it.has(pattern))
                .map(SearchedFile::module)
                .toList();
    }

    /** The prefixes that lack a word. Any may lead to a Doudou program of another project. */
    static Stream<Place> prefixesWithout(String word, ProjectText project) {
        return project.settings().stream()
                .filter(setting -> setting.name().equals("GDD_GATEWAY_PREFIXES"))
                .flatMap(setting -> entriesWithout(word, setting));
    }

    private static Stream<Place> entriesWithout(String word, Assignment setting) {
        var place = setting.place();
        var entries = PREFIX.matcher(setting.value()).results().toList();
        if (entries.isEmpty()) {
            return Stream.of(place); // The value comes from elsewhere.
        }
        return entries.stream()
                .filter(entry -> !List.of(entry.group("words").split("\\W+")).contains(word))
                .map(entry -> new Place(place.file(), place.line(), withoutAddress(entry)));
    }

    /** An address may have a password. */
    private static String withoutAddress(MatchResult entry) {
        var target = entry.group("target");
        return entry.group("path") + (target.matches("[\\w.-]+") ? "=" + target : "");
    }

    /** The {@code .env} files with values that a program misses only because of its defaults. */
    static Stream<Place> unreadSettings(ProjectText project) {
        var programs = modulesWith(MAIN, project).stream().map(SettingsFiles::new).toList();
        return project.paths().stream()
                .filter(ProjectText::isEnvFile)
                .filter(file -> programs.stream().anyMatch(program -> misses(program, file)))
                .map(file -> new Place(file, 1, ""));
    }

    private static boolean misses(SettingsFiles program, Path file) {
        var profile = String.valueOf(file.getFileName()).replaceFirst("\\.env\\.?", "");
        return program.warnings(profile).stream()
                .filter(warning -> warning.startsWith(program.label(file) + " "))
                .anyMatch(warning -> warning.contains(StricterRule.PROPERTY));
    }

    /** The Gradle builds with Doudou in the project's parent folder, if that has Maven's too. */
    static Stream<Place> otherBuildTool(ProjectText project) {
        return Repository.gradleBesideMaven(project.root().resolve("..").normalize()).stream()
                .flatMap(build -> GradleFolder.script(build).stream())
                .map(script -> new Place(script, 1, ""));
    }

    /** The interfaces that {@code svc http client} has written. */
    static Stream<Place> generatedClients(ProjectText project) {
        var remote = Pattern.compile("@Remote\\b");
        return project.files(Kind.JAVA)
                .filter(file ->
                        file.content().text().startsWith("// Written by \"doudou svc http client"))
                .flatMap(file -> file.find(remote));
    }
}
