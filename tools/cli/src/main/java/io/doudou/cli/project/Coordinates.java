package io.doudou.cli.project;

import static java.util.Objects.requireNonNullElse;

import io.doudou.release.Release;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Maven coordinates: {@code group:artifact:version:classifier@type}. Libraries in Doudou's BOM need
 * no version.
 *
 * @param version a version or a range; empty for the version in the BOM
 * @param classifier usually empty
 * @param type {@code jar}, or {@code pom} for a BOM
 */
public record Coordinates(
        String group, String artifact, String version, String classifier, String type) {

    private static final String NAME = "([\\w.-]+)";

    private static final String RANGE = "[\\[(][\\w.+, -]++[\\])]";

    /** One of Maven's version ranges, or several: {@code [1.1,1.3)}. */
    static final String RANGES = RANGE + "(?:," + RANGE + ")*+";

    private static final Pattern SYNTAX =
            Pattern.compile(
                    NAME
                            + ":"
                            + NAME
                            + "(?::([\\w.+-]+|"
                            + RANGES
                            + "))?(?::"
                            + NAME
                            + ")?(?:@"
                            + NAME
                            + ")?");

    /**
     * Parses coordinates.
     *
     * @param position the source position, for error messages
     * @throws Failure if they are not valid
     */
    public static Coordinates of(String text, String position) {
        var match = SYNTAX.matcher(text);
        if (!match.matches()) {
            var message = position + ": '" + text + "' names no library";
            throw new Failure(
                    message, List.of("Write //DEPS group:artifact:version, several with spaces."));
        }
        return new Coordinates(
                match.group(1),
                match.group(2),
                requireNonNullElse(match.group(3), ""),
                requireNonNullElse(match.group(4), ""),
                requireNonNullElse(match.group(5), "jar"));
    }

    /**
     * Parses coordinates from a command line.
     *
     * @throws Failure if they are not valid
     */
    public static Coordinates ofArgument(String text) {
        if (!SYNTAX.matcher(text).matches()) {
            throw Failure.usageError(
                    "'" + text + "' names no library; write GROUP:ARTIFACT:VERSION");
        }
        return of(text, "");
    }

    /** A module of Doudou, by its name without {@code doudou-}. */
    public static Coordinates ofModule(String name) {
        return new Coordinates("io.doudou", "doudou-" + name, "", "", "jar");
    }

    /** Without the version, if this is a module of Doudou: all must be of one release. */
    Coordinates inOwnRelease() {
        return isOfOtherRelease() ? new Coordinates(group, artifact, "", classifier, type) : this;
    }

    boolean isOfOtherRelease() {
        return group.equals("io.doudou")
                && !isBom()
                && !version.isEmpty()
                && !version.equals(Release.CURRENT.version());
    }

    public boolean isBom() {
        return type.equals("pom");
    }

    public boolean isSameLibrary(Coordinates other) {
        return group.equals(other.group) && artifact.equals(other.artifact);
    }

    /** The {@code dependency} element for a POM. */
    public String dependency() {
        var xml = new StringBuilder("    <dependency>\n");
        element(xml, "groupId", group);
        element(xml, "artifactId", artifact);
        element(xml, "version", version);
        element(xml, "classifier", classifier);
        element(xml, "type", type.equals("jar") ? "" : type);
        element(xml, "scope", isBom() ? "import" : "");
        return xml.append("    </dependency>\n").toString();
    }

    private static void element(StringBuilder xml, String name, String value) {
        if (!value.isEmpty()) {
            xml.append("      <").append(name).append('>').append(value);
            xml.append("</").append(name).append(">\n");
        }
    }
}
