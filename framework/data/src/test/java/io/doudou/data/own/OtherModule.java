package io.doudou.data.own;

import java.time.Instant;

/** Types of which the compilations of {@link CallsOfAttemptsTest} see no source. */
public final class OtherModule {

    private OtherModule() {}

    public record Payment(String order, long cents) {}

    public record Order(String order, long cents, Instant at) {

        public String asKey() {
            return order;
        }

        public Payment toPayment() {
            return new Payment(order, cents);
        }
    }

    public static final class Form {
        private String order = "";
        private Instant at = Instant.EPOCH;

        public String getOrder() {
            return order;
        }

        public void setOrder(String order) {
            this.order = order;
        }

        public Instant getAt() {
            return at;
        }

        public void setAt(Instant at) {
            this.at = at;
        }
    }
}
