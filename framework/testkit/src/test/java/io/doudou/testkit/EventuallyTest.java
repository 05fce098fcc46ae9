package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.registry.Registry;

import org.junit.jupiter.api.Test;

import java.time.Duration;

class EventuallyTest {

    @Test
    void theWaitForASnapshotEnds() {
        try (var registry = Registry.inMemory();
                var watch = registry.watch("usersvc")) {
            assertThatThrownBy(() -> Eventually.seen(watch, _ -> false, Duration.ofMillis(50)))
                    .hasMessageStartingWith("no snapshot matched within 50ms; the last was ");
        }
    }
}
