package io.doudou.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.Tenant;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;

/** A feed reaches the watchers that may see a value, and tells those that have missed one. */
class FeedTest {
    private final Feed<Integer> feed = new Feed<>(2);

    @Test
    void aValueThatIsPutWhileTheStateIsReadFollowsIt() {
        try (var values =
                feed.watch(
                        it -> it > 0,
                        () -> {
                            feed.put(-1);
                            feed.put(2);
                            return List.of(1);
                        })) {
            assertThat(List.of(values.next(), values.next())).containsExactly(1, 2);
        }
    }

    @Test
    void aSlowWatcherGetsItsBufferAndThenAFault() {
        try (var slow = feed.watch(_ -> true);
                var picky = feed.watch(it -> it == 4)) {
            List.of(1, 2, 3, 4).forEach(feed::put);

            assertThat(List.of(slow.next(), slow.next(), picky.next())).containsExactly(1, 2, 4);
            assertThatThrownBy(slow::next).hasMessageContaining("feed.missed");
        }
    }

    @Test
    void aValueStaysWithItsTenant() {
        try (var own = Tenant.of("a").call(() -> feed.watch(_ -> true));
                var staff = Tenant.ALL.call(() -> feed.watch(_ -> true));
                var without = feed.watch(_ -> true)) {
            Tenant.of("b").run(() -> feed.put(1));
            Tenant.of("a").run(() -> feed.put(2));

            assertThat(List.of(own.next(), staff.next(), staff.next())).containsExactly(2, 1, 2);
            assertThatThrownBy(without::next).hasMessageContaining("tenant.missing");
        }
    }

    @Test
    void aValueWithoutATenantIsReportedOnceIfATenantWatches() {
        var warnings = new ArrayList<String>();
        var log = Logger.getLogger(Feed.class.getName());
        log.setFilter(line -> !warnings.add(line.getMessage()));
        try (var _ = Tenant.ALL.call(() -> feed.watch(_ -> false))) {
            feed.put(1);
            assertThat(warnings).isEmpty();

            try (var _ = Tenant.of("a").call(() -> feed.watch(_ -> true))) {
                feed.put(2);
                feed.put(3);
            }
            assertThat(warnings).singleElement().asString().contains("Tenant.of(id).run");
        } finally {
            log.setFilter(null);
        }
    }

    @Test
    void aFailingConditionEndsOnlyItsOwnStream() {
        try (var failing = feed.watch(it -> 1 / it > 0);
                var other = feed.watch(_ -> true)) {
            feed.put(0);

            assertThatThrownBy(failing::next).isInstanceOf(ArithmeticException.class);
            assertThat(other.next()).isZero();
        }
    }
}
