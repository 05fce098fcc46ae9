package io.doudou.generator;

import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import javax.annotation.processing.ProcessingEnvironment;
import javax.tools.Diagnostic;

/** Visits the bodies of methods. No round of processing has them; javac analyses them later. */
abstract class BodyScanner extends TreePathScanner<@Nullable Void, @Nullable Void>
        implements TaskListener {

    final ProcessingEnvironment environment;
    final Trees trees;

    /**
     * @throws IllegalArgumentException when the environment is not javac's own
     */
    BodyScanner(ProcessingEnvironment environment) {
        this.environment = environment;
        this.trees = Trees.instance(environment);
    }

    /** Visits each class later in the compilation. */
    final void watch() {
        JavacTask.instance(environment).addTaskListener(this);
    }

    @Override
    public final void finished(TaskEvent event) {
        if (event.getKind() == TaskEvent.Kind.ANALYZE && event.getTypeElement() != null) {
            var path = trees.getPath(event.getTypeElement());
            if (path != null) {
                scan(path, null);
            }
        }
    }

    /** Reports the breach of a rule of 0.6.0. */
    final void report(boolean binds, String problem, Tree place) {
        report(binds, "0.6.0", problem, place);
    }

    /** Reports the breach of a rule in a project with these defaults. */
    final void report(StricterRule rule, ReleaseNumber defaults, String problem, Tree place) {
        report(rule.binds(defaults), rule.since().toString(), problem, place);
    }

    /** Reports the breach of a rule of this release. */
    final void report(boolean binds, String since, String problem, Tree place) {
        report(binds, since, problem, new TreePath(getCurrentPath(), place));
    }

    /** Reports it in any class of the compilation. */
    final void report(boolean binds, String since, String problem, TreePath place) {
        trees.printMessage(
                binds ? Diagnostic.Kind.ERROR : Diagnostic.Kind.WARNING,
                binds ? problem : problem + " (an error from doudou.defaults " + since + " on)",
                place.getLeaf(),
                place.getCompilationUnit());
    }
}
