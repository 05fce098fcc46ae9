package io.doudou.nats;

import io.doudou.broker.Handover;
import io.doudou.fault.Unreachable;
import io.doudou.time.Ticker;
import io.doudou.warning.WarnOnce;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StreamInfo;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Asks whether the stream of a topic has a consumer, because JetStream also confirms a message that
 * it drops for lack of one. Thread-safe.
 */
final class ConsumerCheck {

    private static final Logger LOG = System.getLogger(ConsumerCheck.class.getName());

    /**
     * How long a consumer is assumed to stay. One that is deleted takes its messages along anyway.
     */
    private static final Duration TTL = Duration.ofSeconds(1);

    private final ServerConnection link;
    private final Streams streams;
    private final Ticker ticker;
    private final Map<String, Result> results = new ConcurrentHashMap<>();
    private final WarnOnce warning = new WarnOnce();

    private record Result(Handover handover, int generation, long nanos) {}

    ConsumerCheck(ServerConnection link, Streams streams, Ticker ticker) {
        this.link = link;
        this.streams = streams;
        this.ticker = ticker;
    }

    Handover check(String topic) {
        var last = results.get(topic);
        int generation = link.generation();
        long now = ticker.nanos();
        if (last != null && last.generation() == generation && now - last.nanos() < TTL.toNanos()) {
            return last.handover();
        }
        var handover = ask(topic);
        if (handover != Handover.NO_QUEUE) {
            results.put(topic, new Result(handover, generation, now));
        } else if (warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "{0} has no JetStream consumer, so its events wait in the outbox; if its"
                            + " subscribers use core NATS, set GDD_NATS_DELIVERY=core or"
                            + " GDD_NATS_FORM=micro",
                    topic);
        }
        return handover;
    }

    private Handover ask(String topic) {
        try {
            return streams.ifVisible(topic)
                    .flatMap(streams::info)
                    .map(stream -> handover(stream, topic))
                    .orElse(Handover.UNCONFIRMED);
        } catch (Unreachable failure) {
            streams.forget(topic);
            throw failure;
        }
    }

    private static Handover handover(StreamInfo stream, String topic) {
        var configuration = stream.getConfiguration();
        // An operator's stream may keep messages for later readers, or have other subjects too.
        if (configuration.getRetentionPolicy() != RetentionPolicy.Interest) {
            return Handover.UNCONFIRMED;
        }
        if (stream.getStreamState().getConsumerCount() == 0) {
            return Handover.NO_QUEUE;
        }
        return configuration.getSubjects().equals(List.of(Subjects.of(topic)))
                ? Handover.QUEUED
                : Handover.UNCONFIRMED;
    }
}
