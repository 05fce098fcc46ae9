package io.doudou.call;

import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;
import io.doudou.work.Work;

import java.lang.StackWalker.StackFrame;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.Set;

/**
 * Reports code that asks for its caller on a thread without a context. It would take its user for
 * an anonymous one, and store rows that belong to nobody. Thread-safe.
 */
final class MissingCaller {

    static final MissingCaller OF_PROCESS = new MissingCaller(ClassDefaults.OF_PROCESS);

    private final WarnOnce warned = new WarnOnce();
    private final ClassDefaults defaults;

    MissingCaller(ClassDefaults defaults) {
        this.defaults = defaults;
    }

    /** A program starts on the main thread, and a thread of its own may do only its own work. */
    void report() {
        if (Thread.currentThread().getName().equals("main")) {
            return;
        }
        var asker = asker();
        var problem =
                "Caller.current() is asked on a thread that has no caller (at %s): give the task to Parallel.executor() or Parallel.on(pool), or ask before you start it; for work of the program itself, use Caller.PROGRAM.run"
                        .formatted(asker);
        var rule = ruleOfThread();
        boolean refuses =
                rule.isPresent() && rule.get().binds(defaults.get(asker.getDeclaringClass()));
        // The exception may go into a future that the program never reads.
        if (warned.isDue(problem)) {
            var note = rule.filter(_ -> !refuses).map(StricterRule::note).orElse("");
            System.getLogger(Caller.class.getName()).log(Level.WARNING, problem + note);
        }
        if (refuses) {
            throw new IllegalStateException(problem);
        }
    }

    /** Empty for a thread that may do the program's own work. */
    private static Optional<StricterRule> ruleOfThread() {
        if (Work.isOnCommonPool()) {
            return Optional.of(StricterRule.TRANSACTIONS_ACROSS_THREADS);
        }
        return Optional.ofNullable(DetachedTasks.rule());
    }

    /** Hidden frames count, because the class of a method reference has only those. */
    private static StackFrame asker() {
        return StackWalker.getInstance(
                        Set.of(
                                StackWalker.Option.RETAIN_CLASS_REFERENCE,
                                StackWalker.Option.SHOW_HIDDEN_FRAMES))
                .walk(frames -> frames.dropWhile(MissingCaller::isOurs).findFirst())
                .orElseThrow();
    }

    private static boolean isOurs(StackFrame frame) {
        return frame.getDeclaringClass() == MissingCaller.class
                || frame.getDeclaringClass() == Caller.class;
    }
}
