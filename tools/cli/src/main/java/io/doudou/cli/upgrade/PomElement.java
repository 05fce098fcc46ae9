package io.doudou.cli.upgrade;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.edit.XmlText;
import io.doudou.cli.edit.XmlText.Element;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;

import java.nio.file.Path;
import java.util.stream.Stream;

/** An element of one of a project's POMs. */
record PomElement(Path file, XmlText xml, Element element) {

    static final String ROOT = "project";

    /**
     * @throws Failure when the file cannot be read, or is no POM
     */
    static XmlText read(Path file) {
        try {
            var xml = new XmlText(FileText.of(FileTree.read(file)));
            xml.root(ROOT);
            return xml;
        } catch (IllegalArgumentException noPom) {
            throw new Failure("cannot read " + file + ": " + noPom.getMessage(), noPom);
        }
    }

    /** All elements of a POM, in the order of the file. */
    static Stream<PomElement> all(Path file, XmlText xml) {
        return xml.root(ROOT).all().map(element -> new PomElement(file, xml, element));
    }

    /** The definitions of a property among these elements, also those in profiles. */
    static Stream<PomElement> properties(Stream<PomElement> elements, String name) {
        return elements.filter(it -> it.is("properties"))
                .flatMap(PomElement::children)
                .filter(it -> it.is(name));
    }

    boolean is(String name) {
        return element.name().equals(name);
    }

    /** Whether another element's POM is in the folder of this one's, or below it. */
    boolean encloses(PomElement other) {
        return other.file.startsWith(file.resolveSibling(""));
    }

    Stream<PomElement> children() {
        return element.children().stream().map(child -> new PomElement(file, xml, child));
    }

    /** Empty for an element with others in it. */
    String text() {
        return element.children().isEmpty() ? xml.text(element) : "";
    }

    String text(String child) {
        return xml.text(element, child);
    }

    /** As {@code file:line}. */
    String position() {
        return file + ":" + xml.file().lineNumber(element.begin());
    }
}
