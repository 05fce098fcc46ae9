package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CapturedEventsTest {

    record Lent(long book) {}

    record Returned(long book) {}

    interface LoanEvents {
        void lent(Lent event);

        void returned(Returned event);
    }

    @Test
    void eventsOfATypeComeInTheirOrder() throws InterruptedException {
        var events = CapturedEvents.of(LoanEvents.class);
        var published = events.listener();
        Thread.ofVirtual()
                .start(() -> {
                    published.lent(new Lent(1));
                    published.returned(new Returned(1));
                    published.lent(new Lent(2));
                    published.returned(new Returned(2));
                });

        assertThat(events.next(Lent.class)).isEqualTo(new Lent(1));
        assertThat(events.next(Lent.class)).isEqualTo(new Lent(2));
        assertThat(events.next(Returned.class)).isEqualTo(new Returned(2));
    }
}
