package io.doudou.redis;

import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.redis.list.Entry;
import io.doudou.redis.list.EntryList;
import io.doudou.redis.list.ListTiming;
import io.doudou.redis.option.RedisOptions;
import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Connection;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Reply;
import io.doudou.redis.wire.Server;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.RequiredTool;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Tests the registry across server outages, data loss and expiring leases. Nodes are fields of the
 * hash "gosd", named after the Go library whose format the registry uses.
 */
@Tag("system")
@Timeout(60)
class RedisOutageTest {

    private static final Duration RECOVERY_MAX = Duration.ofSeconds(5);
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final Duration SECOND = Duration.ofSeconds(1);

    @AutoClose private final RedisServer server = RedisServer.start();

    /**
     * How long to wait: here only a hang ends it, and {@link RedisRecoveryTimeTest} checks the
     * bound.
     */
    Duration limit(Duration bound) {
        return Duration.ofMinutes(1);
    }

    @ParameterizedTest
    @EnumSource
    void aServerThatComesBackEmptyKnowsAllNodesAgain(RedisOptions.ListMode mode) throws Exception {
        var settings = server.settings().with(RedisOptions.LIST, mode);
        try (var here = registry(settings, 1);
                var there = registry(settings, 2)) {
            here.register(service("users", "a"));
            there.register(service("users", "b"));
            eventually(limit(RECOVERY_MAX), () -> ids(here).size() == 2);
            server.kill();
            assertThat(ids(here)).as("what was known is still answered").hasSize(2);
            server.restart();
            eventually(limit(RECOVERY_MAX), () -> server.entries() == 2);
        }
    }

    @Test
    void nodesAreKeptForAGracePeriodAfterTheServerLostItsData() throws Exception {
        try (var here = registry(server.settings().with(RedisOptions.REFRESH, SECOND), 1)) {
            here.register(service("users", "a"));
            server.execute("HSET", "gosd", "users-20160315122936.6", "http://127.0.0.1:2");
            eventually(limit(RECOVERY_MAX), () -> ids(here).size() == 2);
            server.kill();
            eventually(limit(RECOVERY_MAX), () -> failed(here) > 0);
            var restarted = Ticker.system().nanos();
            server.restart();
            eventually(limit(RECOVERY_MAX), () -> server.entries() == 1);

            eventually(limit(RECOVERY_MAX.multipliedBy(2)), () -> ids(here).equals(List.of("a")));
            assertThat(Duration.ofNanos(Ticker.system().nanos() - restarted))
                    .as("not before the grace period ends")
                    .isGreaterThan(GRACE);
        }
    }

    @Test
    void aNodeThatRegistersWhileTheServerIsDownIsThereAfterItsReturn() throws Exception {
        server.kill();
        try (var here = registry(server.settings(), 1)) {
            here.register(service("users", "a"));
            assertThat(here.watch("users").next().orElseThrow()).isNotEmpty();
            assertThat(here.hasPendingRegistrations()).isTrue();
            server.restart();
            eventually(limit(RECOVERY_MAX), () -> server.entries() == 1);
            eventually(() -> !here.hasPendingRegistrations());
            eventually(limit(RECOVERY_MAX), despiteOutages(() -> ids(here).size() == 1));
        }
    }

    @Test
    void pausesGrowWhileTheServerIsDown() throws Exception {
        server.kill();
        // With leases, the failing subscription to changes would cut pauses short.
        var strict = server.settings().with(RedisOptions.LIST, RedisOptions.ListMode.STRICT);
        try (var here = registry(strict, 1)) {
            var began = Ticker.system().nanos();
            here.register(service("users", "a"));
            var before = attempts(here);
            eventually(limit(RECOVERY_MAX), () -> attempts(here) - before >= 4);
            // The pauses are 0.1, 0.2 and 0.4 seconds, less a fifth.
            assertThat(Ticker.system().nanos() - began)
                    .isGreaterThan(Duration.ofMillis(500).toNanos());
        }
    }

    /** Unlike a refused login, a BUSY reply does not fail the start. */
    @Test
    void aServerThatIsBusyIsWaitedForAndNotTakenForOneThatRefuses() throws Exception {
        server.execute("CONFIG", "SET", "lua-time-limit", "10");
        try (var script = server.client().open("gosd");
                var rescue = server.client().open("gosd")) {
            script.send(List.of(Command.of("EVAL", "while true do end", "0")));
            eventually(limit(RECOVERY_MAX), () -> isBusy(rescue));
            try (var here = opened(server.settings())) {
                here.register(service("users", "a"));
                rescue.execute(List.of(Command.of("SCRIPT", "KILL")));
                eventually(limit(RECOVERY_MAX), () -> !isBusy(rescue));
                eventually(limit(RECOVERY_MAX), () -> server.entries() == 1);
            }
        }
    }

