package io.doudou.mqtt;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Handover;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.testkit.Messaging;
import io.doudou.testkit.QueueContract;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The guarantee of queues on a real server, which saves its data when it stops. */
@Tag("system")
@Execution(ExecutionMode.CONCURRENT)
class MqttQueueContractTest extends QueueContract {

    private final Map<Broker, Cable> cables = new HashMap<>();
    @AutoClose private final AutoCloseable allCables = this::unplugAll;
    @AutoClose private MosquittoServer server;

    @Override
    protected void reset() throws Exception {
        server =
                MosquittoServer.start(
                        "allow_anonymous true", "persistence true", "set_tcp_nodelay true");
    }

    private void unplugAll() throws IOException {
        for (var each : cables.values()) {
            each.unplug();
        }
    }

    @Override
    protected Broker connect() throws IOException {
        var cable = new Cable(server.port());
        var broker = MosquittoServer.open(cable.settings());
        cables.put(broker, cable);
        return broker;
    }

    /** The server deals the messages of a shared subscription out in turn, whatever their key. */
    @Override
    protected boolean keeps(Promise promise) {
        return promise != Promise.KEY_ORDER_AMONG_MEMBERS;
    }

    @Override
    protected void restartServer() throws Exception {
        server.stop();
        server.begin();
    }

    @Override
    protected void crash(Broker member) throws IOException {
        cables.get(member).unplug();
    }

    @Test
    void anOutboxLearnsThatATopicHasNoQueue() throws Exception {
        try (var broker = connect()) {
            assertThat(broker.publishToQueues("orders", Message.of("early")))
                    .isEqualTo(Handover.NO_QUEUE);
            var got = Messaging.received(broker, "orders", SubscriptionOptions.queue("billing"));
            assertThat(broker.publishToQueues("orders", Message.of("taken")))
                    .isEqualTo(Handover.UNCONFIRMED);
            eventually(() -> !got.isEmpty());
            assertThat(got).containsExactly("taken");
        }
    }
}
