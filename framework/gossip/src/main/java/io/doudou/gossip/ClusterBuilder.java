package io.doudou.gossip;

import io.doudou.api.Api;
import io.doudou.gossip.wire.Bytes;
import io.doudou.option.Settings;
import io.doudou.plugin.OwnAddress;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;

/** Builder of a {@link Cluster}. Not thread-safe. */
@Api
public final class ClusterBuilder {

    private final Settings settings;
    private Bytes meta = Bytes.EMPTY;
    private ClusterApplication application = ClusterApplication.NONE;
    private Ticker ticker = Ticker.system();
    private Resolver.@Nullable NameLookup names;

    ClusterBuilder(Settings settings) {
        this.settings = settings;
    }

    /** The metadata of this node; at most {@link Identity#META_BYTES_MAX} bytes. */
    public ClusterBuilder meta(Bytes meta) {
        this.meta = meta;
        return this;
    }

    /** Sets the callbacks for the application's own messages. */
    public ClusterBuilder application(ClusterApplication application) {
        this.application = application;
        return this;
    }

    /** The clock of the protocol. */
    public ClusterBuilder ticker(Ticker ticker) {
        this.ticker = ticker;
        return this;
    }

    /** Sets the resolver for the host names of seeds and members; the default is the system's. */
    ClusterBuilder names(Resolver.NameLookup names) {
        this.names = names;
        return this;
    }

    /**
     * Opens the sockets and joins the seeds. Waits until one responds or all have failed once, at
     * most for {@code GDD_MEM_JOIN_TIMEOUT}. Without a response the member starts anyway and keeps
     * trying, unless {@code GDD_MEM_STRICT} is set.
     *
     * @throws IllegalArgumentException when settings are wrong or contradict each other
     * @throws java.io.UncheckedIOException when the port is taken
     * @throws IllegalStateException when no seed responds and {@code GDD_MEM_STRICT} is set
     */
    public Cluster start() {
        var config = new ClusterConfig(settings);
        var cluster = open(config);
        if (config.seeds().isEmpty()) {
            return cluster;
        }
        if (!config.isStrict()) {
            cluster.awaitTried(config.joinTimeout());
        } else if (!cluster.awaitJoined(config.joinTimeout())) {
            cluster.abandon();
            throw new IllegalStateException(
                    "no seed of GDD_MEM_SEED responded within %s, and GDD_MEM_STRICT requires one"
                            .formatted(config.joinTimeout()));
        }
        return cluster;
    }

    private Cluster open(ClusterConfig config) {
        var loop = new ClusterLoop(ticker);
        Sockets sockets = null;
        try {
            sockets = Sockets.bind(config.family(), config.bind(), config.port());
            return start(config, loop, sockets);
        } catch (RuntimeException failed) {
            if (sockets != null) {
                sockets.close();
            }
            loop.closeSelector();
            throw failed;
        }
    }

    private Cluster start(ClusterConfig config, ClusterLoop loop, Sockets sockets) {
        var secure = new SecureRandom();
        RandomGenerator random = new SplittableRandom(secure.nextLong());
        var nameLookup = names == null ? Resolver.ofSystem(config.prefersIp4()) : names;
        var workers = new Workers(ticker);
        var parts =
                new MemberDriver.Parts(loop, sockets, workers, nameLookup, ticker, random, secure);
        var driver = new MemberDriver(config, application, meta, parts);
        var first = seeds(config);
        var started =
                CompletableFuture.runAsync(
                        () -> {
                            driver.log().info(startupMessage(config, sockets));
                            driver.start(first);
                        },
                        loop);
        loop.listen(sockets);
        var worker =
                workers.create("gossip", () -> loop.turn(sockets, driver))
                        .onPlatformThread()
                        .atEnd(() -> loop.end(sockets, driver));
        worker.start();
        var cluster = new Cluster(config, loop, driver, workers, worker);
        try {
            started.join();
            return cluster;
        } catch (CompletionException e) {
            cluster.abandon();
            throw e;
        }
    }

    private static Seeds seeds(ClusterConfig config) {
        var all = new ArrayList<>(config.seeds().list());
        config.memberFile().ifPresent(file -> all.addAll(MemberFile.read(file).list()));
        return new Seeds(all);
    }

    /** The first log line: name, address and encryption of this member. */
    private static String startupMessage(ClusterConfig config, Sockets sockets) {
        var trust =
                config.isOpen()
                        ? "the cluster is OPEN: without a key (GDD_MEM_KEY) any host that reaches"
                                + " the port is trusted"
                        : "encrypted with " + config.envelope().keyRing().keys().getFirst();
        return "listens on %s port %s, advertised as %s; %s"
                .formatted(OwnAddress.text(config.bind()), sockets.port(), config.host(), trust);
    }
}
