package io.doudou.redis.list;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Connection;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Reply;
import io.doudou.redis.wire.Script;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/*
 * Leases
 *
 * The hash of gosd has no expiry, so a process that crashes stays in it for ever. Entries of this
 * framework have a lease. Where the server lets fields expire (Redis 7.4, Valkey 9), the field
 * itself does, and programs of gosd no longer see it. Elsewhere the lease is a key
 * `gosd:lease:<field>` with an expiry, the hash `gosd:leased` remembers which fields ever had one,
 * and each program of this framework removes those whose lease has ended. An entry that never had a
 * lease (gosd, or strict mode) does not expire; GDD_GOSD_REMOVE_AFTER can remove it.
 *
 * One script writes entry and lease, so that a crash cannot leave an entry without a lease. When
 * an entry is removed by mistake or by another program, its owner notices and writes it again.
 */
/**
 * Reads and writes one list in Redis. In strict mode it sends only the commands of gosd: HSETNX,
 * HGETALL and HDEL. With leases it uses further keys, which all begin with the key of the list and
 * a colon. Thread-safe; calls block.
 */
public final class EntryList {

    /**
     * Adds an entry unless it exists, with its lease and its details, and publishes the change.
     * When the Redis user lacks a permission, everything is undone.
     */
    private static final Script ADD =
            new Script(
                    """
                    if redis.call('HSETNX', KEYS[1], ARGV[1], ARGV[2]) == 0 then return 0 end
                    local steps = {{'HSET', KEYS[2], ARGV[1], ARGV[3]}}
                    if ARGV[5] == 'field' then
                      steps[2] = {'HPEXPIRE', KEYS[1], ARGV[4], 'FIELDS', 1, ARGV[1]}
                      steps[3] = {'HPEXPIRE', KEYS[2], ARGV[4], 'FIELDS', 1, ARGV[1]}
                    else
                      steps[2] = {'HSET', KEYS[3], ARGV[1], '1'}
                      steps[3] = {'SET', KEYS[4], '1', 'PX', ARGV[4]}
                    end
                    steps[4] = {'PUBLISH', KEYS[5], ARGV[1]}
                    for _, step in ipairs(steps) do
                      local reply = redis.pcall(unpack(step))
                      if type(reply) == 'table' and reply.err then
                        for i = 1, 3 do redis.pcall('HDEL', KEYS[i], ARGV[1]) end
                        redis.pcall('DEL', KEYS[4])
                        return reply
                      end
                    end
                    return 1
                    """);

    private final Redis redis;
    private final String key;
    private final Duration lease;

    /**
     * Creates the client of a list, without connecting.
     *
     * @param key the key of the hash
     * @param lease how long own entries last without renewal; zero for strict mode, without leases
     */
    public EntryList(Redis redis, String key, Duration lease) {
        this.redis = redis;
        this.key = key;
        this.lease = lease;
    }

    Redis redis() {
        return redis;
    }

    /** Whether only commands of gosd are sent. */
    boolean isStrict() {
        return lease.isZero();
    }

    /** The name of the list, for error messages. */
    String name() {
        return key + " of redis at " + redis.server().name();
    }

    /** All entries by field name. */
    public Map<String, Entry> read() {
        if (isStrict()) {
            return entries(redis.execute(Command.of("HGETALL", key)), Map.of());
        }
        // Details first: an entry that is added in between lacks its details until the
        // next reading.
        var replies =
                redis.execute(List.of(Command.of("HGETALL", meta()), Command.of("HGETALL", key)));
        return entries(replies.getLast(), replies.getFirst().map());
    }

    private static Map<String, Entry> entries(Reply urls, Map<String, Reply> details) {
        var entries = new HashMap<String, Entry>();
        for (var url : urls.map().entrySet()) {
            var field = url.getKey();
            var json = details.containsKey(field) ? details.get(field).text() : "";
            entries.put(field, new Entry(field, url.getValue().text(), json));
        }
        return entries;
    }

    /** Adds an entry; false when its name is taken. */
    public boolean add(Entry entry) {
        var added = isStrict() ? redis.execute(strictAdd(entry)) : leasedAdd(entry);
        return added.number() == 1;
    }

    private Command strictAdd(Entry entry) {
        return Command.of("HSETNX", key, entry.field(), entry.url());
    }

    private Reply leasedAdd(Entry entry) {
        var keys = List.of(key, meta(), leased(), leaseKey(entry.field()), channel());
        var arguments =
                Stream.of(
                        entry.field(),
                        entry.url(),
                        entry.details(),
                        Long.toString(lease.toMillis()),
                        fieldsExpire() ? "field" : "key");
        return ADD.run(redis, keys, arguments.map(each -> each.getBytes(UTF_8)).toList());
    }

    /**
     * Removes entries, also those of other programs.
     *
     * @return how many existed
     */
    public long remove(Collection<String> fields) {
        if (fields.isEmpty()) {
            return 0;
        }
        var commands = new ArrayList<Command>();
        commands.add(Command.of("HDEL", key).addAll(fields));
        if (!isStrict()) {
            commands.add(Command.of("HDEL", meta()).addAll(fields));
            commands.add(Command.of("HDEL", leased()).addAll(fields));
            commands.add(Command.of("DEL").addAll(fields.stream().map(this::leaseKey).toList()));
            commands.add(Command.of("PUBLISH", channel(), fields.iterator().next()));
        }
        return redis.execute(commands).getFirst().number();
    }

