package io.doudou.http.overload;

import io.doudou.http.HttpOptions;
import io.doudou.time.Ticker;

import java.util.OptionalInt;
import java.util.concurrent.Semaphore;

/** A bulkhead: admits a configured number of requests at a time, and refuses all others. */
final class FixedGate extends Gate {

    private final int limit;
    private final Semaphore free;

    FixedGate(String route, int limit, Ticker ticker) {
        super(route, ticker);
        this.limit = limit;
        this.free = new Semaphore(limit);
    }

    @Override
    public Ticket arrive() {
        var ticket = new Ticket(this, nanos());
        ticket.decide(free.tryAcquire() ? Ticket.Decision.ADMITTED : Ticket.Decision.REFUSED);
        return ticket;
    }

    /** The handler keeps its place until it has ended. */
    @Override
    void abandoned(Ticket ticket) {}

    @Override
    void ended(Ticket ticket, boolean isServed) {
        if (ticket.decision() == Ticket.Decision.ADMITTED) {
            free.release();
        }
    }

    @Override
    OptionalInt limit() {
        return OptionalInt.of(limit);
    }

    @Override
    String reason() {
        return "limit";
    }

    @Override
    String explanation() {
        return "it has reached its limit of %s at a time in %s"
                .formatted(limit, HttpOptions.CONCURRENCY_ROUTES.key());
    }
}
