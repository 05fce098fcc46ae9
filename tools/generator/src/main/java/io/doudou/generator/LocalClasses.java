package io.doudou.generator;

import com.sun.source.tree.ClassTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;

/**
 * Finds anonymous and local classes. No round of processing has them: they exist only after javac
 * has analysed the code around them.
 */
final class LocalClasses extends TreePathScanner<@Nullable Void, @Nullable Void>
        implements TaskListener {

    private final Trees trees;
    private final Consumer<TypeElement> action;

    private LocalClasses(Trees trees, Consumer<TypeElement> action) {
        this.trees = trees;
        this.action = action;
    }

    /**
     * Runs the action for each such class, later in the compilation.
     *
     * @throws IllegalArgumentException when the environment is not javac's own
     */
    static void watch(ProcessingEnvironment environment, Consumer<TypeElement> action) {
        JavacTask.instance(environment)
                .addTaskListener(new LocalClasses(Trees.instance(environment), action));
    }

    @Override
    public void finished(TaskEvent event) {
        if (event.getKind() == TaskEvent.Kind.ANALYZE && event.getTypeElement() != null) {
            var path = trees.getPath(event.getTypeElement());
            if (path != null) {
                scan(path, null);
            }
        }
    }

    @Override
    public @Nullable Void visitClass(ClassTree tree, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof TypeElement type
                && (type.getNestingKind() == NestingKind.ANONYMOUS
                        || type.getNestingKind() == NestingKind.LOCAL)) {
            action.accept(type);
        }
        return super.visitClass(tree, null);
    }
}
