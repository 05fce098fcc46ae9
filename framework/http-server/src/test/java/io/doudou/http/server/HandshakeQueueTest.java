package io.doudou.http.server;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.ManualTicker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The order in which the first bytes of connections reach TLS. */
class HandshakeQueueTest {

    private final ManualTicker clock = new ManualTicker();
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final HandshakeQueue queue = new HandshakeQueue(loop.eventLoop(), clock, () -> true);
    private final List<String> read = new ArrayList<>();

    @Test
    void theNewestGoesFirstAndOneThatHasClosedNever() {
        connect("first");
        connect("older");
        var _ = connect("gone").close();
        connect("new").writeInbound(bytes("er"));
        assertThat(read).containsExactly("first");
        clock.advance(Duration.ofSeconds(3));

        eventually(() -> {
            loop.runScheduledPendingTasks();
            return read.size() == 3;
        });

        assertThat(read).containsExactly("first", "newer", "older");
    }

    @Test
    void patientCallersAreServedInOrder() {
        connect("first");
        connect("older");
        connect("newer");
        clock.advance(Duration.ofSeconds(3));

        eventually(() -> {
            loop.runScheduledPendingTasks();
            return read.size() == 3;
        });

        assertThat(read).containsExactly("first", "older", "newer");
    }

    @Test
    void aWaitingConnectionHoldsLittleMemory() {
        connect("first");
        connect("x".repeat(9000));

        assertThat(read).hasSize(2);
    }

    private EmbeddedChannel connect(String message) {
        var channel =
                new EmbeddedChannel(
                        new SimpleChannelInboundHandler<ByteBuf>() {
                            @Override
                            protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
                                read.add(in.toString(StandardCharsets.UTF_8));
                            }
                        });
        queue.add(channel);
        channel.writeInbound(bytes(message));
        return channel;
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
    }
}
