package io.doudou.http.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

@Timeout(30)
class ListeningSocketTest {
    @AutoClose("shutdownGracefully")
    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    @Test
    void aConnectionIsServedThatWaitedInTheKernelWhenThePortWasClosed() throws Exception {
        var busy = new CountDownLatch(1);
        var go = new CountDownLatch(1);
        try {
            var port =
                    bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                            .sync()
                            .channel();
            loop.submit(() -> {
                busy.countDown();
                go.await();
                return true;
            });
            busy.await();
            var address = (InetSocketAddress) port.localAddress();
            try (var client = new Socket(address.getAddress(), address.getPort())) {
                var closed = port.close();
                var late = new CompletableFuture<Boolean>();
                closed.addListener(_ -> late.complete(isOpen(address)));
                go.countDown();
                assertThat(late.get()).as("a connection that nobody would serve").isFalse();
                assertThat(client.getInputStream().read()).isEqualTo('!');
            }
        } finally {
            go.countDown();
        }
    }

    @Test
    void aSocketWhosePortIsTakenIsClosed() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var failed = bind(taken.getLocalSocketAddress()).await();
            assertThat(failed.cause()).isInstanceOf(BindException.class);
            failed.channel().closeFuture().await();
            assertThat(failed.channel().isOpen()).isFalse();
        }
    }

    private ChannelFuture bind(SocketAddress address) {
        return new ServerBootstrap()
                .group(loop)
                .channelFactory(ListeningSocket::new)
                .childHandler(new Greeter())
                .bind(address);
    }

    private static boolean isOpen(InetSocketAddress address) {
        try (var socket = new Socket(address.getAddress(), address.getPort())) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    @ChannelHandler.Sharable
    private static final class Greeter extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {'!'}));
        }
    }
}
