package io.doudou.http.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.broker.Message;
import io.doudou.fault.Unknown;
import io.doudou.http.socket.MessageTransport;
import io.doudou.registry.Sighting.Status;
import io.doudou.transport.Transport;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;

/** Tests calls over a transport other than HTTP. */
@Timeout(60)
class MessageTransportTest {

    @AutoClose private final Transport transport = Transport.inMemory(NodeClients.TICKER);

    @Test
    void callsToADeadNodeAreGivenUpAtOnceAndLeaveNoInterrupt() throws Exception {
        var requested = new CountDownLatch(1);
        var node =
                transport.listen(
                        "",
                        request -> {
                            requested.countDown();
                            new CountDownLatch(1).await();
                            return Message.of("never");
                        });
        var nodeTransport =
                new MessageTransport("greeter", transport, node.address(), NodeClients.TICKER);
        var call = new FutureTask<>(() -> failure(nodeTransport));
        Thread.ofVirtual().start(call);
        requested.await();
        assertThat(nodeTransport.isInDoubt()).isFalse();
        nodeTransport.registered(Status.DEAD);
        assertThat(call.get())
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("the registry says that the node is dead");
        assertThat(nodeTransport.isInDoubt()).isTrue();
    }

    private static Throwable failure(MessageTransport nodeTransport) {
        var failure =
                catchThrowable(() ->
                        nodeTransport.send("Greet", Message.of("John"), NodeClients.longLimit()));
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        return failure;
    }
}
