package io.doudou.nats;

import io.doudou.broker.Incidents;
import io.doudou.broker.Need;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.time.Ticker;
import io.nats.client.api.DiscardPolicy;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates JetStream streams on demand. If an operator's stream already covers the subject of a
 * topic, or a setting names one, that stream is used. Thread-safe.
 *
 * <p>A stream created here keeps a message until every consumer has acknowledged it, within the
 * configured limits; messages without a consumer are dropped.
 */
final class Streams {

    /** The name prefix of the streams that are created here. */
    private static final String NAME_PREFIX = "doudou-";

    private final ServerConnection link;
    private final JetStreamApi api;
    private final Ticker ticker;
    private final StreamNames named;
    private final boolean mayCreate;
    private final long bytesMax;
    private final StorageType storage;
    private final int replicas;
    private final Duration ageMax;
    private final int messagesMax;
    private final Duration acknowledgeWait;

    /** By topic. */
    private final Map<String, CachedStream> known = new ConcurrentHashMap<>();

    /** The consumers that are created once the servers are reachable. */
    private final Set<PullConsumer> pending = ConcurrentHashMap.newKeySet();

    /**
     * The cached state of a stream.
     *
     * @param name empty when the login may not look it up
     * @param consumers empty when the login may not ask
     * @param generation the connection on which it was seen; it may be gone after a reconnect
     */
    private record CachedStream(
            Optional<String> name, Optional<StreamConsumers> consumers, int generation) {

        CachedStream invalidated() {
            return new CachedStream(name, consumers, -1);
        }
    }

    Streams(ServerConnection link, JetStreamApi api, Settings settings, Ticker ticker) {
        this.api = api;
        this.named = new StreamNames(settings.get(NatsOptions.STREAMS));
        this.mayCreate = settings.get(PluginOptions.BROKER_CREATE);
        this.bytesMax = (long) settings.get(NatsOptions.STREAM_MEBIBYTES_MAX) << 20;
        this.link = link;
        this.ticker = ticker;
        this.storage =
                switch (settings.get(NatsOptions.STREAM_STORAGE)) {
                    case FILE -> StorageType.File;
                    case MEMORY -> StorageType.Memory;
                };
        this.replicas = settings.get(NatsOptions.STREAM_REPLICAS);
        this.ageMax = settings.get(NatsOptions.STREAM_AGE_MAX);
        this.messagesMax = settings.get(NatsOptions.STREAM_MESSAGES_MAX);
        this.acknowledgeWait = settings.get(NatsOptions.ACKNOWLEDGE_WAIT);
    }

    JetStreamApi api() {
        return api;
    }

    Incidents incidents() {
        return link.incidents();
    }

    boolean mayCreate() {
        return mayCreate;
    }

    Duration acknowledgeWait() {
        return acknowledgeWait;
    }

    /**
     * Returns the name of a topic's stream, and creates the stream if necessary.
     *
     * @throws Unreachable when it cannot be created, with the reason
     */
    String of(String topic) {
        return ifVisible(topic).orElseGet(() -> demand(topic));
    }

    /** Like {@link #of}, but empty when the login may not look it up, which no publisher needs. */
    Optional<String> ifVisible(String topic) {
        return known(topic).name();
    }

    private String demand(String topic) {
        forget(topic);
        try {
            return findOrAdd(Subjects.of(topic), wanted(topic));
        } catch (Unreachable failure) {
            var remedy = ", or name the stream of %s in GDD_NATS_STREAMS".formatted(topic);
            throw Incidents.isUnmet(failure)
                    ? new Unreachable(failure.getMessage() + remedy, failure.getCause())
                    : failure;
        }
    }

    boolean isNamed(String topic) {
        return named.of(Subjects.of(topic)).isPresent();
    }

    /** The name of a topic's stream, if it exists and the login may know. Creates nothing. */
    Optional<String> existing(String topic) {
        var subject = Subjects.of(topic);
        return named.of(subject).or(() -> lookUp(subject).flatMap(found -> found));
    }

    private Optional<Optional<String>> lookUp(String subject) {
        return api.ifAllowed(allowed -> allowed.streamOf(subject));
    }

    /** The state of a stream; empty when the login may not ask. */
    Optional<StreamInfo> info(String stream) {
        return api.ifAllowed(allowed -> allowed.stream(stream).orElseThrow(() -> absent(stream)));
    }

    static Unreachable absent(String stream) {
        return new Unreachable(
                "NATS has no stream %s: see GDD_NATS_STREAMS and GDD_NATS_DOMAIN"
                        .formatted(stream));
    }

    /** Whether all consumers of a topic are assumed to exist, so that publishing is safe. */
    boolean isSettled(String topic) {
        var isPending =
                !pending.isEmpty() && pending.stream().anyMatch(each -> each.topic().equals(topic));
        return !isPending && !awaitsConsumers(topic);
    }

