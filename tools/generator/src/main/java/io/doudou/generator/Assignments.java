package io.doudou.generator;

import static io.doudou.generator.CallScanner.classOf;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.VariableElement;

/** The values that the code of one class gives to its variables, parameters and results. */
final class Assignments {

    private static final Pattern COLLECTS =
            Pattern.compile("java\\.(util\\.\\w+\\.(add|put)(All)?|lang\\.StringBuilder\\.append)");

    private final Trees trees;

    /** By variable, method or lambda. */
    private final Map<Object, List<TreePath>> values = new HashMap<>();

    /** By local variable. */
    private final Map<Element, List<TreePath>> contents = new HashMap<>();

    /** By local variable or parameter. */
    private final Map<Element, List<Change>> changes = new HashMap<>();

    /** A value that a setter or an assignment gives to a field of an object. */
    record Change(String field, TreePath value) {}

    Assignments(Trees trees, TreePath type) {
        this.trees = trees;
        new Index().scan(type, null);
    }

    /**
     * The values of a variable, or the results of a method. A variable of a loop has its
     * collection, and the parameter of a lambda has the receiver of the call that takes it.
     */
    List<TreePath> valuesOf(@Nullable Element element) {
        return values.getOrDefault(element, List.of());
    }

    /** What the code puts into the collection or the text of a local variable. */
    List<TreePath> contentsOf(@Nullable Element variable) {
        return contents.getOrDefault(variable, List.of());
    }

    /** What the code puts into the fields of a variable's object. */
    List<Change> changesOf(Element variable) {
        return changes.getOrDefault(variable, List.of());
    }

    List<TreePath> resultsOf(LambdaExpressionTree lambda) {
        return values.getOrDefault(lambda, List.of());
    }

    /** Each tree of some code, and of the values of the locals and methods that it uses. */
    List<TreePath> behind(TreePath code) {
        return behind(code, _ -> false);
    }

    /** The same without some trees, and what only they lead to. */
    List<TreePath> behind(TreePath code, Predicate<TreePath> isLeftOut) {
        var found = new ArrayList<TreePath>();
        var seen = new HashSet<Tree>();
        var pending = new ArrayDeque<>(List.of(code));
        while (!pending.isEmpty()) {
            var next = pending.remove();
            if (seen.add(next.getLeaf()) && !isLeftOut.test(next)) {
                found.add(next);
                pending.addAll(Paths.childrenOf(next));
                var element = trees.getElement(next);
                if (element != null && !element.getKind().isField()) {
                    pending.addAll(valuesOf(element));
                }
            }
        }
        return found;
    }

    private final class Index extends TreePathScanner<@Nullable Void, @Nullable Void> {

        @Override
        public @Nullable Void visitVariable(VariableTree variable, @Nullable Void unused) {
            add(trees.getElement(getCurrentPath()), variable.getInitializer());
            return super.visitVariable(variable, null);
        }

        @Override
        public @Nullable Void visitAssignment(AssignmentTree assignment, @Nullable Void unused) {
            add(elementOf(assignment.getVariable()), assignment.getExpression());
            if (assignment.getVariable() instanceof MemberSelectTree field) {
                addChange(
                        new TreePath(new TreePath(getCurrentPath(), field), field.getExpression()),
                        field.getIdentifier().toString(),
                        assignment.getExpression());
            }
            return super.visitAssignment(assignment, null);
        }

        @Override
        public @Nullable Void visitCompoundAssignment(
                CompoundAssignmentTree assignment, @Nullable Void unused) {
            add(elementOf(assignment.getVariable()), assignment.getExpression());
            return super.visitCompoundAssignment(assignment, null);
        }

        @Override
        public @Nullable Void visitEnhancedForLoop(
                EnhancedForLoopTree loop, @Nullable Void unused) {
            add(elementOf(loop.getVariable()), loop.getExpression());
            return super.visitEnhancedForLoop(loop, null);
        }

        @Override
        public @Nullable Void visitMethodInvocation(
                MethodInvocationTree call, @Nullable Void unused) {
            if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
                var parameters = method.getParameters();
                for (int i = 0; i < call.getArguments().size() && !parameters.isEmpty(); i++) {
                    VariableElement parameter = parameters.get(Math.min(i, parameters.size() - 1));
                    add(parameter, call.getArguments().get(i));
                }
                if (!parameters.isEmpty()
                        && COLLECTS.matcher(classOf(method) + "." + method.getSimpleName())
                                .matches()) {
                    addContent(getCurrentPath());
                }
                ObjectFields.setBy(method).ifPresent(it -> addSetter(call, it));
            }
            return super.visitMethodInvocation(call, null);
        }

        private void addSetter(MethodInvocationTree call, String field) {
            if (call.getArguments().size() == 1) {
                Paths.receiverOf(getCurrentPath())
                        .ifPresent(it -> addChange(it, field, call.getArguments().getFirst()));
            }
        }

        private void addChange(TreePath object, String field, Tree value) {
            if (trees.getElement(object) instanceof VariableElement variable
                    && !variable.getKind().isField()) {
                changes.computeIfAbsent(variable, _ -> new ArrayList<>())
                        .add(new Change(field, new TreePath(getCurrentPath(), value)));
            }
        }

        private void addContent(TreePath call) {
            Paths.receiverOf(call)
                    .map(trees::getElement)
                    .filter(it -> it.getKind() == ElementKind.LOCAL_VARIABLE)
                    .map(it -> contents.computeIfAbsent(it, _ -> new ArrayList<>()))
                    .ifPresent(it -> it.add(Paths.argumentsOf(call).getLast()));
        }

        @Override
        public @Nullable Void visitLambdaExpression(
                LambdaExpressionTree lambda, @Nullable Void unused) {
            if (!(lambda.getBody() instanceof BlockTree)) {
                add(lambda, lambda.getBody());
            }
            if (lambda.getParameters().size() == 1) {
                var parameter = elementOf(lambda.getParameters().getFirst());
                var call = getCurrentPath().getParentPath();
                if (parameter != null && isOfContainer(call)) {
                    Paths.receiverOf(call).ifPresent(listOf(parameter)::add);
                }
            }
            return super.visitLambdaExpression(lambda, null);
        }

        /** The functions of a stream, a list or an {@code Optional} get its elements. */
        private boolean isOfContainer(TreePath call) {
            return trees.getElement(call) instanceof ExecutableElement method
                    && classOf(method)
                            .toString()
                            .matches("java\\..*(Stream|Optional|Iterable|Collection|List)");
        }

        @Override
        public @Nullable Void visitReturn(ReturnTree result, @Nullable Void unused) {
            var function = getCurrentPath();
            while (!(function.getLeaf() instanceof LambdaExpressionTree
                    || function.getLeaf() instanceof MethodTree
                    || function.getParentPath() == null)) {
                function = function.getParentPath();
            }
            add(
                    function.getLeaf() instanceof MethodTree
                            ? trees.getElement(function)
                            : function.getLeaf(),
                    result.getExpression());
            return super.visitReturn(result, null);
        }

        private @Nullable Element elementOf(Tree child) {
            return trees.getElement(new TreePath(getCurrentPath(), child));
        }

        private void add(@Nullable Object holder, @Nullable Tree value) {
            if (holder != null && value != null) {
                listOf(holder).add(new TreePath(getCurrentPath(), value));
            }
        }

        private List<TreePath> listOf(Object holder) {
            return values.computeIfAbsent(holder, _ -> new ArrayList<>());
        }
    }
}
