package io.doudou.cli.project;

import io.doudou.option.TextFile;
import io.doudou.release.ReleaseNumber;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A single-file program without a project. It declares additional libraries in comments, as in
 * JBang: {@code //DEPS group:artifact:version}. {@code // DEFAULTS RELEASE} names its defaults.
 *
 * @param path the absolute path
 * @param text the source text
 * @param libraries in the order of the comments
 */
public record JavaFile(Path path, String text, List<Coordinates> libraries) {

    private static final String DEPENDENCIES = "//DEPS ";

    /** Formatters add the space. Without a number, the line is an ordinary comment. */
    private static final Pattern DEFAULTS =
            Pattern.compile("\\h*//\\h*DEFAULTS\\h+(\\d.*?)\\h*(?://.*)?");

    /** Commas and spaces separate libraries, except within a version range. */
    private static final Pattern WORD =
            Pattern.compile("(?:" + Coordinates.RANGES + "|[^,;\\s])++");

    /** A property with a default, which is its value, because nothing sets properties. */
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{[\\w.-]+:([^}]+)}");

    /** JBang directives that are not supported. */
    private static final Pattern UNSUPPORTED =
            Pattern.compile("//(REPOS|SOURCES|FILES|JAVA_OPTIONS|JAVAC_OPTIONS|MAIN) .*");

    /**
     * Reads a file in UTF-8, or in UTF-16 with a byte-order mark.
     *
     * @throws Failure when it is missing or unreadable, or a comment names no library
     */
    public static JavaFile read(Path path) {
        if (!Files.isRegularFile(path)) {
            throw Failure.usageError(notAFileMessage(path));
        }
        try {
            return of(path, TextFile.read(path));
        } catch (CharacterCodingException broken) {
            throw new Failure(path + " is not UTF-8", broken);
        } catch (IOException broken) {
            throw new Failure("cannot read " + path + ": " + broken.getMessage(), broken);
        }
    }

    private static String notAFileMessage(Path path) {
        if (!Files.isDirectory(path)) {
            return "there is no file " + path;
        }
        return Files.isRegularFile(path.resolve("pom.xml"))
                ? path + " is a project; start it there: doudou svc run -w"
                : path + " is a folder; name the Java file in it";
    }

    private static JavaFile of(Path path, String text) {
        var libraries = new ArrayList<Coordinates>();
        var lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(DEPENDENCIES)) {
                var position = path.getFileName() + ":" + (i + 1);
                for (var word : words(lines.get(i))) {
                    libraries.add(Coordinates.of(word, position).inOwnRelease());
                }
            }
        }
        // Only Java's own launcher skips a shebang.
        var source = text.startsWith("#!") ? "//" + text.substring(2) : text;
        var file = new JavaFile(path, source, List.copyOf(libraries));
        var _ = file.defaults(); // Reported like a wrong library, before anything is compiled.
        return file;
    }

    private static List<String> words(String line) {
        var list = line.substring(DEPENDENCIES.length() - 1).replaceFirst("\\s//.*", "");
        return WORD.matcher(PROPERTY.matcher(list).replaceAll("$1"))
                .results()
                .map(word -> word.group().replaceAll("\\s", ""))
                .toList();
    }

    /**
     * The release whose defaults the file names.
     *
     * @throws Failure when it names several, or none that this command knows
     */
    public Optional<ReleaseNumber> defaults() {
        var lines = text.lines().map(DEFAULTS::matcher).filter(Matcher::matches).toList();
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        var own = ReleaseNumber.current().orElseThrow();
        var named = ReleaseNumber.of(lines.getFirst().group(1).strip());
        if (lines.size() > 1 || named.isEmpty() || named.get().isAfter(own)) {
            throw new Failure(
                    "%s: write one line // DEFAULTS with a release of Doudou up to %s"
                            .formatted(path.getFileName(), own));
        }
        return named;
    }

    /** Warnings about directives that have no effect. */
    public List<String> directiveWarnings() {
        var directives =
                text.lines()
                        .map(UNSUPPORTED::matcher)
                        .filter(Matcher::matches)
                        .map(comment -> "//" + comment.group(1) + " has no effect");
        var versions =
                text.lines()
                        .filter(line -> line.startsWith(DEPENDENCIES))
                        .flatMap(line -> words(line).stream())
                        .filter(word -> Coordinates.of(word, "").isOfOtherRelease())
                        .map(word ->
                                "the version of "
                                        + word
                                        + " has no effect, because a file runs with the"
                                        + " command's release; remove it");
        return Stream.concat(directives, versions)
                .map(it -> path.getFileName() + ": " + it)
                .toList();
    }

    /** The file name without its extension, as a class name. */
    public String name() {
        return String.valueOf(path.getFileName()).replaceFirst("\\.java$", "");
    }

    /** The source for the compiler, which then accepts public types in a file of any name. */
    public SourceText source() {
        return SourceText.singleFile(path, text);
    }
}
