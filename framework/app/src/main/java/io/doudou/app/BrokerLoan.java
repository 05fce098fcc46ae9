package io.doudou.app;

import io.doudou.broker.Broker;
import io.doudou.broker.LentSettings;
import io.doudou.option.Settings;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/** Begins {@link LentSettings} only in a program that asks for its broker. Thread-safe. */
final class BrokerLoan implements AutoCloseable {

    private final Settings settings;

    // Guarded by this.
    private @Nullable LentSettings lent;
    private boolean isClosed;

    BrokerLoan(Settings settings) {
        this.settings = settings;
    }

    synchronized Broker lendTo(Broker broker, Consumer<String> publishers) {
        if (lent == null && !isClosed) {
            lent = new LentSettings(settings, publishers);
            return lent.lendTo(broker);
        }
        return broker;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (lent != null) {
            lent.close();
        }
    }
}