    /**
     * Renews the leases of entries; does nothing in strict mode. This also works on a server whose
     * memory is full, because PEXPIRE needs no more memory.
     */
    void renew(Collection<Entry> entries) {
        if (isStrict() || entries.isEmpty()) {
            return;
        }
        if (fieldsExpire()) {
            var fields = entries.stream().map(Entry::field).toList();
            redis.execute(List.of(expire(key, fields), expire(meta(), fields)));
            return;
        }
        var all = List.copyOf(entries);
        var replies = redis.execute(all.stream().map(this::renewal).toList());
        var ended = new ArrayList<Entry>();
        for (int i = 0; i < all.size(); i++) {
            if (replies.get(i).number() == 0) {
                ended.add(all.get(i));
            }
        }
        write(ended);
    }

    private Command renewal(Entry entry) {
        return Command.of("PEXPIRE", leaseKey(entry.field())).add(lease.toMillis());
    }

    /** Writes the details and leases of existing entries. */
    void write(Collection<Entry> entries) {
        if (isStrict() || entries.isEmpty()) {
            return;
        }
        var details = Command.of("HSET", meta());
        entries.forEach(entry -> details.add(entry.field()).add(entry.details()));
        var commands = new ArrayList<Command>();
        commands.add(details);
        if (fieldsExpire()) {
            var fields = entries.stream().map(Entry::field).toList();
            commands.add(expire(key, fields));
            commands.add(expire(meta(), fields));
        } else {
            entries.forEach(entry -> addLease(commands, entry.field()));
        }
        redis.execute(commands);
    }

    private void addLease(List<Command> commands, String field) {
        commands.add(Command.of("HSET", leased(), field, "1"));
        commands.add(Command.of("SET", leaseKey(field), "1", "PX").add(lease.toMillis()));
    }

    private Command expire(String hash, List<String> fields) {
        var command = Command.of("HPEXPIRE", hash).add(lease.toMillis());
        return command.add("FIELDS").add(fields.size()).addAll(fields);
    }

    /**
     * Whether this process is elected for a task that only one process may do.
     *
     * @param name the unique name of this process
     * @param term how long the election is valid
     */
    public boolean isElected(String name, Duration term) {
        var elected = Command.of("SET", prober(), name, "NX", "PX").add(term.toMillis());
        if (!redis.execute(elected).isNil()) {
            return true;
        }
        var holder = redis.execute(Command.of("GET", prober()));
        var isMine = !holder.isNil() && holder.text().equals(name);
        if (isMine) {
            redis.execute(Command.of("PEXPIRE", prober()).add(term.toMillis()));
        }
        return isMine;
    }

    private String prober() {
        return key + ":prober";
    }

    /** Publishes that the list has changed. */
    void publishChange(String field) {
        if (!isStrict()) {
            redis.execute(Command.of("PUBLISH", channel(), field));
        }
    }

    /**
     * Removes entries whose lease has ended, on servers that cannot expire fields of a hash.
     *
     * @return the names of their fields
     */
    List<String> sweep() {
        if (isStrict()) {
            return List.of();
        }
        var fields =
                redis.execute(Command.of("HKEYS", leased())).list().stream()
                        .map(Reply::text)
                        .toList();
        if (fields.isEmpty()) {
            return List.of();
        }
        var ended = new ArrayList<String>();
        var exist =
                redis.execute(
                        fields.stream()
                                .map(field -> Command.of("EXISTS", leaseKey(field)))
                                .toList());
        for (int i = 0; i < fields.size(); i++) {
            if (exist.get(i).number() == 0) {
                ended.add(fields.get(i));
            }
        }
        remove(ended);
        return Collections.unmodifiableList(ended);
    }

    /**
     * A connection that is subscribed to changes: each reply on it means that the list has changed.
     *
     * @throws io.doudou.redis.wire.Refusal when the user may not subscribe to changes
     */
    Connection changes() {
        var connection = redis.open(key);
        try {
            var subscribe = Command.of("SUBSCRIBE", channel());
            redis.require("SUBSCRIBE", connection.execute(List.of(subscribe)).getFirst());
            return connection;
        } catch (IOException failure) {
            connection.close();
            throw redis.lost(failure);
        } catch (RuntimeException refused) {
            connection.close();
            throw refused;
        }
    }

    /** Whether the server can expire fields. Not cached, because the server may be replaced. */
    private boolean fieldsExpire() {
        var probe = Command.of("HPEXPIRE", beside(":none"), "1", "FIELDS", "1", "none");
        return redis.executeUnchecked(probe) instanceof Reply.ArrayReply;
    }

    private String meta() {
        return beside(":meta");
    }

    private String leased() {
        return beside(":leased");
    }

    private String channel() {
        return beside(":changes");
    }

    private String leaseKey(String field) {
        return beside(":lease") + ":" + field;
    }

    private String beside(String suffix) {
        return redis.beside(key, key + suffix);
    }
}
