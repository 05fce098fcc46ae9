package io.doudou.broker;

import io.doudou.api.Internal;
import io.doudou.option.Settings;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Lends an application's settings to the publishers of its broker, until it is closed. Thread-safe.
 *
 * <p>The loans are static, because a publisher is given only the broker, and a wrapper around that
 * would break the programs that cast it to their plugin's class.
 */
@Internal
public final class LentSettings implements AutoCloseable {

    private static final List<LentSettings> OPEN = new CopyOnWriteArrayList<>();

    private final Settings settings;
    private final Optional<Consumer<String>> publishers;

    // Written under this lock.
    private volatile @Nullable Broker borrower;
    private boolean isClosed;

    public LentSettings(Settings settings) {
        this.settings = settings;
        this.publishers = Optional.empty();
    }

    /**
     * @param publishers gets the topic of each new publisher
     */
    public LentSettings(Settings settings, Consumer<String> publishers) {
        this.settings = settings;
        this.publishers = Optional.of(publishers);
    }

    /** Returns the broker, which must be the same in each call. */
    public synchronized Broker lendTo(Broker broker) {
        if (borrower == null && !isClosed) {
            borrower = broker;
            OPEN.add(this);
        }
        return broker;
    }

    /** There are several if applications share the broker, as in a test. */
    static List<Settings> of(Broker broker) {
        return loansTo(broker).map(it -> it.settings).toList();
    }

    /** If several applications share the broker, it is unknown whose publisher this is. */
    static void notePublisher(Broker broker, String topic) {
        var lenders = loansTo(broker).flatMap(it -> it.publishers.stream()).toList();
        if (lenders.size() == 1) {
            lenders.getFirst().accept(topic);
        }
    }

    @SuppressWarnings("ReferenceEquality") // A plugin's broker may be a record.
    private static Stream<LentSettings> loansTo(Broker broker) {
        return OPEN.stream().filter(it -> it.borrower == broker);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        OPEN.remove(this);
    }
}
