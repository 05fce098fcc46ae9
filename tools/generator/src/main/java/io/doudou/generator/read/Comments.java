package io.doudou.generator.read;

import com.sun.source.tree.ClassTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.TreePath;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.util.Elements;

/**
 * Looks up doc comments. javac's {@code Elements.getDocComment} scans the whole source for each
 * one, which dominates the time for large interfaces, so this class reads them all at once from the
 * syntax trees. Other compilers have no such trees.
 */
final class Comments {

    private final Elements elements;
    private final @Nullable DocTrees trees;
    private final Map<Element, String> known = new HashMap<>();
    private final Set<Element> sources = new HashSet<>();

    private Comments(Elements elements, @Nullable DocTrees trees) {
        this.elements = elements;
        this.trees = trees;
    }

    /** The comments of one compilation. */
    static Comments of(ProcessingEnvironment environment) {
        return new Comments(environment.getElementUtils(), trees(environment));
    }

    static Comments of(Elements elements) {
        return new Comments(elements, null);
    }

    private static @Nullable DocTrees trees(ProcessingEnvironment environment) {
        try {
            return DocTrees.instance(environment);
        } catch (IllegalArgumentException | LinkageError otherCompiler) {
            return null;
        }
    }

    /** Null in other compilers than javac. */
    @Nullable DocTrees syntaxTrees() {
        return trees;
    }

    /** The comment of a type or member in a source; empty when it has none. */
    String text(Element element) {
        var source = Nesting.outermost(element);
        if (trees != null && sources.add(source)) {
            var path = trees.getPath(source);
            if (path != null) {
                readAll(trees, source, path);
            }
        }
        return trees != null && known.containsKey(source)
                ? known.getOrDefault(element, "")
                : Objects.requireNonNullElse(elements.getDocComment(element), "");
    }

    /** Member trees are linked to their elements once the type's members have been requested. */
    private void readAll(DocTrees from, Element element, TreePath path) {
        known.put(element, Objects.requireNonNullElse(from.getDocComment(path), ""));
        if (path.getLeaf() instanceof ClassTree type) {
            element.getEnclosedElements();
            for (var member : type.getMembers()) {
                var inner = new TreePath(path, member);
                var declared = from.getElement(inner);
                if (declared != null) {
                    readAll(from, declared, inner);
                }
            }
        }
    }
}
