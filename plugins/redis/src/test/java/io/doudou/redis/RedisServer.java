package io.doudou.redis;

import static io.doudou.testkit.Eventually.eventually;

import io.doudou.option.Settings;
import io.doudou.redis.option.RedisOptions;
import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Reply;
import io.doudou.redis.wire.Server;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.TestInfo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A real Redis server, or a cluster, on free local ports with empty directories, which tests can
 * kill and restart.
 */
public final class RedisServer implements AutoCloseable {

    static final RequiredTool REDIS = new RequiredTool("redis-server", "dev/tools");

    /** A server that can expire single fields of a hash. */
    static final RequiredTool VALKEY = RequiredTool.conda("valkey-server");

    /** For tests that run with each kind of server. */
    static final List<RequiredTool> KINDS = List.of(REDIS, VALKEY);

    private final Path program;
    private final ServerProcess process = new ServerProcess("redis");
    private final int port = FreePort.find();
    private final List<String> arguments;
    private Redis client;

    /** The further nodes, if this is the first node of a cluster. */
    private final List<RedisServer> others = new ArrayList<>();

    /** Marks a test class whose server is a cluster. */
    public interface OnCluster {}

    private RedisServer(Path program, List<String> arguments) {
        this.program = program;
        this.arguments = arguments;
        // The server ends with the JVM of the tests.
        Runtime.getRuntime().addShutdownHook(new Thread(process::kill));
    }

    /** Starts a server without persistence: it is empty after a restart. */
    static RedisServer start(RequiredTool tool, String... arguments) {
        var server = new RedisServer(tool.require(), List.of(arguments));
        server.restart();
        return server;
    }

    /** The same with Redis itself. */
    public static RedisServer start(String... arguments) {
        return start(REDIS, arguments);
    }

    /** Starts a server, or a cluster for a class that is {@link OnCluster}. */
    public static RedisServer startFor(TestInfo test, String... arguments) {
        return OnCluster.class.isAssignableFrom(test.getTestClass().orElseThrow())
                ? startCluster(arguments)
                : start(arguments);
    }

    /** Starts a cluster of three primaries. */
    static RedisServer startCluster(String... arguments) {
        var first = startNode(arguments);
        first.execute("CLUSTER", "ADDSLOTSRANGE", "0", "5460");
        first.addNode(arguments).execute("CLUSTER", "ADDSLOTSRANGE", "5461", "10922");
        first.addNode(arguments).execute("CLUSTER", "ADDSLOTSRANGE", "10923", "16383");
        first.client.close();
        first.client =
                new Redis(Server.of(first.settings(), RedisOptions.ADDRESS), Ticker.system());
        first.awaitCluster();
        return first;
    }

    private static RedisServer startNode(String... arguments) {
        var own =
                Stream.of(
                        "--cluster-enabled",
                        "yes",
                        "--cluster-port",
                        "" + FreePort.find(),
                        "--repl-diskless-sync-delay",
                        "0");
        return start(Stream.concat(own, Stream.of(arguments)).toArray(String[]::new));
    }

    /** Adds a node without slots to this cluster. */
    RedisServer addNode(String... arguments) {
        var node = startNode(arguments);
        for (var known : nodes()) {
            var busPort = known.arguments.get(known.arguments.indexOf("--cluster-port") + 1);
            node.execute("CLUSTER", "MEET", "127.0.0.1", "" + known.port, busPort);
        }
        others.add(node);
        return node;
    }

    List<RedisServer> nodes() {
        return Stream.concat(Stream.of(this), others.stream()).toList();
    }

    private void awaitCluster() {
        eventually(() ->
                executeOnEach("CLUSTER", "INFO").stream()
                        .allMatch(it -> it.text().contains("cluster_state:ok")));
    }

    private List<Reply> executeOnEach(String... arguments) {
        return nodes().stream().map(node -> node.executeHere(arguments)).toList();
    }