    private static boolean isBusy(Connection connection) throws IOException {
        var reply = connection.execute(List.of(Command.of("PING"))).getFirst();
        return reply instanceof Reply.Failure(var text) && text.startsWith("BUSY ");
    }

    /** As an application does when it starts. */
    private static Registry opened(Settings settings) {
        return new RedisRegistryPlugin().open(settings);
    }

    @Test
    void aLookUpBeforeTheFirstResponseFailsWithTheReason() throws Exception {
        server.kill();
        try (var here = registry(server.settings(), 1)) {
            assertThatThrownBy(() -> here.lookup("users"))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContainingAll("127.0.0.1:" + server.port(), "GDD_REDIS_ADDRESS");
        }
    }

    @Test
    void anEmptyListIsNoFailure() throws Exception {
        try (var here = registry(server.settings(), 1)) {
            try (var there = registry(server.settings(), 2)) {
                there.register(service("users", "a"));
                eventually(limit(RECOVERY_MAX), () -> ids(here).size() == 1);
            }
            eventually(limit(RECOVERY_MAX), () -> ids(here).isEmpty());
        }
    }

    /**
     * The crashed node leaves behind the entry ending in ".5", whose lease is never renewed. The
     * entry ending in ".6" has no lease, and stays.
     */
    @ParameterizedTest
    @FieldSource("io.doudou.redis.RedisServer#KINDS")
    void aCrashedNodeIsGoneAfterItsLease(RequiredTool tool) throws Exception {
        try (var own = RedisServer.start(tool)) {
            var settings =
                    own.settings()
                            .with(PluginOptions.REGISTER_TTL, Duration.ofSeconds(1))
                            .with(PluginOptions.REGISTER_INTERVAL, Duration.ofMillis(300));
            own.execute("HSET", "gosd", "users-20160315122936.6", "http://127.0.0.1:2");
            // Repeated if the short lease ends before the entries are counted.
            eventually(() -> {
                leaveEntry(settings, "users-20160315122936.5", "http://127.0.0.1:1");
                return own.entries() == 2;
            });
            try (var here = registry(settings.with(RedisOptions.REFRESH, SECOND), 1)) {
                eventually(
                        limit(RECOVERY_MAX),
                        () -> ids(here).equals(List.of("users-20160315122936.6")));
                // One field and its value. HLEN would still count fields that have just expired.
                assertThat(own.execute("HGETALL", "gosd").list()).hasSize(2);
            }
        }
    }

    /** Leaves the entry of a node that was killed right after it registered. */
    private static void leaveEntry(Settings settings, String field, String url) {
        try (var redis = new Redis(Server.of(settings, RedisOptions.ADDRESS), Ticker.system())) {
            var ttl = ListTiming.of(settings).ttl();
            new EntryList(redis, settings.get(RedisOptions.KEY), ttl)
                    .add(new Entry(field, url, ""));
        }
    }

    @Test
    void anEntryThatAnotherProgramDeletesIsWrittenAgain() throws Exception {
        try (var here = registry(server.settings().with(RedisOptions.REFRESH, SECOND), 1)) {
            here.register(service("users", "a"));
            server.execute("DEL", "gosd");
            eventually(limit(RECOVERY_MAX), () -> server.entries() == 1);
        }
    }

    static Registry registry(Settings settings, int seed) {
        return new RedisRegistry(settings, Ticker.system(), new SplittableRandom(seed));
    }

    static Service service(String name, String id) {
        return Service.of(name, List.of(new Node(id, "http://127.0.0.1:6060/" + id, Map.of())));
    }

    private static double attempts(Registry registry) {
        return figure(registry, "doudou_redis_reads_total");
    }

    private static double failed(Registry registry) {
        return figure(registry, "doudou_redis_reads_failed_total");
    }

    private static double figure(Registry registry, String name) {
        return registry.roster().figures().stream()
                .filter(figure -> figure.name().equals(name))
                .findFirst()
                .orElseThrow()
                .value();
    }

    static List<String> ids(Registry registry) {
        return registry.lookup("users").stream()
                .flatMap(service -> service.nodes().stream())
                .map(Node::id)
                .toList();
    }
}
