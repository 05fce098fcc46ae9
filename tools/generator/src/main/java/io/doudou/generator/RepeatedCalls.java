package io.doudou.generator;

import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Set;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Reports a method with {@code @Once} that calls another such method on a plain thread. The call
 * gets a new key in each attempt, and at run time it looks like one of the program's own.
 */
final class RepeatedCalls extends CallScanner {

    private static final String PROBLEM =
            "this task calls a method with @Once, but its thread does not know the key of its own"
                    + " request, so each attempt would repeat the call: give the task to"
                    + " Parallel.executor() or Parallel.on(pool)";

    private final TaskStarts starts = new TaskStarts(this);
    private final Set<Tree> reported = new HashSet<>();
    private final boolean isError;

    RepeatedCalls(ProcessingEnvironment environment, boolean isError) {
        super(environment);
        this.isError = isError;
    }

    @Override
    public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
        if (isOnce(getCurrentPath())) {
            for (var call : callsIn(getCurrentPath())) {
                if (starts.losesContext(call)
                        && starts.callsOfTasks(call).stream().anyMatch(this::callsService)
                        && reported.add(call.getLeaf())) {
                    report(isError, "0.7.0", PROBLEM, call.getLeaf());
                }
            }
        }
        return super.visitMethod(method, null);
    }

    private boolean callsService(TreePath call) {
        return trees.getElement(call) instanceof ExecutableElement method
                && !isOfThisClass(method)
                && isOnce(call);
    }

    private boolean isOnce(TreePath path) {
        return trees.getElement(path) instanceof ExecutableElement method
                && method.getEnclosingElement() instanceof TypeElement owner
                && isOnceIn(owner, method, owner);
    }

    /** Whether a type or one above it has the annotation on that method of the owner. */
    private boolean isOnceIn(TypeElement type, ExecutableElement method, TypeElement owner) {
        var elements = environment.getElementUtils();
        var types = environment.getTypeUtils();
        return ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                        .filter(it -> it.getSimpleName().equals(method.getSimpleName()))
                        .filter(it -> has(it, "io.doudou.service.Once"))
                        .anyMatch(it -> it.equals(method) || elements.overrides(method, it, owner))
                || types.directSupertypes(type.asType()).stream()
                        .map(types::asElement)
                        .anyMatch(
                                it -> it instanceof TypeElement up && isOnceIn(up, method, owner));
    }
}
