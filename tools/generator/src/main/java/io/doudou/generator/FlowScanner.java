package io.doudou.generator;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ExecutableElement;

/** Visits the calls that a program has written, and knows where their values come from. */
abstract class FlowScanner extends CallScanner {

    private static final String WAIVER =
            "; if this is right all the same, write @SuppressWarnings(\"doudou\") on the method";

    final Declarations declarations = new Declarations(environment);

    private final StricterRule rule;
    private final ReleaseNumber defaults;
    private final Set<Tree> reported = new HashSet<>();
    private @Nullable Assignments assignments;

    FlowScanner(ProcessingEnvironment environment, StricterRule rule, ReleaseNumber defaults) {
        super(environment);
        this.rule = rule;
        this.defaults = defaults;
    }

    /** Gets each call and method reference. */
    abstract void visitCall(TreePath call, ExecutableElement method);

    /** The trees of earlier classes are no longer valid. */
    void beginTopLevelClass() {}

    /** Those of the class that is being visited. */
    final Assignments assignments() {
        if (assignments == null) {
            var type = getCurrentPath();
            while (!(type.getParentPath().getLeaf() instanceof CompilationUnitTree)) {
                type = type.getParentPath();
            }
            assignments = new Assignments(trees, type);
        }
        return assignments;
    }

    /** Reports a place once, also in a class that was visited earlier. */
    final void report(String problem, TreePath place) {
        if (reported.add(place.getLeaf())) {
            report(rule.binds(defaults), rule.since().toString(), problem, place);
        }
    }

    /** For a check that guesses. It asks now, because a later class may show the problem. */
    final BiConsumer<String, TreePath> reportUnlessWaived(TreePath code) {
        return isSuppressed(code)
                ? (_, _) -> {}
                : (problem, place) -> report(problem + WAIVER, place);
    }

    /** Whether a declaration around some code, or the field that it assigns, waives the checks. */
    final boolean isSuppressed(TreePath code) {
        for (var path = code; path != null; path = path.getParentPath()) {
            var declared =
                    switch (path.getLeaf()) {
                        case ClassTree _, MethodTree _, VariableTree _ -> trees.getElement(path);
                        case AssignmentTree it ->
                                trees.getElement(new TreePath(path, it.getVariable()));
                        default -> null;
                    };
            if (declared != null && UncheckedResults.isSuppressed(declared)) {
                return true;
            }
        }
        return false;
    }

    /** The offset of some code in its file. */
    final long startOf(TreePath code) {
        return trees.getSourcePositions()
                .getStartPosition(code.getCompilationUnit(), code.getLeaf());
    }

    /** Whether the program may have written its body, and a call runs that directly. */
    final boolean isOfProgram(ExecutableElement method) {
        var owner = classOf(method).toString();
        return !owner.startsWith("java.")
                && !Declarations.isOfService(method)
                && !has(method, "io.doudou.service.Topic");
    }

    @Override
    public final @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
        if (getCurrentPath().getParentPath().getLeaf() instanceof CompilationUnitTree) {
            assignments = null;
            beginTopLevelClass();
        }
        var element = trees.getElement(getCurrentPath());
        return element == null || has(element, "io.doudou.api.Generated")
                ? null
                : super.visitClass(type, null);
    }

    @Override
    public final @Nullable Void visitMethodInvocation(
            MethodInvocationTree call, @Nullable Void unused) {
        visitCurrentCall();
        return super.visitMethodInvocation(call, null);
    }

    @Override
    public final @Nullable Void visitMemberReference(
            MemberReferenceTree call, @Nullable Void unused) {
        visitCurrentCall();
        return super.visitMemberReference(call, null);
    }

    private void visitCurrentCall() {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
            visitCall(getCurrentPath(), method);
        }
    }
}
