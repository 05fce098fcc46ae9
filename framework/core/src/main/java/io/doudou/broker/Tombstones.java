package io.doudou.broker;

import io.doudou.fault.Malformed;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;

/** Keeps tombstones from the receivers of events, for which they have no value. Thread-safe. */
final class Tombstones implements Receiver {

    private static final Logger LOG = System.getLogger(Listeners.class.getName());

    private static final String REMEDY =
            "subscribe with onTombstone(key -> ...) to handle or to ignore tombstones";

    private final Receiver events;
    private final Optional<Listeners.Typed<String>> wanted;
    private final boolean isStrict;
    private final WarnOnce warning = new WarnOnce();

    private Tombstones(
            Receiver events, Optional<Listeners.Typed<String>> wanted, boolean isStrict) {
        this.events = events;
        this.wanted = wanted;
        this.isStrict = isStrict;
    }

    /**
     * Returns the receiver of a subscription with these handlers.
     *
     * @param isStrict false to skip unwanted tombstones, with a warning
     */
    static Receiver before(Receiver events, List<Handler> handlers, boolean isStrict) {
        var wanted =
                handlers.stream().flatMap(each -> each.foreign().tombstones().stream()).findFirst();
        return wanted.isEmpty() && handlers.getFirst().code() instanceof Handler.RawCode
                ? events
                : new Tombstones(events, wanted, isStrict);
    }

    @Override
    public void receive(Delivery delivery) throws Exception {
        if (!delivery.message().isTombstone()) {
            events.receive(delivery);
        } else if (wanted.isPresent()) {
            wanted.get().receive(key(delivery));
        } else if (isStrict) {
            throw new Malformed(delivery.topic() + ": the message is a tombstone; " + REMEDY);
        } else if (warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "tombstones of {0} are skipped; {1}. With doudou.defaults 0.4.0, they are dead"
                            + " letters",
                    delivery.topic(),
                    REMEDY);
        }
    }

    private static String key(Delivery delivery) {
        return delivery.message()
                .key()
                .orElseThrow(() -> new Malformed(delivery.topic() + ": the tombstone has no key"));
    }
}
