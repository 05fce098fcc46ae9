package io.doudou.http.socket;

import io.doudou.http.loop.KeepAlive;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Opens a TCP connection to the first of several addresses that responds. Each address is tried
 * when the one before has failed or has had its head start (RFC 8305, 5). Confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
final class ChannelRace {

    private final ClientLoop loop;
    private final int port;
    private final Consumer<Channel> opened;
    private final BiConsumer<Channel, InetAddress> onSuccess;
    private final Consumer<Throwable> onFailure;
    private final Deque<InetAddress> untried = new ArrayDeque<>();
    private final List<Channel> connecting = new ArrayList<>();
    private boolean over;

    /**
     * @param opened called with every channel, before it connects
     * @param onSuccess called with the winner, before anything is read from it
     */
    ChannelRace(
            ClientLoop loop,
            int port,
            Consumer<Channel> opened,
            BiConsumer<Channel, InetAddress> onSuccess,
            Consumer<Throwable> onFailure) {
        this.loop = loop;
        this.port = port;
        this.opened = opened;
        this.onSuccess = onSuccess;
        this.onFailure = onFailure;
    }

    void start(List<InetAddress> addresses) {
        untried.addAll(addresses);
        tryNext();
    }

    /** Closes the channels that are still connecting, and tries no further address. */
    void stop() {
        over = true;
        List.copyOf(connecting).forEach(Channel::close);
    }

    private void tryNext() {
        if (over || untried.isEmpty()) {
            return;
        }
        var address = untried.removeFirst();
        var server = new InetSocketAddress(address, port);
        var attempt = bootstrap(server).connect(server);
        connecting.add(attempt.channel());
        tryNextAfterHeadStart(attempt);
        attempt.addListener(_ -> ended(attempt, address));
    }

    private void tryNextAfterHeadStart(ChannelFuture attempt) {
        if (!untried.isEmpty()) {
            var nanos = HostAddresses.HEAD_START.toNanos();
            var timer = loop.eventLoop().schedule(this::tryNext, nanos, TimeUnit.NANOSECONDS);
            attempt.addListener(_ -> timer.cancel(false));
        }
    }

    private void ended(ChannelFuture attempt, InetAddress address) {
        connecting.remove(attempt.channel());
        if (over) {
            return;
        }
        if (attempt.isSuccess()) {
            stop();
            onSuccess.accept(attempt.channel(), address);
        } else if (untried.isEmpty() && connecting.isEmpty()) {
            onFailure.accept(attempt.cause());
        } else {
            tryNext();
        }
    }

    private Bootstrap bootstrap(InetSocketAddress server) {
        return new Bootstrap()
                .group(loop.eventLoop())
                .channelFactory(loop.connections(server))
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0) // The caller limits the time.
                .handler(new Initializer());
    }

    /** Prepares a channel before it connects. */
    private final class Initializer extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel channel) {
            KeepAlive.of(channel);
            opened.accept(channel);
        }
    }
}
