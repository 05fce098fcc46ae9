package io.doudou.security;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.task.WorkerStatus;
import io.doudou.testkit.ManualTicker;
import io.doudou.testkit.TokenIssuer;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;

/** The keys of an issuer while time passes. */
class IssuerTest {

    private static final Duration LATER = Duration.ofSeconds(270);

    private final TokenIssuer server = TokenIssuer.start();
    private final ManualTicker clock = new ManualTicker();
    private volatile boolean isBroken;

    private final Issuer issuer = Issuer.of(Services.settings(server.url()), new Breakable());

    /** A clock that fails for background work while it is broken. */
    private final class Breakable implements Ticker {

        @Override
        public long nanos() {
            if (isBroken && Thread.currentThread().getName().startsWith("doudou-")) {
                throw new IllegalStateException("a defect");
            }
            return clock.nanos();
        }

        @Override
        public Instant now() {
            return clock.now();
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
            clock.sleep(duration);
        }
    }

    @AfterEach
    void close() {
        issuer.close();
        server.close();
    }

    @Test
    void keysAreFetchedAgainInTheBackgroundThoughThatFailsUnexpectedly() throws Exception {
        var before = issuer.keys();
        server.changeKey();
        clock.advance(LATER);
        isBroken = true;
        assertThat(issuer.keys()).isSameAs(before);
        clock.awaitSleepers(1);
        assertThat(issuer.workers())
                .singleElement()
                .returns("login-keys", WorkerStatus::name)
                .returns(1L, WorkerStatus::restarts);

        isBroken = false;
        clock.advance(Duration.ofSeconds(1));
        eventually(() -> !issuer.keys().equals(before));
    }

    @Test
    void anIdleServiceAsksTheIssuerBeforeItUsesOldKeys() throws Exception {
        var before = issuer.keys();
        server.changeKey();
        clock.advance(Duration.ofSeconds(400));

        var after = issuer.keys();

        assertThat(after).isNotEqualTo(before);
        server.goAway();
        clock.advance(Duration.ofSeconds(400));
        assertThat(issuer.keys()).isSameAs(after);
    }
}
