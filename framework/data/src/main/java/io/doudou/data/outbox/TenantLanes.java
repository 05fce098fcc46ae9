package io.doudou.data.outbox;

import io.doudou.broker.Message;
import io.doudou.call.Attribution;
import io.doudou.data.Dialect;

/**
 * Gives each tenant its own lane for a key, so that its failing event holds up no other tenant's.
 * Earlier defaults have one lane for all. Nodes of both kinds keep the order, because an event
 * follows those that still wait in the lane of the other kind.
 */
final class TenantLanes {

    private final OutboxSql sql;
    private final boolean areSeparate;
    private volatile boolean hasQueues;

    TenantLanes(OutboxSql sql, boolean areSeparate) {
        this.sql = sql;
        this.areSeparate = areSeparate;
    }

    /** Called when the tables of the queues exist. */
    void noteQueues() {
        hasQueues = true;
    }

    /** The stored key of an event that is published now. */
    String ofPublished(String topic, String key, Message message) {
        var own = ofTenant(key, message);
        if (own.equals(key)) {
            return key;
        }
        if (sql.database().dialect() == Dialect.SQLITE) {
            // A transaction that has only read cannot wait for the write lock.
            sql.execute("delete from [doudou_outbox] where 1 = 0");
        }
        var usual = areSeparate ? own : key;
        var other = areSeparate ? key : own;
        return isWaiting(topic, other) && !isWaiting(topic, usual) ? other : usual;
    }

    /** That of an event which enters its lane later. */
    String ofScheduled(String key, Message message) {
        return areSeparate ? ofTenant(key, message) : key;
    }

    /** Long keys with the same hash share a lane, which keeps the order of each. */
    private static String ofTenant(String key, Message message) {
        var tenant = message.header(Attribution.TENANT_HEADER).flatMap(Attribution::tenantIn);
        if (key.isEmpty() || tenant.isEmpty()) {
            return key;
        }
        var suffix = " of " + tenant.get().id();
        return (key.length() + suffix.length() > OutboxSchema.KEY_CHARS_MAX
                        ? Integer.toHexString(key.hashCode())
                        : key)
                + suffix;
    }

    private boolean isWaiting(String topic, String key) {
        var inOutbox = "select 1 from [doudou_outbox] where [topic] = ? and [event_key] = ?";
        var inQueues =
                "select 1 from [doudou_outbox_queue] q join [doudou_outbox_delivery] d on"
                        + " d.[queue_id] = q.[id] where q.[topic] = ? and d.[event_key] = ?";
        var found =
                hasQueues
                        ? sql.number(
                                inOutbox + " union all " + inQueues + " limit 1",
                                topic,
                                key,
                                topic,
                                key)
                        : sql.number(inOutbox + " limit 1", topic, key);
        return found.isPresent();
    }
}
