package io.doudou.http.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.option.Settings;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** A connection in memory between the loops of two engines. */
@SuppressWarnings("FutureReturnValueIgnored") // The tests wait for the bytes.
class PipeChannelTest {

    private static final InetSocketAddress ADDRESS =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final Pipes pipes = new Pipes();

    @AutoClose
    private final Engine serving = Engine.start(Settings.none(), false, Optional.of(pipes));

    @AutoClose
    private final Engine calling = Engine.start(Settings.none(), false, Optional.of(pipes));

    private final Collector atServer = new Collector();
    private final Collector atClient = new Collector();
    private final byte[] megabyte = new byte[1 << 20];
    private Channel server;
    private Channel client;

    @BeforeEach
    void connect() throws Exception {
        new Random(1).nextBytes(megabyte);
        var accepted = new CompletableFuture<Channel>();
        pipes.listen(
                ADDRESS,
                channel -> {
                    channel.config().setAutoRead(false);
                    channel.pipeline().addLast(atServer);
                    serving.loops().register(channel).addListener(_ -> accepted.complete(channel));
                });
        ChannelFactory<Channel> factory = () -> calling.connection(ADDRESS);
        client =
                new Bootstrap()
                        .group(calling.loops())
                        .channelFactory(factory)
                        .handler(atClient)
                        .connect(ADDRESS)
                        .sync()
                        .channel();
        server = accepted.get();
    }

    @Test
    void aWriterWaitsForItsReaderAndAllBytesBeforeTheCloseArrive() throws Exception {
        var written =
                client.writeAndFlush(Unpooled.wrappedBuffer(megabyte))
                        .addListener(ChannelFutureListener.CLOSE);

        assertThat(client.eventLoop().submit(() -> OpenSocket.unsentBytes(client)).get())
                .isGreaterThanOrEqualTo(megabyte.length - PipeBuffer.BYTES_MAX);
        assertThat(written.isDone()).isFalse();
        server.config().setAutoRead(true);
        assertThat(atServer.all.get()).isEqualTo(megabyte);
    }

    @Test
    void theReaderDoesNotShareTheMemoryOfTheWriter() throws Exception {
        var bytes = new byte[] {1, 2, 3};
        client.writeAndFlush(Unpooled.wrappedBuffer(bytes)).sync();
        bytes[0] = 9;
        client.close();

        server.config().setAutoRead(true);
        assertThat(atServer.all.get()).containsExactly(1, 2, 3);
    }

    @Test
    void aResponseArrivesThoughTheServerHasClosedAmidTheRequest() throws Exception {
        client.config().setAutoRead(false);
        var written = client.writeAndFlush(Unpooled.wrappedBuffer(megabyte));

        server.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {4, 1, 3}))
                .addListener(ChannelFutureListener.CLOSE);

        assertThat(atClient.all.get()).containsExactly(4, 1, 3);
        assertThat(written.await().isSuccess()).isFalse();
    }

    @Test
    void theEndOfOneDirectionClosesTheOtherEnd() throws Exception {
        ((DuplexChannel) server).shutdownOutput();

        assertThat(atClient.all.get()).isEmpty();
        server.config().setAutoRead(true);
        assertThat(atServer.all.get()).isEmpty();
    }

    @Test
    void anyOtherAddressGetsASocket() {
        var other = calling.connection(new InetSocketAddress(InetAddress.getLoopbackAddress(), 2));

        assertThat(other).isInstanceOf(OpenSocket.class);
        other.unsafe().closeForcibly();
    }

    private static final class Collector extends SimpleChannelInboundHandler<ByteBuf> {

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        /** Completes when the connection is closed. */
        private final CompletableFuture<byte[]> all = new CompletableFuture<>();

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf more) {
            bytes.writeBytes(ByteBufUtil.getBytes(more));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            all.complete(bytes.toByteArray());
        }
    }
}
