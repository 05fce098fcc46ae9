package io.doudou.http.broker;

import static io.doudou.testkit.Eventually.eventually;

import io.doudou.broker.Broker;
import io.doudou.registry.Registry;
import io.doudou.testkit.BrokerContract;

import java.io.IOException;

class HttpBrokerContractTest extends BrokerContract {

    private final Registry registry = Registry.inMemory();
    private BrokerEnd subscribing;
    private BrokerEnd publishing;

    @Override
    protected Broker open() throws IOException {
        subscribing = new BrokerEnd(registry);
        return subscribing;
    }

    @Override
    protected Broker publisher(Broker opened) throws IOException {
        publishing = new BrokerEnd(registry);
        return publishing;
    }

    @Override
    protected boolean keeps(Promise promise) {
        return promise != Promise.DURABLE_QUEUES;
    }

    /** The registry reports a subscription with a short delay. */
    @Override
    protected void subscribed(String topic) {
        var own = subscribing.broker.own(topic);
        for (var each : new BrokerEnd[] {publishing, subscribing}) {
            eventually(() -> each.broker.known(topic).containsAll(own));
        }
    }
}
