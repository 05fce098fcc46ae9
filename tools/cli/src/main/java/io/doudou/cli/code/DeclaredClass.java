package io.doudou.cli.code;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.SyntaxTree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/** A class, interface, enum or record, with its place in the sources. */
record DeclaredClass(TypeElement type, SyntaxTree source, ClassTree tree) {

    /** All that the sources declare, including nested ones, in the order of their text. */
    static List<DeclaredClass> all(Analysis analysis) {
        var trees = Trees.instance(analysis.task());
        var all = new ArrayList<DeclaredClass>();
        for (var unit : analysis.units()) {
            var source = new SyntaxTree(unit, trees.getSourcePositions());
            new TreePathScanner<Void, Void>() {
                @Override
                public Void visitClass(ClassTree tree, Void nothing) {
                    if (trees.getElement(getCurrentPath()) instanceof TypeElement type) {
                        all.add(new DeclaredClass(type, source, tree));
                    }
                    return super.visitClass(tree, null);
                }
            }.scan(unit, null);
        }
        return all;
    }

    /** Whether a member of a record is one of its components. */
    static boolean isComponent(Tree member) {
        return member instanceof VariableTree variable
                && !variable.getModifiers().getFlags().contains(Modifier.STATIC);
    }

    /** The qualified name. */
    String name() {
        return type.getQualifiedName().toString();
    }

    CompilationUnitTree unit() {
        return source.unit();
    }

    Path file() {
        return Path.of(unit().getSourceFile().toUri());
    }

    /** The text of the whole file, as the compiler has read it. */
    String fileText() {
        try {
            return unit().getSourceFile().getCharContent(true).toString();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
