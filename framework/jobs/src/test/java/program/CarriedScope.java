package program;

import io.doudou.call.CallScope;
import io.doudou.call.DetachedTasks;

import java.util.concurrent.CompletableFuture;

/** Code of a program. It is outside Doudou's packages, whose own tasks may write. */
public final class CarriedScope {

    private CarriedScope() {}

    /** Whether a write would be refused under the current scope on another thread. */
    public static boolean isRefused() {
        var scope = CallScope.current();
        return CompletableFuture.supplyAsync(
                        () -> scope.call(DetachedTasks::isCurrent), Thread::startVirtualThread)
                .join();
    }
}
