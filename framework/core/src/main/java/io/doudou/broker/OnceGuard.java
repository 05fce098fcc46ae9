package io.doudou.broker;

import io.doudou.call.once.OnceKey;
import io.doudou.call.once.OnceScope;
import io.doudou.call.once.OnceStore;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unreachable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;

/** Runs a receiver in the transaction that stores its event's id, and not again. Thread-safe. */
final class OnceGuard implements Handler.Guard {

    private static final Logger LOG = System.getLogger(Listeners.class.getName());

    private static final byte[] NOTHING = {};

    private final Handler handler;
    private final String queue;
    private final OnceStore store;
    private final Runnable onRepeat;
    private final AtomicLong unidentified = new AtomicLong();

    OnceGuard(Handler handler, String queue, OnceStore store, Runnable onRepeat) {
        this.onRepeat = onRepeat;
        this.handler = handler;
        this.queue = queue;
        this.store = store;
    }

    @Override
    public void pass(Delivery delivery, Object event, Receiver work) throws Exception {
        var id = id(event, delivery.message());
        var key = new OnceKey(OnceKey.Kind.EVENT, handler.topic(), queue, id, NOTHING);
        Callable<byte[]> attempt =
                () -> {
                    work.receive(delivery);
                    return NOTHING;
                };
        switch (OnceScope.guarding(() -> store.run(key, attempt))) {
            case OnceStore.Done _ -> {}
            case OnceStore.Repeated _ -> onRepeat.run();
            // The other delivery may yet roll back, so this one must not be acknowledged.
            case OnceStore.StillRunning _ ->
                    throw new Unreachable(
                            "another member is still handling this event of " + handler.title());
            case OnceStore.OtherArguments _ ->
                    throw new IllegalStateException(
                            "two events of %s have one id, and only one has a tenant: publish this one with the tenant, or with another id; if the other is from before tenants, name its tenant in GDD_EVENTS_TENANT, and replay this one"
                                    .formatted(handler.title()));
        }
    }

    private String id(Object event, Message message) {
        return handler.ids()
                .of(event, message)
                .map(named -> handler.kindName() + ":" + named)
                .or(message::uniqueId)
                .orElseGet(() -> substitute(message));
    }

    /**
     * During an update, the events of old nodes get what they had before: at least one delivery.
     * Another producer would never send an id, so its events are refused.
     */
    private String substitute(Message message) {
        if (!EventOrigin.isFromDoudou(message)) {
            throw new Malformed(
                    handler.title()
                            + ": the event has no id, so it cannot take effect once; name one, as"
                            + " in once(Paid.class, Paid::id), and replay the dead letters");
        }
        long count = unidentified.incrementAndGet();
        if (Long.bitCount(count) == 1) {
            LOG.log(
                    Level.WARNING,
                    "events of {0} without an id, {1} so far, are handled without the guarantee of"
                            + " once(): update their publisher to Doudou 0.4.0, or name an id, as"
                            + " in once(Paid.class, Paid::id)",
                    handler.title(),
                    count);
        }
        return UUID.randomUUID().toString();
    }
}
