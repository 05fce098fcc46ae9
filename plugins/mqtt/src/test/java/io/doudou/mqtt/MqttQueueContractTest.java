package io.doudou.mqtt;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Handover;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.testkit.Messaging;
import io.doudou.testkit.QueueContract;
import io.doudou.testkit.silence.SilentRelay;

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

    private final Map<Broker, SilentRelay> relays = new HashMap<>();
    @AutoClose private final AutoCloseable allCables = this::closeAll;
    @AutoClose private MosquittoServer server;

    @Override
    protected void reset() throws Exception {
        server =
                MosquittoServer.start(
                        "allow_anonymous true", "persistence true", "set_tcp_nodelay true");
    }

    private void closeAll() throws IOException {
        for (var each : relays.values()) {
            each.close();
        }
    }

    @Override
    protected Broker connect() throws IOException {
        var relay = new SilentRelay(server.port());
        var broker = MosquittoServer.open(MosquittoServer.through(relay));
        relays.put(broker, relay);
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
        relays.get(member).close();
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
