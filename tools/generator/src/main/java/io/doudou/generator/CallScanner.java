package io.doudou.generator;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/** Finds the calls that a lambda makes, as far as its class shows them. */
abstract class CallScanner extends BodyScanner {

    static final String DATABASE = "io.doudou.data.Database.";

    CallScanner(ProcessingEnvironment environment) {
        super(environment);
    }

    /** The lambdas and method references among the arguments of a call. */
    static List<TreePath> tasksOf(TreePath start) {
        return Paths.argumentsOf(start).stream()
                .filter(it ->
                        it.getLeaf() instanceof LambdaExpressionTree
                                || it.getLeaf() instanceof MemberReferenceTree)
                .toList();
    }

    static boolean has(Element element, String annotation) {
        return element.getAnnotationMirrors().stream()
                .anyMatch(it -> it.getAnnotationType().toString().equals(annotation));
    }

    static Element classOf(ExecutableElement method) {
        return Objects.requireNonNull(method.getEnclosingElement());
    }

    /** The calls in some code, and in the methods of this class that it reaches. */
    final List<TreePath> callsIn(TreePath code) {
        var search = new Calls();
        for (var next = code; next != null; next = search.pending.poll()) {
            search.scan(next, null);
        }
        return search.found;
    }

    /** javac may not have analysed the methods of another class yet. */
    final boolean isOfThisClass(ExecutableElement method) {
        for (var path = getCurrentPath(); path != null; path = path.getParentPath()) {
            if (path.getLeaf() instanceof ClassTree
                    && Objects.equals(method.getEnclosingElement(), trees.getElement(path))) {
                return true;
            }
        }
        return false;
    }

    /** Such as {@code java.lang.Thread.start}; empty for a tree that is no call. */
    final String nameOf(TreePath call) {
        return trees.getElement(call) instanceof ExecutableElement method
                        && method.getEnclosingElement() instanceof TypeElement type
                ? type.getQualifiedName() + "." + method.getSimpleName()
                : "";
    }

    private final class Calls extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final List<TreePath> found = new ArrayList<>();
        private final Queue<TreePath> pending = new ArrayDeque<>();
        private final Set<ExecutableElement> entered = new HashSet<>();

        @Override
        public @Nullable Void visitMethodInvocation(
                MethodInvocationTree call, @Nullable Void unused) {
            if (nameOf(getCurrentPath()).equals(DATABASE + "afterCommit")) {
                return null;
            }
            add(getCurrentPath());
            return super.visitMethodInvocation(call, null);
        }

        @Override
        public @Nullable Void visitMemberReference(
                MemberReferenceTree call, @Nullable Void unused) {
            add(getCurrentPath());
            return super.visitMemberReference(call, null);
        }

        @Override
        public @Nullable Void visitNewClass(NewClassTree call, @Nullable Void unused) {
            found.add(getCurrentPath());
            return super.visitNewClass(call, null);
        }

        private void add(TreePath call) {
            found.add(call);
            if (trees.getElement(call) instanceof ExecutableElement method
                    && isOfThisClass(method)
                    && entered.add(method)) {
                Optional.ofNullable(trees.getPath(method)).ifPresent(pending::add);
            }
        }
    }
}
