package io.doudou.text;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the imports that a reader needs to compile some lines of a Java file.
 *
 * <p>These are the file's own imports that the lines use. A test of the framework shares its
 * package with the types that it shows, so their imports are added; those of its fixtures are left
 * out, because users do not have them.
 */
final class Imports {

    private static final Pattern IMPORT = Pattern.compile("(?m)^import (static )?([\\w.]+);");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
    private static final Pattern DECLARED =
            Pattern.compile("\\b(?:class|record|interface|enum) +([A-Z]\\w*)");
    private static final Pattern NOT_CODE =
            Pattern.compile(
                    "(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'"
                            + "|//[^\\n]*|/\\*.*?\\*/");
    private static final Pattern UNQUALIFIED = Pattern.compile("(?<![\\w.]|::)[A-Za-z_]\\w*");
    private static final Pattern TYPE_FILE =
            Pattern.compile(".*/src/(main|test)/java/(io/doudou/.*)\\.java");

    private final Set<String> shipped;
    private final Set<String> fixtures;

    /** Both sets have qualified names of top-level types. */
    Imports(Set<String> shipped, Set<String> fixtures) {
        this.shipped = shipped;
        this.fixtures = fixtures;
    }

    static Imports ofSourceTree() {
        return new Imports(types("main"), types("test"));
    }

    /** The import statements and an empty line, static ones first; or nothing. */
    String neededBy(String lines, String source) {
        if (IMPORT.matcher(lines).find()) {
            return "";
        }
        var used = matches(UNQUALIFIED, code(lines), 0);
        var statements =
                Stream.concat(written(source), ofSamePackage(source, used))
                        .filter(name -> used.contains(name.substring(name.lastIndexOf('.') + 1)))
                        .distinct()
                        .sorted(Imports::staticFirst)
                        .map(name -> "import " + name + ";\n")
                        .collect(joining());
        return statements.isEmpty() ? "" : statements + "\n";
    }

    private Stream<String> written(String source) {
        return IMPORT.matcher(source)
                .results()
                .filter(found -> !isOfFixture(found.group(2)))
                .map(found -> (found.group(1) == null ? "" : "static ") + found.group(2));
    }

    private boolean isOfFixture(String name) {
        return fixtures.contains(name.replaceFirst("(\\.[A-Z]\\w*)\\..*", "$1"));
    }

    private Stream<String> ofSamePackage(String source, Set<String> used) {
        var own = matches(DECLARED, code(source), 1);
        var imported = matches(IMPORT, source, 2);
        return matches(PACKAGE, source, 1).stream()
                .flatMap(name ->
                        used.stream()
                                .filter(type -> !own.contains(type))
                                .filter(type -> !isAmong(type, imported))
                                .map(type -> name + "." + type))
                .filter(shipped::contains);
    }

    private static boolean isAmong(String type, Set<String> qualifiedNames) {
        return qualifiedNames.stream().anyMatch(name -> name.endsWith("." + type));
    }

    private static int staticFirst(String left, String right) {
        var order = Boolean.compare(right.startsWith("static "), left.startsWith("static "));
        return order != 0 ? order : left.compareTo(right);
    }

    private static String code(String text) {
        return NOT_CODE.matcher(text).replaceAll(" ");
    }

    private static Set<String> matches(Pattern pattern, String text, int group) {
        return pattern.matcher(text).results().map(found -> found.group(group)).collect(toSet());
    }

    private static Set<String> types(String sourceSet) {
        return SourceTree.java().stream()
                .flatMap(file -> TYPE_FILE.matcher(SourceTree.relative(file)).results())
                .filter(file -> file.group(1).equals(sourceSet))
                .map(Imports::qualifiedName)
                .collect(toSet());
    }

    private static String qualifiedName(MatchResult file) {
        return file.group(2).replace('/', '.');
    }
}
