package io.doudou.nsq;

import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.Message;
import io.doudou.broker.MessageJson;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;

/** The dead letters of a queue: a topic, with a channel that only scans read. Thread-safe. */
record NsqDeadLetters(Context context, String topic) implements DeadLetterStore {

    @Override
    public void prepare() {
        if (!context.servers().offer(this::hasChannel)) {
            throw missing();
        }
    }

    private boolean hasChannel(Nsqd server) {
        if (!server.has(topic, stats -> stats.has(Names.DEAD_LETTERS))) {
            if (!context.mayCreate()) {
                return false;
            }
            ChannelReader.open(server, topic, Names.DEAD_LETTERS, context.ticker(), _ -> {})
                    .close();
        }
        clearNeeds();
        return true;
    }

    private Unreachable missing() {
        return context.incidents().unmet(Context.channel(topic, Names.DEAD_LETTERS), null);
    }

    void clearNeeds() {
        context.incidents().met(Context.channel(topic, Names.DEAD_LETTERS));
        context.incidents().met(ChannelReader.right(topic));
    }

    @Override
    public void add(Message deadLetter) {
        add(MessageJson.write(deadLetter));
    }

    /** Bytes that are too large for a message are counted, but scans pass over them. */
    void add(byte[] bytes) {
        var isStored =
                context.servers()
                        .offer(server -> {
                            var isReady = hasChannel(server);
                            if (isReady) {
                                server.publish(topic, bytes, server.dialer().timeout());
                            }
                            return isReady;
                        });
        if (!isStored) {
            throw missing();
        }
    }

    @Override
    public long count() {
        return context.servers().all().stream()
                .mapToLong(server -> server.backlog(topic, Names.DEAD_LETTERS))
                .sum();
    }

    @Override
    public void scan(Visitor visitor) {
        for (var server : context.servers().all()) {
            try (var scan = new DeadLetterScan(server, topic, context.ticker())) {
                if (!scan.visit(visitor)) {
                    return;
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new Cancelled("interrupted while reading " + topic, stopped);
            }
        }
    }
}
