package io.doudou.http.server;

import io.doudou.http.HttpOptions;
import io.doudou.http.inbound.ReadBuffers;
import io.doudou.http.inbound.RemoteAddress;
import io.doudou.http.loop.Engine;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * An HTTP server on one port, which passes requests to the dispatcher. Used by one thread.
 *
 * <p>The constructor configures it, {@link #start} binds the port, {@link #drain} stops accepting
 * and waits for running requests, and {@link #close} ends the rest.
 */
public final class HttpServer implements Listening {

    /** Connections that the kernel has accepted and this process has not yet. */
    private static final int BACKLOG = 1024;

    private final Engine engine;
    private volatile ServerParts parts;
    private final String host;
    private final Option<Integer> portOption;
    private final int portWanted;
    private final Optional<WatchedCertificate> tls;
    private final Optional<Future<?>> watch;
    private final Map<EventLoop, ServerLoop> loops = new HashMap<>();
    private @Nullable Channel listener;
    private boolean closed;
    private volatile boolean isCold;

    /** A server on the port of {@link HttpOptions#PORT}. */
    public HttpServer(Engine engine, Settings settings, Ticker ticker, ServerParts parts) {
        this(engine, settings, ticker, parts, HttpOptions.PORT);
    }

    /**
     * Creates a server that does not listen yet.
     *
     * @param port the option that holds its port
     */
    public HttpServer(
            Engine engine,
            Settings settings,
            Ticker ticker,
            ServerParts parts,
            Option<Integer> port) {
        this.engine = engine;
        this.parts = parts;
        this.host = settings.get(HttpOptions.HOST);
        this.portOption = port;
        this.portWanted = settings.get(port);
        this.tls = WatchedCertificate.of(settings);
        this.watch = tls.flatMap(each -> watch(each, settings.get(HttpOptions.TLS_REFRESH)));
        var membersMax = settings.get(HttpOptions.CONNECTIONS_MAX) / engine.loopCount() + 1;
        var shortest = parts.limits().shortest();
        var allStreams = new AtomicInteger();
        var log = new LimitLog(ticker);
        for (var executor : engine.loops()) {
            var loop = (EventLoop) executor;
            var streams = new StreamShare(allStreams, engine.loopCount());
            loops.put(loop, new ServerLoop(loop, ticker, shortest, membersMax, streams, log));
        }
    }

    private Optional<Future<?>> watch(WatchedCertificate certificate, Duration interval) {
        // Reading files blocks, so it must not run on the loop.
        return interval.isZero()
                ? Optional.empty()
                : Optional.of(
                        engine.acceptors()
                                .scheduleAtFixedRate(
                                        () -> Thread.ofVirtual().start(certificate::refresh),
                                        interval.toNanos(),
                                        interval.toNanos(),
                                        TimeUnit.NANOSECONDS));
    }

    /**
     * Binds the port; requests are accepted when this returns.
     *
     * @throws IOException naming the address, when it is taken or not one of this machine's
     */
    public void start() throws IOException {
        start(portWanted);
    }

    /**
     * Binds the first free port between the one in the settings and {@code portMax}.
     *
     * @throws IOException naming the last address that was tried, when none is free
     */
    public void start(int portMax) throws IOException {
        var port = portWanted;
        var bound = bind(port);
        while (bound.cause() != null && port < portMax) {
            port++;
            bound = bind(port);
        }
        if (bound.cause() != null) {
            throw new IOException(
                    "cannot listen on "
                            + (host.isEmpty() ? "port " : host + ":")
                            + (port == portWanted ? "" : portWanted + " to ")
                            + port
                            + ", as "
                            + portOption.key()
                            + " says: "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        listener = bound.channel();
    }

    private ChannelFuture bind(int port) {
        var address =
                host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        return new ServerBootstrap()
                .group(engine.acceptors(), engine.loops())
                .channelFactory(engine.listeners())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, new ReadBuffers(parts.budget()))
                .childHandler(new ConnectionInitializer(() -> parts))
                .bind(address)
                .awaitUninterruptibly();
    }

    /**
     * Gives the connections from the other programs of this process other parts than those from
     * sockets. Call after {@link #start}.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // A failed registration closes the channel.
    public void acceptPipes(ServerParts served) {
        var initializer = new ConnectionInitializer(() -> served);
        engine.pipes()
                .orElseThrow()
                .listen(
                        (InetSocketAddress) listener().localAddress(),
                        channel -> {
                            channel.pipeline().addLast(initializer);
                            engine.loops().register(channel);
                        });
    }

    /** Keeps TLS handshakes from starving the requests while their code is not compiled yet. */
    public void beginCold() {
        isCold = true;
    }

    /** Replaces the parts that handle further requests, also on open connections. */
    public void replaceParts(ServerParts newParts) {
        parts = newParts;
    }

    @Override
    public int port() {
        return ((InetSocketAddress) listener().localAddress()).getPort();
    }

    @Override
    public String address() {
        var local = ((InetSocketAddress) listener().localAddress()).getAddress();
        var name = local.isAnyLocalAddress() ? "127.0.0.1" : local.getHostAddress();
        var scheme = tls.isPresent() ? "https://" : "http://";
        return scheme + (name.contains(":") ? "[" + name + "]" : name) + ":" + port();
    }

    @Override
    public void retire() {
        loops.values().forEach(ServerLoop::markStopping);
        loops.forEach((loop, serverLoop) -> loop.submit(serverLoop::retire).awaitUninterruptibly());
    }

    /** Also stops accepting connections, and tells clients to close theirs. */
    @Override
    public boolean drain(Duration grace) throws InterruptedException {
        loops.values().forEach(ServerLoop::markStopping);
        stopListening(listener());
        var drained = new CountDownLatch(loops.size());
        loops.forEach(
                (loop, serverLoop) -> loop.execute(() -> serverLoop.drain(drained::countDown)));
        return drained.await(grace.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Ends everything at once, and interrupts running handlers. Idempotent. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        watch.ifPresent(each -> each.cancel(false));
        if (listener != null && listener.isOpen()) {
            stopListening(listener);
        }
        loops.forEach((loop, serverLoop) -> loop.submit(serverLoop::close).awaitUninterruptibly());
    }

    /**
     * Closes the listening socket, and returns when connections are refused. The kernel continues
     * to accept them until the selector of the closed channel has run once more, which it has when
     * a later task runs.
     */
    private void stopListening(Channel listener) {
        if (engine.pipes().isPresent() && listener.localAddress() instanceof InetSocketAddress at) {
            engine.pipes().get().stopListening(at);
        }
        listener.close().awaitUninterruptibly();
        listener.eventLoop().schedule(() -> {}, 1, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }

    private Channel listener() {
        if (listener == null) {
            throw new IllegalStateException("the server was not started");
        }
        return listener;
    }

    /** Reserves the memory that a connection needs besides bodies, until it is closed. */
    private boolean reserveMemory(Channel channel) {
        var budget = parts.budget();
        if (!budget.tryTakeSmall(MemoryBudget.SMALL_BYTES)) {
            return false;
        }
        channel.closeFuture().addListener(done -> budget.giveBack(MemoryBudget.SMALL_BYTES));
        return true;
    }

    /** Adds the handlers of a new connection. */
    @SuppressWarnings(
            "FutureReturnValueIgnored") // Nothing waits for a rejected connection to close.
    private final class ConnectionInitializer extends ChannelInitializer<Channel> {

        private final Supplier<ServerParts> served;

        ConnectionInitializer(Supplier<ServerParts> served) {
            this.served = served;
        }

        @Override
        protected void initChannel(Channel channel) {
            var serverLoop = Objects.requireNonNull(loops.get(channel.eventLoop()), "not our loop");
            if (serverLoop.isFull()) {
                serverLoop.log().reached(LimitLog.Limit.CONNECTIONS, RemoteAddress.text(channel));
                channel.close();
            } else if (!reserveMemory(channel)) {
                channel.close();
            } else if (tls.isPresent()) {
                channel.pipeline()
                        .addLast(tls.get().context().newHandler(channel.alloc()))
                        .addLast(new Tls.ProtocolNegotiator(served, serverLoop));
                if (isCold) {
                    serverLoop.handshakes().add(channel);
                }
            } else {
                var http1 = new Http1Connection(served, serverLoop, channel);
                channel.pipeline()
                        .addLast(new PrefaceHandler(served, serverLoop, http1))
                        .addLast(http1);
            }
        }
    }
}
