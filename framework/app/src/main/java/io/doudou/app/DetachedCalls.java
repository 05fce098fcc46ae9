package io.doudou.app;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.DetachedTasks;
import io.doudou.http.client.Client;
import io.doudou.option.Settings;
import io.doudou.process.Resources;
import io.doudou.release.StricterRule;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps {@link DetachedTasks} from doing through a client what they may not do. Thread-safe. */
final class DetachedCalls {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    private final Settings settings;
    private final Resources resources;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    DetachedCalls(Settings settings, Resources resources) {
        this.settings = settings;
        this.resources = resources;
    }

    /** Whether a client that is created now, after the start, is the program's and not a test's. */
    static boolean isCreatedByWork() {
        var scope = CallScope.current();
        return !scope.requestId().isEmpty()
                || scope.caller().equals(Caller.PROGRAM)
                || DetachedTasks.isCurrent();
    }

    /** A call within the process joins its caller's transaction, which such a task has lost. */
    static Client inProcess(Client client) {
        return (request, limit, shape) ->
                DetachedTasks.continuing(() -> client.send(request, limit, shape));
    }

    /**
     * Checks a call of a method with {@code @Once} that would get a random key.
     *
     * @throws IllegalStateException if its task may work for an attempt that is repeated
     */
    void checkRandomKey(String call) {
        boolean isDetached = DetachedTasks.isCurrent();
        if (resources.onceStore().isEmpty() || !(isDetached || DetachedTasks.isInPoolOfStartup())) {
            return;
        }
        var problem =
                "%s is called in a task without a context, so each attempt of the code that started it would repeat the call: give the task to Parallel.executor() or Parallel.on(pool), or pass a key of your own; for work of the program itself, use Caller.PROGRAM.run"
                        .formatted(call);
        if (isDetached && StricterRule.CONTEXT_OF_THREADS.binds(settings)) {
            // The exception may go into a future that the program never reads.
            var refusal = new IllegalStateException(problem);
            LOG.log(Level.ERROR, "refused: " + problem, refusal);
            throw refusal;
        }
        if (warned.add(problem)) {
            var note = isDetached ? " (an error from doudou.defaults 0.7.0 on)" : "";
            LOG.log(Level.WARNING, problem + note);
        }
    }
}
