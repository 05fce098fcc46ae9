package io.doudou.cli.feature;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.edit.XmlText;

/** Adds a dependency to the bytes of a well-formed POM, with the file's own indentation. */
public final class PomText {

    private static final String DEPENDENCIES = "dependencies";

    private PomText() {}

    /**
     * Returns the POM with the library after the project's own dependencies.
     *
     * @throws IllegalArgumentException if it has no element {@code project} with content
     */
    public static byte[] with(byte[] pom, Library library) {
        var xml = new XmlText(FileText.of(pom));
        var project = xml.root("project");
        var dependency = xml.element("dependency", coordinates(library));
        return project.child(DEPENDENCIES)
                .map(list -> xml.withLast(list, 1, dependency))
                .orElseGet(() -> xml.withLast(project, 0, xml.element(DEPENDENCIES, dependency)))
                .file()
                .bytes();
    }

    private static String coordinates(Library library) {
        var scope =
                library.scope().equals("compile") ? "" : "<scope>" + library.scope() + "</scope>\n";
        return "<groupId>%s</groupId>\n<artifactId>%s</artifactId>\n%s"
                .formatted(library.group(), library.artifact(), scope);
    }
}
