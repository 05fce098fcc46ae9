package io.doudou.data.context;

import static java.util.concurrent.CompletableFuture.runAsync;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Parallel;
import io.doudou.call.Tenant;
import io.doudou.call.Uninterruptible;
import io.doudou.data.Bounded;
import io.doudou.stream.Source;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;

/** The ways in which code leaves the thread or the context of its handler. */
enum Way {
    SAME_THREAD(true),
    UNINTERRUPTIBLE(true),
    MAPPED_SOURCE(true),
    EXECUTOR(false),
    OWN_POOL(false),
    TASK_OF_A_TASK(false),
    STAGE_OF_A_SHARED_FUTURE(false),
    SCOPE_TAKEN_ALONG(false),
    PRODUCED_SOURCE(false);

    private static final Caller OTHER = Caller.named("bob").withTenant(Tenant.of("bolt"));

    /** Whether a write joins the open transaction; otherwise it is refused. */
    final boolean joins;

    Way(boolean joins) {
        this.joins = joins;
    }

    /** Returns when the code has run. */
    void run(Runnable code) {
        Supplier<Way> step =
                () -> {
                    code.run();
                    return this;
                };
        var scope = CallScope.current();
        switch (this) {
            case SAME_THREAD -> code.run();
            case UNINTERRUPTIBLE -> Uninterruptible.call(step::get);
            case MAPPED_SOURCE -> readAsOther(Source.of(List.of(step)).map(Supplier::get));
            case EXECUTOR -> Bounded.joined(runAsync(code, Parallel.executor()));
            case OWN_POOL -> Bounded.joined(runAsync(code, Parallel.on(ForkJoinPool.commonPool())));
            case TASK_OF_A_TASK ->
                    EXECUTOR.run(() -> UNINTERRUPTIBLE.run(() -> EXECUTOR.run(code)));
            case STAGE_OF_A_SHARED_FUTURE -> afterOther(code);
            case SCOPE_TAKEN_ALONG ->
                    Bounded.joined(
                            runAsync(() -> scope.call(step::get), Thread::startVirtualThread));
            case PRODUCED_SOURCE -> readAsOther(Source.from(sink -> sink.put(step.get())));
        }
    }

    private static void readAsOther(Source<Way> source) {
        try (source) {
            OTHER.run(source::next);
        }
    }

    private static void afterOther(Runnable code) {
        var shared = new CompletableFuture<Boolean>();
        var stage = shared.thenRunAsync(code, Parallel.executor());
        Thread.startVirtualThread(() -> OTHER.run(() -> shared.complete(true)));
        Bounded.joined(stage);
    }
}
