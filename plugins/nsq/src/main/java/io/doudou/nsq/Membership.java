package io.doudou.nsq;

import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Keeps a reader of one channel open on each nsqd, and reports gaps. Thread-safe. */
final class Membership implements AutoCloseable {

    private final Context context;
    private final String topic;
    private final String channel;
    private final Optional<String> queue;
    private final Consumer<ChannelReader.Held> listener;
    private final Set<String> knownChannels;
    private final Map<Nsqd, ChannelReader> readers = new ConcurrentHashMap<>();
    private volatile boolean isLate;
    private volatile boolean hasPosition;

    /** {@code knownChannels} are those that this process has seen, on any of its subscriptions. */
    Membership(
            Context context,
            String topic,
            String channel,
            Optional<String> queue,
            Set<String> knownChannels,
            Consumer<ChannelReader.Held> listener) {
        this.context = context;
        this.topic = topic;
        this.channel = channel;
        this.queue = queue;
        this.knownChannels = knownChannels;
        this.listener = listener;
    }

    /** Joins each server that has no reader; after trying all, it throws the first failure. */
    void join() {
        readers.values().removeIf(Membership::closeIfBroken);
        try {
            joinAll(context.servers().all());
        } finally {
            isLate = true;
        }
        if (readers.isEmpty()) {
            throw context.incidents().unmet(Context.channel(topic, channel), null);
        }
        hasPosition = true;
        clearNeeds();
    }

    private static boolean closeIfBroken(ChannelReader reader) {
        var isBroken = !reader.isOpen();
        if (isBroken) {
            reader.close();
        }
        return isBroken;
    }

    private void joinAll(List<Nsqd> servers) {
        Unreachable failure = null;
        for (var server : servers) {
            try {
                if (!readers.containsKey(server)) {
                    join(server);
                }
            } catch (Unreachable away) {
                failure = failure == null ? away : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void join(Nsqd server) {
        var stats = stats(server);
        var exists = stats.filter(it -> it.has(channel)).isPresent();
        if (!exists && !context.mayCreate()) {
            if (stats.isPresent()) {
                throw context.incidents().unmet(Context.channel(topic, channel), null);
            }
            return;
        }
        readers.put(server, ChannelReader.open(server, topic, channel, context.ticker(), listener));
        var wasKnown = !knownChannels.add(server + " " + topic + " " + channel);
        if (!exists && wasKnown) {
            gap("its channel was gone from " + server);
        } else if (!exists
                && isLate
                && stats.filter(it -> it.hasChannels() && it.published() > 0).isPresent()) {
            gap(server + " had messages before it had the channel");
        }
        if (queue.isPresent()) {
            context.notices().ofMemory(server);
        }
    }

    private Optional<TopicStats> stats(Nsqd server) {
        try {
            return server.topic(topic);
        } catch (Unreachable away) {
            // If the TCP port fails too, its failure says better what to do.
            try (var _ = server.connect()) {
                throw new Unreachable(
                        away.getMessage()
                                + "; if its HTTP port is another, add that to GDD_NSQ_ADDRESS:"
                                + " host:4150/4151",
                        away);
            } catch (IOException failure) {
                throw server.failure(failure, ChannelReader.right(topic));
            }
        }
    }

    private void gap(String cause) {
        context.incidents().gap(topic, queue, OptionalLong.empty(), cause);
    }

    private void clearNeeds() {
        context.incidents().met(Context.channel(topic, channel));
        context.incidents().met(ChannelReader.right(topic));
    }

    boolean hasPosition() {
        return hasPosition;
    }

    Collection<ChannelReader> readers() {
        return readers.values();
    }

    long backlog() {
        return context.servers().all().stream()
                .mapToLong(server -> server.backlog(topic, channel))
                .sum();
    }

    @Override
    public void close() {
        readers.values().forEach(ChannelReader::close);
        if (queue.isEmpty()) {
            readers.keySet().forEach(this::deleteChannel);
        }
        clearNeeds();
    }

    private void deleteChannel(Nsqd server) {
        knownChannels.remove(server + " " + topic + " " + channel);
        try {
            server.deleteChannel(topic, channel);
        } catch (ServiceException away) {
            // It is one of the orphans then.
        }
    }
}
