package io.doudou.cli.code;

import com.sun.source.tree.ImportTree;

import io.doudou.cli.project.SyntaxTree;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the position for new imports in a file. */
final class ImportText {

    private final SyntaxTree source;
    private final String file;

    ImportText(SyntaxTree source, String file) {
        this.source = source;
        this.file = file;
    }

    /** Inserts imports in alphabetical order. */
    List<Insertion> adding(Set<String> types) {
        var ordinary =
                source.unit().getImports().stream()
                        .filter(it -> !it.isStatic() && !it.isModule())
                        .toList();
        if (types.isEmpty()) {
            return List.of();
        }
        return ordinary.isEmpty() ? List.of(firstBlock(types)) : among(ordinary, types);
    }

    private List<Insertion> among(List<? extends ImportTree> imports, Set<String> types) {
        var insertions = new ArrayList<Insertion>();
        for (var type : types) {
            var smaller = imports.stream().filter(it -> name(it).compareTo(type) < 0).toList();
            insertions.add(
                    smaller.isEmpty()
                            ? new Insertion(source.start(imports.getFirst()), line(type))
                            : new Insertion(lineAfter(source.end(smaller.getLast())), line(type)));
        }
        return insertions;
    }

    /**
     * The first imports of a file are inserted after its static imports, else its package
     * declaration, else at the start.
     */
    private Insertion firstBlock(Set<String> types) {
        var unit = source.unit();
        var lines = String.join("", types.stream().map(ImportText::line).toList());
        if (!unit.getImports().isEmpty()) {
            return new Insertion(lineAfter(source.end(unit.getImports().getLast())), "\n" + lines);
        }
        return unit.getPackage() == null
                ? new Insertion(0, lines + "\n")
                : new Insertion(lineAfter(source.end(unit.getPackage())), "\n" + lines);
    }

    private static String line(String type) {
        return "import " + type + ";\n";
    }

    private static String name(ImportTree tree) {
        return tree.getQualifiedIdentifier().toString();
    }

    /**
     * The beginning of the line below a position; the next character where there is no such line.
     */
    private int lineAfter(int position) {
        var end = file.indexOf('\n', position);
        var rest = file.substring(position, end < 0 ? file.length() : end).strip();
        // A second declaration on the same line has to stay behind the import.
        return end < 0 || !(rest.isEmpty() || rest.startsWith("//")) ? position : end + 1;
    }
}
