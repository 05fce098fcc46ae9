package io.doudou.cli.code;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;

import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.SyntaxTree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Sets {@code @JsonName} on every record component in a file, adds its import, and changes nothing
 * else. A second run changes nothing.
 */
public final class JsonNames {

    private static final String ANNOTATION = "io.doudou.service.JsonName";

    private final SyntaxTree source;
    private final String file;
    private final UnaryOperator<String> names;
    private final List<Edit> edits = new ArrayList<>();

    private JsonNames(SyntaxTree source, String file, UnaryOperator<String> names) {
        this.source = source;
        this.file = file;
        this.names = names;
    }

    /**
     * Returns the file with the annotations set.
     *
     * @param analysis the parsed file
     * @param names converts a component name to its JSON name
     */
    public static String set(Analysis analysis, String file, UnaryOperator<String> names) {
        return new JsonNames(SyntaxTree.of(analysis), file, names).written();
    }

    private String written() {
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitClass(ClassTree tree, Void nothing) {
                if (tree.getKind() == Tree.Kind.RECORD) {
                    tree.getMembers().stream()
                            .filter(DeclaredClass::isComponent)
                            .forEach(component -> name((VariableTree) component));
                }
                return super.visitClass(tree, null);
            }
        }.scan(source.unit(), null);
        boolean isNew = edits.stream().anyMatch(edit -> edit.text().startsWith("@"));
        return isNew && !isImported() ? imported(applied()) : applied();
    }

    private void name(VariableTree component) {
        var quoted = "\"" + names.apply(component.getName().toString()) + "\"";
        for (var annotation : component.getModifiers().getAnnotations()) {
            var type = annotation.getAnnotationType().toString();
            if (type.equals("JsonName") || type.equals(ANNOTATION)) {
                replace(annotation, quoted);
                return;
            }
        }
        int start = source.start(component);
        edits.add(new Edit(start, start, "@JsonName(" + quoted + ") "));
    }

    private void replace(AnnotationTree annotation, String quoted) {
        var arguments = annotation.getArguments();
        if (!arguments.isEmpty()) {
            var argument = arguments.getFirst();
            var value = argument instanceof AssignmentTree named ? named.getExpression() : argument;
            int start = source.start(value);
            int end = source.end(value);
            if (!file.substring(start, end).equals(quoted)) {
                edits.add(new Edit(start, end, quoted));
            }
        }
    }

    private String applied() {
        var text = new StringBuilder(file);
        // From the end, so that the other positions stay valid.
        edits.stream()
                .sorted(Comparator.comparingInt(Edit::from).reversed())
                .forEach(edit -> text.replace(edit.from(), edit.to(), edit.text()));
        return text.toString();
    }

    private boolean isImported() {
        return source.unit().getImports().stream()
                .map(each -> each.getQualifiedIdentifier().toString())
                .anyMatch(name -> name.equals(ANNOTATION) || name.equals("io.doudou.service.*"));
    }

    /**
     * Adds the import. It is above the first record, so the positions are those of the old text.
     */
    private String imported(String text) {
        var insertions = new ImportText(source, file).adding(Set.of(ANNOTATION));
        return Insertion.applied(text, insertions);
    }

    /** Replaces a part of the text. */
    private record Edit(int from, int to, String text) {}
}
