package io.doudou.call;

import io.doudou.release.ProjectDefaults;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;
import io.doudou.work.Work;

import java.lang.StackWalker.StackFrame;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reports code that asks for its caller on a thread without a context. It would take its user for
 * an anonymous one, and store rows that belong to nobody. Thread-safe.
 */
final class MissingCaller {

    static final MissingCaller OF_PROCESS =
            new MissingCaller(
                    type ->
                            StricterRule.TRANSACTIONS_ACROSS_THREADS.binds(
                                    ProjectDefaults.ofProgramWith(type)));

    private final WarnOnce warned = new WarnOnce();
    private final ClassValue<Boolean> isStrict;

    /**
     * @param binds whether the program of a class has the defaults that refuse this
     */
    MissingCaller(Predicate<Class<?>> binds) {
        this.isStrict =
                new ClassValue<>() {
                    @Override
                    protected Boolean computeValue(Class<?> type) {
                        return binds.test(type);
                    }
                };
    }

    /** A program starts on the main thread, and a pool of its own may do only its own work. */
    void report() {
        if (Thread.currentThread().getName().equals("main")) {
            return;
        }
        var asker = asker();
        var problem =
                "Caller.current() is asked on a thread that has no caller (at %s): give the task to Parallel.executor() or Parallel.on(pool), or ask before you start it; for work of the program itself, use Caller.PROGRAM.run"
                        .formatted(asker);
        boolean isLost = Work.isOnCommonPool();
        boolean refuses = isLost && isStrict.get(asker.getDeclaringClass());
        // The exception may go into a future that the program never reads.
        if (warned.isDue(problem)) {
            var note = isLost && !refuses ? " (an error from doudou.defaults 0.6.0 on)" : "";
            System.getLogger(Caller.class.getName()).log(Level.WARNING, problem + note);
        }
        if (refuses) {
            throw new IllegalStateException(problem);
        }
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
