package io.doudou.generator.read;

import java.nio.file.FileSystemNotFoundException;

import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.tools.JavaFileObject;

/**
 * Distinguishes types in this compilation from precompiled ones. Class files have no line numbers
 * to report and no comments, and have parameter names only with {@code -parameters}.
 */
public final class SourceFiles {

    private final Elements elements;

    public SourceFiles(Elements elements) {
        this.elements = elements;
    }

    public boolean contain(TypeElement type) {
        try {
            var file = elements.getFileObjectOf(type);
            return file != null && file.getKind() == JavaFileObject.Kind.SOURCE;
        } catch (FileSystemNotFoundException inArchive) {
            // The Eclipse compiler throws this for a type from a jar without sources.
            return false;
        }
    }

    /**
     * The site for a part of {@code type}: the part itself, or the current site naming the part.
     */
    Site siteOf(Element part, TypeElement type, Site site) {
        return contain(type)
                ? site.at(part)
                : site.within(type.getQualifiedName() + "." + part.getSimpleName());
    }
}
