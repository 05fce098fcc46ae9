package io.doudou.pubsub;

import com.google.protobuf.util.Durations;
import com.google.pubsub.v1.ExpirationPolicy;
import com.google.pubsub.v1.PubsubMessage;
import com.google.pubsub.v1.Subscription;

import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.Message;
import io.doudou.fault.Unreachable;
import io.doudou.pubsub.Requests.Refused;
import io.doudou.time.Ticker;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Stores the dead letters of a queue in a topic of their own, whose one subscription keeps them.
 * Thread-safe.
 */
final class DeadLetterTopic implements DeadLetterStore {

    private static final Logger LOG = System.getLogger(DeadLetterTopic.class.getName());

    /** The header of a stand-in: the subscription that has its message. */
    static final String OVERSIZED = "Dead-Oversized";

    /** The <a href="https://cloud.google.com/pubsub/docs/subscription-properties">maximum</a>. */
    private static final long RETENTION_DAYS = 31;

    private final Requests requests;
    private final Names.Store letters;
    private final Names.Store oversized;
    private final Ticker ticker;
    private final BooleanSupplier hasQueue;
    private final WarnOnce warning = new WarnOnce();

    /** The messages whose stand-ins are being added, by the value of their header. */
    private final Map<String, PubsubMessage> originals = new ConcurrentHashMap<>();

    private final AtomicLong standIns = new AtomicLong();

    /** A scan does not see the dead letters that another one has leased. */
    private final ReentrantLock scanning = new ReentrantLock();

    DeadLetterTopic(
            Requests requests,
            Names.Store letters,
            Names.Store oversized,
            BooleanSupplier hasQueue,
            Ticker ticker) {
        this.hasQueue = hasQueue;
        this.requests = requests;
        this.letters = letters;
        this.oversized = oversized;
        this.ticker = ticker;
    }

    @Override
    public void prepare() {
        if (!hasQueue.getAsBoolean()) {
            // A store without its queue would mean to other members that the queue was lost.
            throw new Unreachable(
                    letters.subscription() + " waits for the subscription of its queue");
        }
        try {
            keep(letters);
        } catch (Refused refused) {
            throw explained(refused, letters);
        }
    }

    /** Without order, because only then can a scan go past the dead letters that it keeps. */
    private void keep(Names.Store store) throws Refused {
        var wanted =
                Subscription.newBuilder()
                        .setName(store.subscription())
                        .setTopic(store.topic())
                        .setAckDeadlineSeconds(Math.toIntExact(DeadLetterScan.LEASE.toSeconds()))
                        .setMessageRetentionDuration(Durations.fromDays(RETENTION_DAYS))
                        .setExpirationPolicy(ExpirationPolicy.getDefaultInstance());
        try {
            requests.keep(wanted.build());
        } catch (Refused refused) {
            if (!refused.isInvalidMessage()) {
                throw refused;
            }
            // Emulators allow only the default of seven days.
            requests.keep(wanted.clearMessageRetentionDuration().build());
        }
    }

    @Override
    public void add(Message deadLetter) {
        var stored = MessageEncoding.writeStored(deadLetter);
        deadLetter
                .header(OVERSIZED)
                .map(originals::get)
                .ifPresent(original -> add(oversized, MessageEncoding.copy(original)));
        add(letters, stored);
        if (warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "Pub/Sub deletes each dead letter in {0} after at most {1} days: replay or copy"
                            + " it before",
                    letters.subscription(),
                    RETENTION_DAYS);
        }
    }

    /**
     * Checks the subscription each time, because a topic without one accepts and drops messages.
     */
    private void add(Names.Store store, PubsubMessage message) {
        try {
            keep(store);
            requests.publishToExisting(store.topic(), List.of(message), requests.timeLimit());
        } catch (Refused refused) {
            throw explained(refused, store);
        }
    }

    /**
     * Lets {@code bury} make a dead letter without a body for a message that is too large to be
     * one. When that is added, the message is stored as it is, in a subscription that a header
     * names.
     */
    <T> T withStandIn(PubsubMessage message, Function<Message, T> bury) {
        var place = oversized.subscription() + "; number=" + standIns.incrementAndGet();
        originals.put(place, message);
        try {
            return bury.apply(Message.of("").with(OVERSIZED, place));
        } finally {
            originals.remove(place);
        }
    }

    @Override
    public long count() {
        var count = new AtomicLong();
        scan(_ -> {
            count.incrementAndGet();
            return Step.KEEP;
        });
        return count.get();
    }

    @Override
    public void scan(Visitor visitor) {
        scanning.lock();
        try (var scan = new DeadLetterScan(requests, letters.subscription(), ticker)) {
            scan.visit(visitor);
        } catch (Refused refused) {
            throw explained(refused, letters);
        } finally {
            scanning.unlock();
        }
    }

    private static RuntimeException explained(Refused refused, Names.Store store) {
        var failure = refused.explained();
        return refused.isLasting()
                ? new IllegalStateException(
                        "%s; the account must create, or else publish to, view and receive from, %s and %s"
                                .formatted(
                                        failure.getMessage(), store.topic(), store.subscription()),
                        failure)
                : failure;
    }
}