    /** Executes a command on this very node of a cluster. */
    Reply executeHere(String... arguments) {
        var alone = settings().with(RedisOptions.CLUSTER, false);
        try (var here = new Redis(Server.of(alone, RedisOptions.ADDRESS), Ticker.system())) {
            return here.execute(Command.of(arguments));
        }
    }

    /** Starts a server that writes each change to disk before it confirms it. */
    static RedisServer startDurable() {
        return start("--appendonly", "yes", "--appendfsync", "always");
    }

    /** Starts a Sentinel that decides on a failover alone. */
    static RedisServer startSentinel(RedisServer primary, String name, String password)
            throws IOException {
        var server =
                new RedisServer(REDIS.require(), List.of("--sentinel", "--requirepass", password));
        Files.writeString(
                server.configuration(),
                """
                sentinel monitor %1$s 127.0.0.1 %2$d 1
                sentinel down-after-milliseconds %1$s 2000
                sentinel failover-timeout %1$s 5000
                """
                        .formatted(name, primary.port()));
        server.restart();
        return server;
    }

    private Path configuration() {
        return process.folder().resolve("server.conf");
    }

    public void restart() {
        var command = new ArrayList<>(List.of(program.toString()));
        if (Files.exists(configuration())) {
            command.add(configuration().toString());
        }
        command.addAll(List.of("--port", "" + port, "--bind", "127.0.0.1"));
        command.addAll(List.of("--save", "", "--dir", "" + process.folder()));
        command.addAll(arguments);
        process.begin(command);
        var password = arguments.indexOf("--requirepass") + 1;
        var own =
                password == 0
                        ? settings()
                        : settings().with(RedisOptions.PASSWORD, arguments.get(password));
        client = new Redis(Server.of(own, RedisOptions.ADDRESS), Ticker.system());
        others.forEach(RedisServer::restart);
        process.await(this::isReady);
        if (!others.isEmpty()) {
            awaitCluster();
        }
    }

    private boolean isReady() {
        try {
            client.executeUnchecked(Command.of("PING"));
            return true;
        } catch (RuntimeException notYet) {
            return false;
        }
    }

    /** Kills the server without warning, as when its machine fails. */
    public void kill() {
        others.forEach(RedisServer::kill);
        client.close();
        process.kill();
    }

    /** Sends a signal by its name: {@code STOP} suspends the server until {@code CONT}. */
    void signal(String name) throws IOException, InterruptedException {
        process.signal(name);
    }

    public int port() {
        return port;
    }

    /** Its address, and a timeout that is long enough for a busy machine. */
    public Settings settings() {
        return Settings.none()
                .with(RedisOptions.ADDRESS, "127.0.0.1:" + port)
                .with(RedisOptions.CLUSTER, !others.isEmpty())
                .with(RedisOptions.TIMEOUT, Duration.ofSeconds(10));
    }

    /** The settings of a new user, whose program can be {@linkplain #cutOff cut off}. */
    Settings newUser(String name) {
        execute("ACL", "SETUSER", name, "on", ">pw", "~doudou:*", "+@all");
        return settings().with(RedisOptions.USER, name).with(RedisOptions.PASSWORD, "pw");
    }

    /** Ends the connections of a user for good, as a crash of its program would. */
    void cutOff(String user) {
        execute("ACL", "DELUSER", user);
    }

    /** The number of entries in the registry's hash. */
    public long entries() {
        return execute("HLEN", "gosd").number();
    }

    /** In a cluster, a command without a key goes to all nodes, and their lists are joined. */
    public Reply execute(String... arguments) {
        if (others.isEmpty()
                || !Set.of("ACL", "CONFIG", "FLUSHALL", "KEYS").contains(arguments[0])) {
            return client.execute(Command.of(arguments));
        }
        var lists = executeOnEach(arguments).stream().filter(Reply.ArrayReply.class::isInstance);
        return new Reply.ArrayReply(lists.flatMap(it -> it.list().stream()).toList());
    }

    Redis client() {
        return client;
    }

    RedisServer emptied() {
        execute("FLUSHALL");
        return this;
    }

    @Override
    public void close() {
        others.forEach(RedisServer::close);
        client.close();
        process.close();
    }
}
