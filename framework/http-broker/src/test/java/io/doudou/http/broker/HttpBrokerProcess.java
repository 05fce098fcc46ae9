package io.doudou.http.broker;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.Terms;
import io.doudou.codec.binary.Encodings;
import io.doudou.http.client.CallProtocols;
import io.doudou.http.client.Clients;
import io.doudou.http.dispatch.RequestProtocols;
import io.doudou.http.loop.Engine;
import io.doudou.http.server.RunningServer;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.util.Random;

/** One process of a test with brokers over HTTP: its server, its clients and its broker. */
final class HttpBrokerProcess implements Broker {

    private final Engine engine = Engine.start();
    private final Clients clients;
    private final RunningServer server;
    final HttpBroker broker;

    HttpBrokerProcess(Registry registry) throws IOException {
        this(registry, Ticker.system());
    }

    HttpBrokerProcess(Registry registry, Ticker ticker) throws IOException {
        var random = new Random(5);
        clients =
                new Clients(
                        Settings.none(),
                        engine,
                        registry,
                        CallProtocols.PLAIN,
                        Encodings.standard(),
                        random,
                        ticker);
        broker = new HttpBroker(registry, clients, this::address, random, ticker);
        server =
                RunningServer.withProtocols(threads ->
                        new Deliveries(broker, RequestProtocols.NONE, threads.watch("deliveries")));
    }

    String address() {
        return server.address();
    }

    /** Simulates a kill: nothing is deregistered, and connections break. */
    void kill() {
        server.close();
        clients.close();
        engine.close();
    }

    @Override
    public void publish(String topic, Message message) {
        broker.publish(topic, message);
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        return broker.subscribe(topic, receiver, options);
    }

    @Override
    public void close() {
        broker.close();
        kill();
    }
}
