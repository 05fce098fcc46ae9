package io.doudou.app;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.DetachedTasks;
import io.doudou.http.client.Client;
import io.doudou.release.StricterRule;

import java.util.Optional;

/** Keeps {@link DetachedTasks} from doing through a client what they may not do. */
final class DetachedCalls {

    private DetachedCalls() {}

    /** The first rule that binds a client which is created now; empty for that of a test. */
    static Optional<StricterRule> ruleOfNewClient(boolean hasStarted) {
        if (!hasStarted || isInWork()) {
            return Optional.of(StricterRule.CONTEXT_OF_THREADS);
        }
        return DetachedTasks.isInTest()
                ? Optional.empty()
                : Optional.of(StricterRule.CONTEXT_OF_TASKS);
    }

    private static boolean isInWork() {
        var scope = CallScope.current();
        return !scope.requestId().isEmpty()
                || scope.caller().equals(Caller.PROGRAM)
                || DetachedTasks.rule() == StricterRule.CONTEXT_OF_THREADS;
    }

    /** A call within the process joins its caller's transaction, which such a task has lost. */
    static Client inProcess(Client client, StricterRule since) {
        return (request, limit, shape) ->
                DetachedTasks.continuing(since, () -> client.send(request, limit, shape));
    }
}
