package io.doudou.http.loop;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.internal.PlatformDependent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The event loops that the server and the clients of one application share. Thread-safe. */
public final class Engine implements AutoCloseable {

    /**
     * The number of event loops, which read and write the connections. 0 is one for every two
     * cores, or one for each core with TLS. Raise it if the threads {@code doudou-loop} are always
     * busy, as they can be with HTTP/2 or downloads. More loops are woken more often, which costs
     * processor time.
     */
    public static final Option<Integer> LOOPS = Option.integer("GDD_HTTP_LOOPS", 0).within(0, 1024);

    private static final Logger LOG = System.getLogger(Engine.class.getName());

    private static final int CORES = Runtime.getRuntime().availableProcessors();

    private static final long CLOSE_SECONDS_MAX = 10;

    /**
     * With a heap of up to 512 MB, Netty pools no large buffers, and each read of a large body
     * allocates and frees direct memory. This much of it for each loop is enough to pool them.
     */
    private static final long POOLED_BYTES_PER_LOOP = 100L << 20;

    private final int loopCount;
    private final EventLoopGroup acceptors;
    private final EventLoopGroup loops;

    private final Optional<Pipes> pipes;

    /** A loop's thread starts with its first task, which may come from another program. */
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    private volatile boolean closing;

    private Engine(int loopCount, Optional<Pipes> pipes) {
        this.pipes = pipes;
        this.loopCount = loopCount;
        this.acceptors = loops("doudou-accept", 1);
        this.loops = loops("doudou-loop", loopCount);
    }

    /** Starts an engine with one event loop per core. */
    public static Engine start() {
        return start(CORES, Optional.empty());
    }

    /**
     * Starts an engine with the number of event loops that the settings name.
     *
     * @param isEncrypting whether the server uses TLS
     */
    public static Engine start(Settings settings, boolean isEncrypting) {
        return start(settings, isEncrypting, Optional.empty());
    }

    /**
     * @param pipes the servers of the other programs in this process
     */
    public static Engine start(Settings settings, boolean isEncrypting, Optional<Pipes> pipes) {
        RetiredOptions.warn(settings);
        return start(loopCount(settings, isEncrypting, CORES), pipes);
    }

    /**
     * Handlers run beside the loops and write small responses themselves, which leaves the loops a
     * third of the work. Fewer loops read more requests each time that they are woken.
     */
    static int loopCount(Settings settings, boolean isEncrypting, int cores) {
        if (settings.get(LOOPS) > 0) {
            return settings.get(LOOPS);
        }
        return isEncrypting ? cores : Math.ceilDiv(cores, 2);
    }

    private static Engine start(int loopCount, Optional<Pipes> pipes) {
        disableUnlessSet("io.netty.jfr.enabled", "false");
        disableUnlessSet("io.netty.leakDetection.level", "disabled");
        if (PlatformDependent.maxDirectMemory() >= loopCount * POOLED_BYTES_PER_LOOP) {
            disableUnlessSet("io.netty.allocator.lowMemory", "false");
        }
        return new Engine(loopCount, pipes);
    }

    /**
     * Switches off a feature of Netty that slows the process down, unless its system property is
     * set. Preparing Flight Recorder events for buffers takes as long at the start as binding the
     * port. Leak detection records the use of one buffer in a hundred, which costs each request
     * some percent.
     */
    private static void disableUnlessSet(String property, String off) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, off);
        }
    }

    private EventLoopGroup loops(String name, int count) {
        return new MultiThreadIoEventLoopGroup(
                count, new LoopThreads(name), NioIoHandler.newFactory());
    }

    /** Threads that fail when their loop ends before the engine does, which Netty only logs. */
    private final class LoopThreads extends DefaultThreadFactory {

        LoopThreads(String name) {
            super(name);
        }

        @Override
        public Thread newThread(Runnable loop) {
            var thread =
                    super.newThread(() -> {
                        loop.run();
                        if (!closing) {
                            throw new LoopEnded();
                        }
                    });
            thread.setContextClassLoader(loader);
            return thread;
        }
    }

    /** The event loops that serve connections. */
    public EventLoopGroup loops() {
        return loops;
    }

    public int loopCount() {
        return loopCount;
    }

    /** The event loop that accepts connections. */
    public EventLoopGroup acceptors() {
        return acceptors;
    }

    /** Creates the listening sockets for these event loops. */
    public ChannelFactory<? extends ServerChannel> listeners() {
        return ListeningSocket::new;
    }

    /** Creates a client's channel for these event loops: a socket, unless the server has a pipe. */
    public Channel connection(InetSocketAddress server) {
        return pipes.isPresent() && pipes.get().serverAt(server) != null
                ? new PipeChannel(pipes.get(), server)
                : new ClientSocket();
    }

    /** The servers that are reached in memory; empty unless programs share the process. */
    public Optional<Pipes> pipes() {
        return pipes;
    }

    /** Ends all loops, whatever runs on them. Idempotent. */
    @Override
    public void close() {
        closing = true;
        end(acceptors);
        end(loops);
    }

    private static void end(EventLoopGroup group) {
        var ended = group.shutdownGracefully(0, CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        if (!ended.awaitUninterruptibly(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
            LOG.log(Level.WARNING, "event loops did not stop within " + CLOSE_SECONDS_MAX + " s");
        }
    }
}
