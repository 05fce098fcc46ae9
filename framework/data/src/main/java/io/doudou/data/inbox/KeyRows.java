package io.doudou.data.inbox;

import io.doudou.call.once.OnceKey.Kind;
import io.doudou.call.once.OnceStore;
import io.doudou.call.once.OnceStore.OtherArguments;
import io.doudou.call.once.OnceStore.Outcome;
import io.doudou.call.once.OnceStore.Repeated;
import io.doudou.data.inbox.InboxTable.Role;
import io.doudou.data.inbox.InboxTable.Row;
import io.doudou.fault.Fault;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/*
 * Nodes differ in what they count as a tenant: those of 0.4 nothing, and later ones more or less
 * metadata, by their defaults. So a request has up to three keys, and is stored under all of them:
 * each node then finds an identical request. All rows but the most exact one are copies, and a note
 * says so. The note is a row of its own, because earlier releases refuse a key in another format,
 * and the program may lack the permission to add a column.
 *
 * A copy under a wider key than this node's own belongs to another tenant, and is passed over. Any
 * other row there may be this very request, stored by a node that counted less.
 */
/** The rows of one call or event. Confined to one thread. */
final class KeyRows {

    private static final Logger LOG = System.getLogger(Inbox.class.getName());

    private final InboxTable table;
    private final List<HashedKey> keys;
    private final HashedKey own;
    private final HashedKey plain;
    private final boolean refusesDoubt;
    private final Owner ofPlain;

    /** The tenant that a row without one belongs to. */
    enum Owner {
        THIS,
        OTHER,
        UNKNOWN
    }

    /**
     * @param keys from the most exact one to that without a tenant
     * @param own the one that counts with this node's defaults
     * @param refusesDoubt false if a repeat may have lost or gained its tenant
     */
    KeyRows(
            InboxTable table,
            List<HashedKey> keys,
            HashedKey own,
            boolean refusesDoubt,
            Owner ofPlain) {
        this.ofPlain = ofPlain;
        this.table = table;
        this.keys = new ArrayList<>(keys);
        this.own = own;
        this.plain = keys.getLast();
        this.refusesDoubt = refusesDoubt;
    }

    HashedKey own() {
        return own;
    }

    /** As {@link InboxTable#insert}, for all rows. */
    boolean insert(int idleSeconds) {

        if (!table.insert(keys.getFirst(), Role.EXACT, idleSeconds)) {
            return false;
        }
        for (var wider : keys.subList(1, keys.size())) {
            if (!table.insert(
                    wider,
                    wider.equals(plain) && !own.equals(plain) ? Role.SHADOW : Role.COPY,
                    0)) {
                throw new KeyLocked();
            }
            table.noteCopy(wider);
        }
        return true;
    }

    void store(byte[] result) {
        keys.forEach(key -> table.store(key, result));
    }

    /** The number of rows to insert. It falls when {@link #find} meets another tenant's copy. */
    int count() {
        return keys.size();
    }

    /**
     * The outcome for a repeat; empty if this request is not stored.
     *
     * @throws Fault if a call may or may not be a repeat
     */
    Optional<Outcome> find() {
        for (var key : List.copyOf(keys)) {
            var row = table.find(key).orElse(null);
            if (row == null) {
                continue;
            }
            if (keys.indexOf(key) <= keys.indexOf(own)) {
                return Optional.of(ofOwnKey(row));
            }
            var owner = key.equals(plain) ? ofPlain : Owner.UNKNOWN;
            if (owner != Owner.OTHER && !table.isCopy(row)) {
                return Optional.of(owner == Owner.THIS ? row.outcome() : ofWiderKey(row));
            }
            keys.remove(key);
        }
        return Optional.empty();
    }

    private Outcome ofOwnKey(Row row) {
        boolean isUnclear =
                refusesDoubt ? table.isCopy(row) : own.kind() == Kind.CALL && row.isBareShadow();
        return isUnclear ? unclear() : row.outcome();
    }

    private Outcome ofWiderKey(Row row) {
        if (refusesDoubt && row.isExactEvent()) {
            return unclear();
        }
        var outcome = row.outcome();
        if (outcome instanceof Repeated) {
            LOG.log(
                    Level.WARNING,
                    "{0} did not run for a tenant, because its key is stored without that tenant;"
                        + " unless nodes were just updated, send the tenant with every attempt, or"
                        + " after adding tenants set GDD_EVENTS_TENANT",
                    own.target());
        }
        return outcome;
    }

    /** A caller that is told of other arguments would try another key, and double its call. */
    private Outcome unclear() {
        if (own.kind() == Kind.CALL) {
            throw OnceStore.tenantUnclear();
        }
        return new OtherArguments();
    }
}
