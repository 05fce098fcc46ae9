package io.doudou.app;

import io.doudou.broker.Broker;
import io.doudou.codec.Codecs;
import io.doudou.http.HttpOptions;
import io.doudou.http.broker.HttpBroker;
import io.doudou.http.client.CallProtocols;
import io.doudou.http.client.Clients;
import io.doudou.http.loop.Engine;
import io.doudou.option.Settings;
import io.doudou.process.StopStep;
import io.doudou.registry.Registry;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;
import io.doudou.transport.Transport;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The connections of an application to other processes: registry, broker and transport, with the
 * event loops and the clients that use them.
 *
 * @param isShared whether registry, broker and transport are shared, and so closed elsewhere
 */
record Connections(
        Registry registry,
        CallProtocols callProtocols,
        Codecs codecs,
        Engine engine,
        Clients clients,
        ChosenBroker chosenBroker,
        BrokerLoan loan,
        boolean isShared)
        implements AutoCloseable {

    /**
     * Opens everything that the settings name; closes it again if a part fails.
     *
     * @param address returns the announced address of the server, once there is one
     * @throws IllegalArgumentException if a setting is invalid
     */
    static Connections open(
            Settings settings,
            Plugins plugins,
            Protocols protocols,
            Supplier<String> address,
            RandomGenerator random,
            Ticker ticker) {
        var codecs = plugins.codecs(settings);
        Deque<AutoCloseable> opened = new ArrayDeque<>();
        try {
            var registry = registry(settings, plugins);
            opened.push(registry);
            var callProtocols = plugins.callProtocols(settings, protocols);
            callProtocols.customTransport().ifPresent(opened::push);
            var engine = engine(settings);
            opened.push(engine);
            var clients =
                    new Clients(settings, engine, registry, callProtocols, codecs, random, ticker);
            opened.push(clients);
            var broker =
                    plugins.broker(
                            settings,
                            () -> Broker.inMemory(ticker, random),
                            () ->
                                    ChosenBroker.overHttp(
                                            new HttpBroker(
                                                    registry, clients, address, random, ticker)));
            return new Connections(
                    registry,
                    callProtocols,
                    codecs,
                    engine,
                    clients,
                    broker,
                    new BrokerLoan(settings),
                    false);
        } catch (RuntimeException failure) {
            opened.forEach(part -> close(part, failure));
            throw failure;
        }
    }

    /** Connects to other applications in this process. */
    static Connections inMemory(
            SharedMemory memory,
            Settings settings,
            Plugins plugins,
            Protocols protocols,
            RandomGenerator random,
            Ticker ticker) {
        var codecs = plugins.codecs(settings);
        var callProtocols =
                new CallProtocols("memory", Optional.of(memory.transport()), protocols.all());
        var engine = engine(settings);
        var clients =
                new Clients(
                        settings, engine, memory.registry(), callProtocols, codecs, random, ticker);
        return new Connections(
                memory.registry(),
                callProtocols,
                codecs,
                engine,
                clients,
                ChosenBroker.of(memory.broker()),
                new BrokerLoan(settings),
                true);
    }

    private static Registry registry(Settings settings, Plugins plugins) {
        var hosted = Host.hosted();
        if (hosted != null) {
            return hosted.registry();
        }
        var live = LivePort.current();
        return live.isPresent()
                ? live.get().registry(() -> plugins.registry(settings))
                : plugins.registry(settings);
    }

    private static Engine engine(Settings settings) {
        var hosted = Host.hosted();
        return Engine.start(
                settings,
                !settings.get(HttpOptions.TLS_CERTIFICATE).isEmpty(),
                hosted == null ? Optional.empty() : Optional.of(hosted.process().pipes()));
    }

    private static void close(AutoCloseable part, RuntimeException failure) {
        try {
            part.close();
        } catch (Exception suppressed) {
            failure.addSuppressed(suppressed);
        }
    }

    Broker broker() {
        return chosenBroker.get();
    }

    /**
     * The broker, whose publishers now take the names of their topics from the settings.
     *
     * @param publishers gets the topic of each new publisher
     */
    Broker lentBroker(Consumer<String> publishers) {
        return loan.lendTo(broker(), publishers);
    }

    /** The state of the background work of registry, broker and transport. */
    List<WorkerStatus> workers() {
        var all = new ArrayList<>(registry.workers());
        all.addAll(broker().workers());
        broker().incidents().ifPresent(incidents -> all.addAll(incidents.statuses()));
        all.addAll(clients.workers());
        callProtocols.customTransport().ifPresent(transport -> all.addAll(transport.workers()));
        return all;
    }

    @Override
    public void close() {
        loan.close();
        StopStep.run("clients were not closed", clients::close);
        if (!isShared) {
            StopStep.run("cannot close the broker", broker()::close);
            StopStep.run("cannot close the registry", registry::close);
            StopStep.run(
                    "cannot close the transport",
                    () -> callProtocols.customTransport().ifPresent(Transport::close));
        }
        StopStep.run("cannot stop the event loops", engine::close);
    }
}
