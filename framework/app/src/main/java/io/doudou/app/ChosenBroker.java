package io.doudou.app;

import io.doudou.broker.Broker;
import io.doudou.http.broker.HttpBroker;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.function.Supplier;

/** The broker of an application. The one in memory is created at its first use. Thread-safe. */
final class ChosenBroker {

    private final Supplier<Broker> opener;
    private final Optional<HttpBroker> overHttp;

    // Guarded by this.
    private @Nullable Broker opened;

    private ChosenBroker(Supplier<Broker> opener, Optional<HttpBroker> overHttp) {
        this.opener = opener;
        this.overHttp = overHttp;
    }

    static ChosenBroker of(Broker open) {
        return new ChosenBroker(() -> open, Optional.empty());
    }

    static ChosenBroker overHttp(HttpBroker open) {
        return new ChosenBroker(() -> open, Optional.of(open));
    }

    static ChosenBroker atFirstUse(Supplier<Broker> opener) {
        return new ChosenBroker(opener, Optional.empty());
    }

    synchronized Broker get() {
        if (opened == null) {
            opened = opener.get();
        }
        return opened;
    }

    /** The broker, if its deliveries arrive on the port of the services. */
    Optional<HttpBroker> onPort() {
        return overHttp;
    }
}
