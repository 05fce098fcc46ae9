package io.doudou.cli.upgrade;

import io.doudou.cli.project.Project;
import io.doudou.cli.upgrade.SearchedFile.Kind;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the lines of a project that a step concerns. {@code steps.txt} explains the notation. */
@FunctionalInterface
interface Detector {

    Stream<Place> find(ProjectText project);

    /** Reads searches with an operator between each two, from left to right. */
    static Detector of(List<String> words) {
        var last = search(words.getLast());
        if (words.size() == 1) {
            return last;
        }
        var first = of(words.subList(0, words.size() - 2));
        return switch (words.get(words.size() - 2)) {
            case "or" -> project -> Stream.concat(first.find(project), last.find(project));
            case "with" -> project -> last.isIn(project) ? first.find(project) : Stream.empty();
            case "without" -> project -> without(first.find(project), last.find(project));
            default -> throw new IllegalArgumentException("an operator is missing in " + words);
        };
    }

    private boolean isIn(ProjectText project) {
        return find(project).findAny().isPresent();
    }

    /** A remedy in the folder of one service does not help another. */
    private static Stream<Place> without(Stream<Place> places, Stream<Place> remedies) {
        var folders = remedies.map(remedy -> remedy.file().resolveSibling("")).toList();
        return places.filter(place -> folders.stream().noneMatch(place.file()::startsWith));
    }

    private static Detector search(String word) {
        var parts = word.split(":", 2);
        var pattern = parts.length == 2 ? parts[1] : "";
        return switch (parts[0]) {
            case "setting" -> setting(pattern);
            case "path" -> path(Pattern.compile(pattern));
            case "always" -> Searches::buildFile;
            case "gateway" -> Searches::gateways;
            case "gateway-filter" -> Searches::gatewayFilters;
            case "prefix-without" -> project -> Searches.prefixesWithout(pattern, project);
            case "env-above" -> Searches::unreadSettings;
            case "other-build-tool" -> Searches::otherBuildTool;
            case "generated-client" -> Searches::generatedClients;
            default ->
                    text(Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)), Pattern.compile(pattern));
        };
    }

    private static Detector setting(String pattern) {
        var parts = pattern.split("=", 2);
        var name = Pattern.compile(parts[0]).asMatchPredicate();
        var value = Pattern.compile(parts.length == 2 ? parts[1] : "").asPredicate();
        return project ->
                project.settings().stream()
                        .filter(it -> name.test(it.name()) && value.test(it.value()))
                        .map(Assignment::place);
    }

    private static Detector path(Pattern pattern) {
        return project ->
                project.paths().stream()
                        .filter(it ->
                                pattern.matcher(Project.relativePath(project.root(), it)).find())
                        .map(it -> new Place(it, 1, ""));
    }

    private static Detector text(Kind kind, Pattern pattern) {
        return project -> project.files(kind).flatMap(file -> file.find(pattern));
    }
}
