package io.doudou.rabbitmq;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Message;
import io.doudou.option.Settings;
import io.doudou.testkit.TransportContract;
import io.doudou.time.Ticker;
import io.doudou.transport.Transport;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

/** Calls and streams over a real server. */
@Tag("system")
class RabbitmqTransportContractTest extends TransportContract {

    private final Settings settings = RabbitmqServer.shared().settings();

    @Override
    protected Transport open() {
        return new RabbitmqTransport(settings, Ticker.system(), new Random());
    }

    @Test
    void theWaitForAConnectionCountsTowardsTheLimitOfACall() throws Exception {
        var limit = Duration.ofMinutes(5);
        var delay = Duration.ofMillis(200);
        try (var other = RabbitmqServer.shared().connect();
                var link = RabbitmqServer.shared().link()) {
            var channel = other.createChannel();
            var queue = channel.queueDeclare().getQueue();
            var linked = settings.with(RabbitmqOptions.ADDRESS, link.address());
            link.refuse(true);
            try (var transport = new RabbitmqTransport(linked, Ticker.system(), new Random())) {
                var call = new FutureTask<>(() -> transport.call(queue, Message.of(""), limit));
                var caller = Thread.ofPlatform().start(call);
                eventually(() -> caller.getState() == Thread.State.TIMED_WAITING);
                Ticker.system().sleep(delay);
                link.refuse(false);
                eventually(() -> channel.messageCount(queue) == 1);

                var lifetime = channel.basicGet(queue, true).getProps().getExpiration();
                assertThat(Duration.ofMillis(Long.parseLong(lifetime)))
                        .isLessThanOrEqualTo(limit.minus(delay));
            }
        }
    }

    /** Calls of go-micro's programs and events go through the same exchange. */
    @Test
    void anEventWhoseTopicIsTheAddressOfANodeIsNoCall() {
        var received = new CopyOnWriteArrayList<String>();
        try (var broker = new RabbitmqBroker(settings, Ticker.system(), new Random());
                var transport = open();
                var node =
                        transport.listen(
                                "orders",
                                request -> {
                                    received.add(request.text());
                                    return request;
                                })) {
            broker.publish("orders", Message.of("event"));
            transport.call(node.address(), Message.of("call"), Duration.ofSeconds(30));
            assertThat(received).isEqualTo(List.of("call"));
        }
    }
}
