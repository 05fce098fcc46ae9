package io.doudou.cli.feature;

import static java.util.stream.Collectors.joining;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.edit.XmlText;

import java.util.List;
import java.util.Optional;

/** Adds to the bytes of a well-formed POM, with the file's own indentation. */
public final class PomText {

    private static final String COMPILER = "maven-compiler-plugin";

    private PomText() {}

    /**
     * Returns the POM with the library after the project's own dependencies.
     *
     * @throws IllegalArgumentException if it has no element {@code project} with content
     */
    public static byte[] with(byte[] pom, Library library) {
        var xml = new XmlText(FileText.of(pom));
        return withLast(xml, "dependencies", xml.element("dependency", coordinates(library)));
    }

    /** Returns the POM with one more module. */
    public static byte[] withModule(byte[] pom, String folder) {
        return withLast(new XmlText(FileText.of(pom)), "modules", line("module", folder));
    }

    /**
     * Returns the POM with more arguments of the compiler; empty if it has a build section without
     * such arguments.
     */
    public static Optional<byte[]> withCompilerArguments(byte[] pom, List<String> arguments) {
        var xml = new XmlText(FileText.of(pom));
        var lines = arguments.stream().map(it -> line("arg", it)).collect(joining());
        var build = xml.root("project").child("build");
        if (build.isEmpty()) {
            var list =
                    xml.element("compilerArgs", lines)
                            .replace(
                                    "<compilerArgs>", "<compilerArgs combine.children=\"append\">");
            var plugin = line("artifactId", COMPILER) + xml.element("configuration", list);
            var plugins = xml.element("plugins", xml.element("plugin", plugin));
            return Optional.of(withLast(xml, "build", plugins));
        }
        return build.flatMap(it -> it.child("plugins")).stream()
                .flatMap(plugins -> plugins.children().stream())
                .filter(plugin -> xml.text(plugin, "artifactId").equals(COMPILER))
                .findFirst()
                .flatMap(plugin -> plugin.child("configuration"))
                .flatMap(configuration -> configuration.child("compilerArgs"))
                .map(list -> xml.withLast(list, 5, lines).file().bytes());
    }

    private static byte[] withLast(XmlText xml, String section, String entry) {
        var project = xml.root("project");
        return project.child(section)
                .map(list -> xml.withLast(list, 1, entry))
                .orElseGet(() -> xml.withLast(project, 0, xml.element(section, entry)))
                .file()
                .bytes();
    }

    private static String coordinates(Library library) {
        return line("groupId", library.group())
                + line("artifactId", library.artifact())
                + (library.version().isEmpty() ? "" : line("version", library.version()))
                + (library.scope().equals("compile") ? "" : line("scope", library.scope()));
    }

    private static String line(String element, String text) {
        return "<%1$s>%2$s</%1$s>\n".formatted(element, text);
    }
}
