package io.doudou.generator.read;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemNotFoundException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.tools.JavaFileObject;

/**
 * Distinguishes types in this compilation from precompiled ones. Class files have no line numbers
 * to report and no comments, and have parameter names only with {@code -parameters}.
 */
public final class SourceFiles {

    private final Elements elements;
    private final Set<String> roots;
    private final Comments comments;
    private final SavedComments saved;

    private SourceFiles(
            Elements elements, Set<String> roots, Comments comments, SavedComments saved) {
        this.elements = elements;
        this.roots = roots;
        this.comments = comments;
        this.saved = saved;
    }

    /**
     * The sources of one round, because the compiler creates members anew in each.
     *
     * @param roots the names of the top-level types that the compiler was given
     */
    public static SourceFiles of(ProcessingEnvironment environment, Set<String> roots) {
        return new SourceFiles(
                environment.getElementUtils(),
                Set.copyOf(roots),
                Comments.of(environment),
                SavedComments.of(environment.getFiler()));
    }

    /** The sources of a finished analysis by javac. */
    static SourceFiles of(Elements elements) {
        return new SourceFiles(elements, Set.of(), Comments.of(elements), SavedComments.none());
    }

    /** The types of this compilation that have an annotation, nested ones included. */
    List<TypeElement> annotatedWith(String annotation) {
        var types =
                roots.stream()
                        .sorted()
                        .map(elements::getTypeElement)
                        .filter(Objects::nonNull)
                        .toList();
        return Nesting.withNested(types).filter(type -> Annotations.has(type, annotation)).toList();
    }

    public boolean contain(TypeElement type) {
        try {
            var file = elements.getFileObjectOf(type);
            return file != null && file.getKind() == JavaFileObject.Kind.SOURCE;
        } catch (FileSystemNotFoundException | UnsupportedOperationException inEclipse) {
            // Its compiler throws these for a type from a jar, and for any type inside the IDE.
            return roots.contains(Nesting.outermost(type).getQualifiedName().toString());
        }
    }

    /** Keeps the comments of a source for later builds, which may see only its class files. */
    public void saveComments(TypeElement topLevel) throws IOException {
        saved.write(topLevel, comments::text);
    }

    /** The comment of a type or member; empty when it has none. */
    DocComment comment(Element element) {
        var type = Nesting.outermost(element);
        return DocComment.parse(contain(type) ? comments.text(element) : saved.text(element));
    }

    /**
     * The values of an enum's field by constant, as far as they can be read; only javac shows any.
     */
    Map<String, String> codes(TypeElement type, String field) {
        var trees = comments.syntaxTrees();
        if (trees == null) {
            return Map.of();
        }
        if (contain(type)) {
            return new EnumCodes(type, field).inSource(trees);
        }
        try (var in = elements.getFileObjectOf(type).openInputStream()) {
            return new EnumCodes(type, field).inClassFile(in.readAllBytes());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Whether {@link #codes} can read any. */
    boolean showsCodes() {
        return comments.syntaxTrees() != null;
    }

    /** Eclipse loses the names in the class file of a method that has an annotation. */
    List<String> parameterNames(ExecutableElement method) {
        var own = method.getParameters().stream().map(it -> it.getSimpleName().toString()).toList();
        return contain(Nesting.outermost(method)) ? own : saved.parameterNames(method).orElse(own);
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
