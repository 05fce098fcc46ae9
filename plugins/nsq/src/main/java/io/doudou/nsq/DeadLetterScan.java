package io.doudou.nsq;

import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.DeadLetterStore.Step;
import io.doudou.fault.Unreachable;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * One pass over the dead letters of one nsqd. NSQ cannot browse, so the scan holds each message
 * until its end, and then gives back those that stay. Not thread-safe.
 */
final class DeadLetterScan implements AutoCloseable {

    /** Few, because each may have a mebibyte. */
    private static final int PAGE = 16;

    private static final Duration RECOUNT_PAUSE = Duration.ofMillis(200);

    private final Nsqd server;
    private final String topic;
    private final Ticker ticker;
    private final BlockingQueue<ChannelReader.Held> arrived = new LinkedBlockingQueue<>();

    /** The server limits what one connection may hold. */
    private final List<ChannelReader> readers = new ArrayList<>();

    DeadLetterScan(Nsqd server, String topic, Ticker ticker) {
        this.server = server;
        this.topic = topic;
        this.ticker = ticker;
    }

    /** Visits as many as there were at its start; false if the visitor has stopped it. */
    boolean visit(DeadLetterStore.Visitor visitor) throws InterruptedException {
        for (long left = server.backlog(topic, Names.DEAD_LETTERS); left > 0; ) {
            var page = page((int) Math.min(PAGE, left));
            for (var held : page) {
                var step =
                        MessageEncoding.read(held.arrival(), false)
                                .map(visitor::visit)
                                .orElse(Step.KEEP);
                if (step == Step.STOP) {
                    return false;
                }
                if (step == Step.REMOVE) {
                    held.finish();
                }
            }
            left = page.isEmpty() ? 0 : left - page.size();
        }
        if (!readers.stream().allMatch(ChannelReader::isOpen)) {
            throw broken();
        }
        return true;
    }

    private List<ChannelReader.Held> page(int wanted) throws InterruptedException {
        if (readers.isEmpty() || readers.getLast().room() <= 0) {
            readers.add(
                    ChannelReader.open(server, topic, Names.DEAD_LETTERS, ticker, arrived::add));
        }
        var reader = readers.getLast();
        var page = new ArrayList<ChannelReader.Held>();
        int size = Math.min(wanted, reader.room());
        reader.allow(reader.heldCount() + size);
        for (var next = next(); next != null; next = page.size() < size ? next() : null) {
            page.add(next);
        }
        reader.allow(0);
        page.sort(Comparator.comparing(held -> held.arrival().time()));
        return page;
    }

    /** Null when the channel has no more. A list that lacks some would be wrong, so it fails. */
    private ChannelReader.@Nullable Held next() throws InterruptedException {
        long end = ticker.nanos() + server.dialer().timeout().toNanos();
        do {
            var next = arrived.poll(RECOUNT_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
            if (next != null) {
                return next;
            }
            if (!readers.stream().allMatch(ChannelReader::isOpen)) {
                throw broken();
            }
            var held = readers.stream().mapToLong(ChannelReader::heldCount).sum();
            if (server.backlog(topic, Names.DEAD_LETTERS) <= held) {
                return arrived.poll();
            }
        } while (ticker.nanos() - end < 0);
        throw new Unreachable(
                "another program is reading %s of %s: try again when it has ended"
                        .formatted(topic, server));
    }

    private Unreachable broken() {
        return new Unreachable(
                "the connection to %s broke while reading %s".formatted(server, topic));
    }

    @Override
    public void close() {
        readers.forEach(ChannelReader::stop);
        readers.forEach(ChannelReader::close);
    }
}
