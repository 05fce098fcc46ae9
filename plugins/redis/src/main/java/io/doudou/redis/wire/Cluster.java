package io.doudou.redis.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.redis.option.Address;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Sends each command to the node of a Redis Cluster that has its key. A command is only sent again
 * when a node has said that it did not execute it. Thread-safe.
 */
final class Cluster implements AutoCloseable {

    private static final Pattern REDIRECTION = Pattern.compile("(MOVED|ASK) \\d+ (\\S*:\\d+)");

    /** The pause while a slot moves. */
    private static final Backoff BACKOFF = Backoff.ofMillis(1, 100);

    private final Server server;
    private final Ticker ticker;
    private final Redis seed;
    private final Map<Address, Redis> nodes = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable Slots> slots = new AtomicReference<>();
    private volatile boolean isClosed;

    Cluster(Server server, Ticker ticker) {
        this.server = server;
        this.ticker = ticker;
        this.seed = new Redis(server.asNodes(server.addresses()), ticker);
    }

    /** Learns the other nodes at once: the configured one may be gone by the first command. */
    void discoverInBackground() {
        Thread.ofVirtual()
                .name("doudou-redis-cluster")
                .start(() -> {
                    try {
                        slots();
                    } catch (ServiceException | Refusal | IllegalStateException failure) {
                        // The first command tries again, and reports it.
                    }
                });
    }

    /** Sends commands whose keys share a slot; others cost a further round trip. */
    List<Reply> send(List<Command> commands) {
        var node = primaryOf(commands.getFirst().key());
        var replies = renewingOnFailure(() -> node.send(commands));
        long end = ticker.nanos() + server.timeout().toNanos();
        for (int i = 0; i < replies.size(); i++) {
            var one = List.of(commands.get(i));
            replies.set(i, follow(one, node, List.of(replies.get(i)), end).getFirst());
        }
        return replies;
    }

    /** Sends all commands to the node that takes the first one. */
    List<Reply> sendTogether(List<Command> commands) {
        var node = primaryOf(commands.getFirst().key());
        var replies = renewingOnFailure(() -> node.send(commands));
        return follow(commands, node, replies, ticker.nanos() + server.timeout().toNanos());
    }

    /** Sends commands again as long as the first one is redirected. */
    private List<Reply> follow(
            List<Command> commands, Redis first, List<Reply> firstReplies, long endNanos) {
        var node = first;
        var replies = firstReplies;
        for (var pause = Duration.ZERO;
                replies.getFirst() instanceof Reply.Failure(var text)
                        && ticker.nanos() - endNanos < 0;
                pause = pause.isZero() ? BACKOFF.first() : BACKOFF.next(pause)) {
            var redirection = REDIRECTION.matcher(text);
            var isRedirected = redirection.matches();
            if (!isRedirected && !text.startsWith("TRYAGAIN")) {
                break;
            }
            sleep(pause);
            if (text.startsWith("MOVED")) {
                renew();
            }
            var next =
                    isRedirected
                            ? node(redirection.group(2), node)
                            : primaryOf(commands.getFirst().key());
            var again = new ArrayList<>(commands);
            if (text.startsWith("ASK")) {
                again.addFirst(Command.of("ASKING"));
            }
            replies =
                    renewingOnFailure(() -> next.send(again))
                            .subList(again.size() - commands.size(), again.size());
            node = next;
        }
        return replies;
    }

    private void sleep(Duration pause) {
        try {
            ticker.sleep(pause);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while waiting for redis at " + server.name(), stopped);
        }
    }

    /** The node may have been replaced, which the next command should know. */
    private <T> T renewingOnFailure(Supplier<T> request) {
        try {
            return request.get();
        } catch (Unreachable | Unknown failure) {
            renew();
            throw failure;
        }
    }

    /** Its replies are not followed, so the map must be new. */
    Connection open(String key) {
        renew();
        return primaryOf(key.getBytes(UTF_8)).open(key);
    }

    Redis primaryOf(byte[] key) {
        var primary = slots().primaryOf(key);
        if (primary.isEmpty()) {
            renew();
        }
        return primary.map(name -> node(name, seed)).orElse(seed);
    }

    List<Redis> primaries() {
        return slots().primaries().stream().map(name -> node(name, seed)).toList();
    }

    /** A node without a host shares that of the node which has named it. */
    private Redis node(String hostAndPort, Redis source) {
        var like = source.server().addresses().getFirst();
        int colon = hostAndPort.lastIndexOf(':');
        return node(
                new Address(
                        colon == 0 ? like.host() : hostAndPort.substring(0, colon),
                        Integer.parseInt(hostAndPort.substring(colon + 1)),
                        like.isEncrypted(),
                        like.user(),
                        like.password(),
                        0));
    }

    Redis node(Address address) {
        return nodes.computeIfAbsent(
                address, _ -> new Redis(server.asNodes(List.of(address)), ticker));
    }

    private void renew() {
        var known = slots.get();
        if (known == null) {
            return;
        }
        known.renew();
        var primaries = primaries();
        for (var node : nodes.values()) {
            if (!primaries.contains(node) && nodes.values().remove(node)) {
                node.closeIdle();
            }
        }
    }

    private Slots slots() {
        var known = slots.get();
        if (known != null) {
            return known;
        }
        // Our own connection says best what is wrong with the address, the login or the server.
        requireHosts(seed.execute(Command.of("CLUSTER", "SLOTS")));
        try {
            var found = Slots.discover(server);
            var earlier = slots.compareAndExchange(null, found);
            if (earlier != null || isClosed) {
                found.close();
            }
            return earlier == null ? found : earlier;
        } catch (IOException failure) {
            throw new Unreachable(
                    "the Redis Cluster at %s is not ready (%s); see redis-cli --cluster check"
                            .formatted(server.name(), failure.getMessage()),
                    failure);
        }
    }

    /** Each range has its first and last slot, and then its primary, which begins with the host. */
    private void requireHosts(Reply ranges) {
        if (ranges.list().stream().anyMatch(it -> it.list().get(2).list().getFirst().isNil())) {
            throw new Unreachable(
                    "the Redis Cluster at %s does not name its nodes; set its cluster-preferred-endpoint-type to ip or hostname"
                            .formatted(server.name()));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        seed.close();
        nodes.values().forEach(Redis::close);
        Optional.ofNullable(slots.get()).ifPresent(Slots::close);
    }
}