    private boolean awaitsConsumers(String topic) {
        var awaited = known(topic).consumers().filter(StreamConsumers::areAwaited);
        if (awaited.isEmpty() || !awaited.get().needsCount(ticker.nanos())) {
            return awaited.isPresent();
        }
        forget(topic);
        return known(topic).consumers().filter(StreamConsumers::areAwaited).isPresent();
    }

    private CachedStream known(String topic) {
        var before = known.get(topic);
        var generation = link.generation();
        if (before != null && before.generation() == generation) {
            return before;
        }
        var name = find(topic);
        var consumers = name.flatMap(this::info).map(stream -> consumers(topic, stream, before));
        var seen = new CachedStream(name, consumers, generation);
        known.put(topic, seen);
        return seen;
    }

    private StreamConsumers consumers(
            String topic, StreamInfo stream, @Nullable CachedStream before) {
        long now = ticker.nanos();
        return Optional.ofNullable(before)
                .flatMap(CachedStream::consumers)
                .map(earlier -> earlier.next(topic, stream, now))
                .orElseGet(() -> StreamConsumers.of(stream, now));
    }

    /** Blocks publishing to a topic from this process until this consumer exists or has ended. */
    void markPending(PullConsumer consumer) {
        pending.add(consumer);
    }

    boolean isPending(PullConsumer consumer) {
        return pending.contains(consumer);
    }

    void clearPending(PullConsumer consumer) {
        pending.remove(consumer);
    }

    /** Invalidates the cached stream of a topic. */
    void forget(String topic) {
        known.computeIfPresent(topic, (_, each) -> each.invalidated());
    }

    private Optional<String> find(String topic) {
        var subject = Subjects.of(topic);
        return named.of(subject).or(() -> lookUp(subject).map(found -> orAddOwn(found, topic)));
    }

    /** A stream created in the place of an operator's would keep that from being created again. */
    private String orAddOwn(Optional<String> found, String topic) {
        var wanted = wanted(topic);
        var foreign =
                Optional.ofNullable(known.get(topic))
                        .flatMap(CachedStream::name)
                        .filter(name -> !name.equals(wanted.getName()));
        if (found.isEmpty() && foreign.isPresent() && mayCreate) {
            throw new Unreachable(
                    "the stream %s, which had the topic %s, is missing: create it again, or restart this program to let it create its own"
                            .formatted(foreign.get(), topic));
        }
        return orAdd(found, wanted);
    }

    /** The stream that a topic gets if none covers it. */
    StreamConfiguration wanted(String topic) {
        return configuration(NAME_PREFIX + Subjects.shortName(topic), Subjects.of(topic))
                .retentionPolicy(RetentionPolicy.Interest)
                .maxAge(ageMax)
                .maxMessages(messagesMax)
                .build();
    }

    /** A stream with the configured storage, which refuses new messages when it is full. */
    StreamConfiguration.Builder configuration(String name, String subjects) {
        return StreamConfiguration.builder()
                .name(name)
                .subjects(subjects)
                .discardPolicy(DiscardPolicy.New)
                .maxBytes(bytesMax > 0 ? bytesMax : -1)
                .storageType(storage)
                .replicas(replicas);
    }

    /** Returns the stream that covers a subject; if there is none, the given one is created. */
    String findOrAdd(String subject, StreamConfiguration wanted) {
        return orAdd(api.streamOf(subject), wanted);
    }

    private String orAdd(Optional<String> found, StreamConfiguration wanted) {
        if (found.isPresent()) {
            incidents().met(need(wanted));
            return found.get();
        }
        if (!mayCreate) {
            throw incidents().unmet(need(wanted), null);
        }
        return api.addStream(wanted).getConfiguration().getName();
    }

    /** The given stream as a need, if it is known that none covers the subject. */
    Optional<Need> missing(String subject, StreamConfiguration wanted) {
        if (lookUp(subject).filter(Optional::isEmpty).isPresent()) {
            return Optional.of(need(wanted));
        }
        incidents().met(need(wanted));
        return Optional.empty();
    }

    private static Need need(StreamConfiguration stream) {
        var subjects = stream.getSubjects().getFirst();
        var age = stream.getMaxAge().toSeconds();
        return Need.resource(
                "a stream for " + subjects,
                "nats stream add %s --subjects '%s' --retention %s --discard %s%s --defaults"
                        .formatted(
                                stream.getName(),
                                subjects,
                                stream.getRetentionPolicy().name().toLowerCase(Locale.ROOT),
                                stream.getDiscardPolicy() == DiscardPolicy.Old ? "old" : "new",
                                age > 0 ? " --max-age " + age + "s" : ""));
    }

    /** Whether a consumer is known to ask for exactly this topic. Creates no stream. */
    boolean hasConsumer(String topic) {
        return existing(topic)
                .flatMap(stream -> api.ifAllowed(allowed -> allowed.consumers(stream)))
                .orElse(List.of())
                .stream()
                .map(each -> each.getConsumerConfiguration().getFilterSubject())
                .anyMatch(Subjects.of(topic)::equals);
    }
}
