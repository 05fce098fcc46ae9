package io.doudou.cli.project;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;

/** The syntax tree of a file, with the offsets of its nodes in the file's text. */
public record SyntaxTree(CompilationUnitTree unit, SourcePositions positions) {

    /** The file that {@link Javac#parse} has read. */
    public static SyntaxTree of(Javac.Analysis parsed) {
        return new SyntaxTree(
                parsed.units().getFirst(), Trees.instance(parsed.task()).getSourcePositions());
    }

    public int start(Tree node) {
        return (int) positions.getStartPosition(unit, node);
    }

    public int end(Tree node) {
        return (int) positions.getEndPosition(unit, node);
    }
}
