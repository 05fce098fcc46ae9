package io.doudou.data.outbox;

import io.doudou.broker.Broker;

import java.time.Instant;
import java.util.List;

/*
 * Format 2 keeps the owner in the leading digits of due_at: 2, four digits for the broker, and 14 for
 * the time. So it needs no change of tables that users have made themselves, and earlier releases
 * take such a row for one that is not due, behind which the later events of its key wait.
 */
/**
 * The broker for which a row of the outbox or of its schedule was stored.
 *
 * @param base the value of {@code due_at} for the time 0
 */
record Owner(long base) {

    /** Rows of format 1, and those of brokers without a name. Any process may deliver them. */
    static final Owner NONE = new Owner(0);

    private static final long FORMAT = 2_000_000_000_000_000_000L;
    private static final long TIMES = 100_000_000_000_000L;
    private static final int BROKERS = 10_000;

    /** Their positions are stored. Other names get a hash, from {@link #FIRST_HASH} on. */
    private static final List<String> NAMES =
            List.of("memory-or-http", "redis", "nats", "rabbitmq", "kafka", "mqtt", "pubsub");

    private static final int FIRST_HASH = 100;

    /** The SQL for the {@link #base} of a row. */
    static final String BASE =
            "(case when [due_at] < %s then 0 else [due_at] - [due_at] %% %s end)"
                    .formatted(FORMAT, TIMES);

    /** The SQL for the time at which a row is due. */
    static final String DUE = "([due_at] - " + BASE + ")";

    /** Brokers that store nothing are one owner, because they share the queues in the database. */
    static Owner of(Broker broker) {
        return broker.direct().isPresent()
                ? new Owner(FORMAT)
                : broker.systemName().map(Owner::named).orElse(NONE);
    }

    private static Owner named(String name) {
        int number =
                NAMES.contains(name)
                        ? NAMES.indexOf(name)
                        : FIRST_HASH + Math.floorMod(name.hashCode(), BROKERS - FIRST_HASH);
        return new Owner(FORMAT + number * TIMES);
    }

    long dueAt(Instant time) {
        return base + Math.clamp(time.toEpochMilli(), 0, TIMES - 1);
    }

    /** The SQL condition for its rows. */
    String rows() {
        return equals(NONE)
                ? "[due_at] < " + FORMAT
                : "[due_at] between %s and %s".formatted(base, base + TIMES - 1);
    }

    /** The SQL condition for the rows that its processes deliver. */
    String deliverableRows() {
        return "(%s or %s)".formatted(NONE.rows(), rows());
    }

    boolean delivers(Owner other) {
        return other.equals(this) || other.equals(NONE);
    }

    /** Whether a later release has written the row. */
    boolean isNewer() {
        return base >= FORMAT + BROKERS * TIMES;
    }

    /** The name of an owner other than {@link #NONE}. */
    String name() {
        int number = (int) ((base - FORMAT) / TIMES);
        return number < NAMES.size()
                ? NAMES.get(number)
                : (isNewer() ? "newer-release-" : "broker-") + number;
    }

    /** The statement that converts all rows of a table to format 1, for operators. */
    static String toFirstFormat(String table) {
        return "update %s set due_at = due_at %% %s where due_at >= %s"
                .formatted(table, TIMES, FORMAT);
    }
}
