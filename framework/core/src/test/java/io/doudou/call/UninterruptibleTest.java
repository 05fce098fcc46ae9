package io.doudou.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.io.IOException;

/** Work runs to its end, whatever happens to its caller. */
class UninterruptibleTest {

    @Test
    void anInterruptWaitsUntilTheWorkHasEnded() {
        var caller = Thread.currentThread();
        boolean wasWorkInterrupted =
                Uninterruptible.call(() -> {
                    caller.interrupt();
                    return Thread.currentThread().isInterrupted();
                });
        assertThat(Thread.interrupted()).isTrue();
        assertThat(wasWorkInterrupted).isFalse();
    }

    @Test
    void theWorkHasTheCallScopeWithoutItsDeadline() {
        var scope = CallScope.named("request").with("tenant", "a").with(Caller.named("ada"));
        CallScope seen = scope.until(0).call(() -> Uninterruptible.call(CallScope::current));
        assertThat(seen).isEqualTo(scope);
        assertThat(seen.caller()).isEqualTo(scope.caller());
    }

    @Test
    void theCallerGetsTheExceptionOfTheWork() {
        var failure = new IOException("the disk is full");
        ScopedValue.CallableOp<String, IOException> work =
                () -> {
                    throw failure;
                };
        assertThatThrownBy(() -> Uninterruptible.call(work)).isSameAs(failure);
    }
}
