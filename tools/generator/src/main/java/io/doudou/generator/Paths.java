package io.doudou.generator;

import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Goes from a tree of javac to its parts. */
final class Paths {

    private Paths() {}

    /** The expression before the dot of a call, or before the colons of a method reference. */
    static Optional<TreePath> receiverOf(TreePath call) {
        return switch (call.getLeaf()) {
            case MethodInvocationTree it
                    when it.getMethodSelect() instanceof MemberSelectTree select ->
                    Optional.of(new TreePath(new TreePath(call, select), select.getExpression()));
            case MemberReferenceTree it ->
                    Optional.of(new TreePath(call, it.getQualifierExpression()));
            default -> Optional.empty();
        };
    }

    static List<TreePath> argumentsOf(TreePath call) {
        List<? extends Tree> arguments =
                switch (call.getLeaf()) {
                    case MethodInvocationTree it -> it.getArguments();
                    case NewClassTree it -> it.getArguments();
                    default -> List.of();
                };
        return arguments.stream().map(it -> new TreePath(call, it)).toList();
    }

    static List<TreePath> childrenOf(TreePath code) {
        var children = new ArrayList<TreePath>();
        var collector =
                new TreeScanner<@Nullable Void, @Nullable Void>() {
                    @Override
                    public @Nullable Void scan(@Nullable Tree child, @Nullable Void unused) {
                        if (child != null) {
                            children.add(new TreePath(code, child));
                        }
                        return null;
                    }
                };
        code.getLeaf().accept(collector, null);
        return children;
    }
}
