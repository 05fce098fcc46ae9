package io.doudou.redis.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Unreachable;
import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Connection;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Refusal;
import io.doudou.redis.wire.Reply;
import io.doudou.redis.wire.Script;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/*
 * How a topic is stored in Redis
 *
 * A topic is one stream, `doudou:topic:<topic>`, with two fields in each entry: the header as a
 * JSON object, and the body. A queue is the consumer group `queue:<name>`; a subscription without
 * a queue is a group with one member. The hash `doudou:room:<topic>` limits the number of
 * waiting messages for each group with members: publishing fails when one of them has that many.
 *
 * Messages that a member has read and not acknowledged are pending. While the member works on
 * them it resets their idle time regularly; messages whose idle time grows too long are taken
 * over by another member. Messages that every group has acknowledged are deleted from the
 * stream.
 *
 * A topic may instead be a stream of another program. That one is never trimmed, has no limits,
 * and its other groups are left alone.
 */
/**
 * Publishes and reads the messages of one topic. Thread-safe; calls block. A permanent error reply
 * is a {@link io.doudou.redis.wire.Refusal}.
 */
public final class TopicStream {

    /** Stands for the full group of a topic that has no group at all. */
    public static final String NO_GROUP = ":none";

    /** Stands for the full group of a topic whose stream is missing, and may not be created. */
    public static final String NO_STREAM = ":missing";

    /** How long messages are kept in a topic without groups, and how many. */
    private static final Duration UNSUBSCRIBED_TTL = Duration.ofMinutes(1);

    private static final int UNSUBSCRIBED_MESSAGES_MAX = 1000;

    /** Prefixes of the groups of subscriptions without a queue, and of queues. */
    private static final String SINGLE = "alone:";

    private static final String QUEUE = "queue:";

    /** The prefix of the streams of topics. */
    public static final String STREAM = "doudou:topic:";

    /** How many entries are counted where the server does not know the lag of a group. */
    private static final int COUNTED_MAX = 1000;

    /** Lua takes a limited number of arguments in one call. */
    private static final int ACKNOWLEDGED_MAX = 1000;

    /** The largest usable id; the server skips the read for the very last one. */
    private static final String MAX_ID = "18446744073709551615-18446744073709551614";

    /** After this time without a request a member is busy with a message, or dead. */
    private static final Duration ACTIVE_WITHIN = Duration.ofSeconds(5);

    private final Redis redis;
    private final String topic;
    private final Optional<String> foreignKey;
    private final int keptMax;
    private final Duration silence;
    private final boolean mayCreate;

    /**
     * Creates the client of a topic, without connecting.
     *
     * @param foreignKey the stream of another program that the topic stands for
     * @param keptMax the number of messages that are kept for a queue without members
     * @param silence the time after which a member without heartbeats counts as crashed
     */
    public TopicStream(
            Redis redis, String topic, Optional<String> foreignKey, int keptMax, Duration silence) {
        this(redis, topic, foreignKey, keptMax, silence, true);
    }

    /**
     * The same, with the choice to leave the creation of the stream and its groups to an operator.
     */
    public TopicStream(
            Redis redis,
            String topic,
            Optional<String> foreignKey,
            int keptMax,
            Duration silence,
            boolean mayCreate) {
        this.mayCreate = mayCreate;
        this.redis = redis;
        this.topic = topic;
        this.foreignKey = foreignKey;
        this.keptMax = keptMax;
        this.silence = silence;
    }

    /**
     * A member of a queue, or the only member of a group of its own.
     *
     * @throws IllegalArgumentException when an exact name is reserved
     */
    public static Member member(SubscriptionOptions options, String name) {
        var queue = options.queue();
        if (options.isExactName() && queue.orElseThrow().startsWith(SINGLE)) {
            throw new IllegalArgumentException(
                    "the queue \"%s\" needs another name: groups that begin with %s are temporary"
                            .formatted(queue.orElseThrow(), SINGLE));
        }
        var prefix = options.isExactName() ? "" : QUEUE;
        return new Member(queue.map(prefix::concat).orElse(SINGLE + name), name);
    }

    /**
     * The key of the stream with the dead letters of a member's queue.
     *
     * @throws IllegalArgumentException when the options name the stream of a topic
     */
    public String deadLettersKey(Member member, SubscriptionOptions options) {
        var group = member.group().startsWith(SINGLE) ? SINGLE : member.group();
        var escaped = topic.replace("%", "%25").replace(":", "%3A");
        var key = options.deadLetterName().orElse("doudou:dead:" + escaped + ":" + group);
        if (key.equals(stream()) || key.startsWith(STREAM)) {
            throw new IllegalArgumentException(
                    "dead letters cannot be kept in %s, which is a topic: choose another key"
                            .formatted(key));
        }
        return key;
    }

    /** Publishes messages in this order, until a consumer group is full. */
    public Stored publish(List<NewMessage> messages) {
        return publish(messages, UNSUBSCRIBED_MESSAGES_MAX);
    }

    /**
     * As {@link #publish(List)}, but a topic without groups takes none, and names {@link #NO_GROUP}
     * as full.
     */
    public Stored publishToGroups(List<NewMessage> messages) {
        return publish(messages, 0);
    }

    /**
     * The same, followed on its connection by another command.
     *
     * @param check gets the reply to that command, if a message was stored
     */
    public Stored publishToGroups(List<NewMessage> messages, Command next, Consumer<Reply> check) {
        var replies = publishScript().runBefore(next, redis, keys(), arguments(messages, 0));
        var stored = stored(replies.getFirst());
        if (stored.count() > 0) {
            check.accept(replies.getLast());
        }
        return stored;
    }

    private Stored publish(List<NewMessage> messages, int unsubscribedMax) {
        return stored(publishScript().run(redis, keys(), arguments(messages, unsubscribedMax)));
    }

    private List<byte[]> arguments(List<NewMessage> messages, int unsubscribedMax) {
        var arguments = new ArrayList<byte[]>();
        if (!isForeign()) {
            arguments.addAll(
                    List.of(
                            text(keptMax),
                            text(unsubscribedMax),
                            text(mayCreate ? UNSUBSCRIBED_TTL.toMillis() : 0),
                            text(silence.toMillis())));
        }
        for (var message : messages) {
            arguments.add(message.header());
            arguments.add(message.body());
        }
        return arguments;
    }

    private static Stored stored(Reply result) {
        var reply = result.list();
        return new Stored((int) reply.get(0).number(), reply.get(1).text(), reply.get(2).text());
    }

    private Script publishScript() {
        if (mayCreate) {
            return isForeign() ? Scripts.APPEND : Scripts.PUBLISH;
        }
        return isForeign() ? Scripts.APPEND_TO_EXISTING : Scripts.PUBLISH_TO_EXISTING;
    }

    /**
     * Adds a member, and creates its group if necessary.
     *
     * @param from the id after which a new group begins; {@code $} for the next published message
     * @return empty when the group is missing, and may not be created
     */
    public Optional<Joined> join(Member member, String from, int waitingMax) {
        var limit = Math.min(waitingMax, keptMax);
        var arguments =
                List.of(
                        text(member.group()),
                        text(member.name()),
                        text(limit),
                        text(mayCreate ? from : ""));
        var reply = Scripts.JOIN.run(redis, keys(), arguments).list();
        return reply.isEmpty()
                ? Optional.empty()
                : Optional.of(new Joined(reply.getFirst().text(), reply.getLast().number() == 1));
    }

    /** The id of the last entry before a time; {@code 0-0} if there is none. */
    public EntryId lastBefore(Instant time) {
        var range =
                Command.of(
                        "XREVRANGE", stream(), EntryId.before(time).toString(), "-", "COUNT", "1");
        var found = redis.execute(range).list();
        return found.isEmpty() ? new EntryId(0, 0) : StreamMessage.of(found.getFirst(), 0).id();
    }

    /**
     * Whether the stream surely has all entries since a time. Other groups trim what they have
     * processed, and a stream without groups expires; Redis does not say up to which id.
     */
    public boolean isCompleteSince(Instant time, Instant now) {
        var none = new EntryId(0, 0);
        var info = redis.execute(Command.of("XINFO", "STREAM", stream())).map();
        var newest = EntryId.of(Objects.requireNonNull(info.get("last-generated-id")).text());
        var hasOnlyOlder = !newest.equals(none) && newest.compareTo(EntryId.before(time)) <= 0;
        if (hasOnlyOlder || !lastBefore(time).equals(none)) {
            return true;
        }
        // Servers before Redis 7 lack this count.
        var added = info.get("entries-added");
        var length = Objects.requireNonNull(info.get("length")).number();
        var isUntrimmed = added == null ? newest.equals(none) : added.number() == length;
        return isUntrimmed && (isForeign() || now.isBefore(time.plus(UNSUBSCRIBED_TTL)));
    }

    /** The number of entries that were trimmed before the group read them, since the last call. */
    public long skipTrimmed(Member member) {
        return Scripts.SKIP_TRIMMED
                .run(redis, List.of(stream()), List.of(text(member.group())))
                .number();
    }

    /**
     * Waits for new messages for this member. The same round trip tells whether others have pending
     * ones.
     *
     * @param wait how long to wait for a message; zero to return at once
     */
    public Batch read(Connection connection, Member member, int count, Duration wait)
            throws IOException {
        var read = Command.of("XREADGROUP", "GROUP", member.group(), member.name());
        read.add("COUNT").add(count);
        if (!wait.isZero()) {
            read.add("BLOCK").add(wait.toMillis());
        }
        read.add("STREAMS").add(stream()).add(">");
        var hasOthers = !member.group().startsWith(SINGLE);
        var summary = Command.of("XPENDING", stream(), member.group());
        connection.send(hasOthers ? List.of(read, summary) : List.of(read));
        var reply = redis.require("XREADGROUP", connection.await(wait));
        var entries =
                reply.isNil() ? List.<Reply>of() : reply.list().getFirst().list().getLast().list();
        return new Batch(
                entries.stream().map(each -> StreamMessage.of(each, 0)).toList(),
                hasOthers && isShared(connection.await(Duration.ZERO), member));
    }

    private boolean isShared(Reply summary, Member member) {
        return redis.require("XPENDING", summary).list().getLast().list().stream()
                .anyMatch(each -> !each.list().getFirst().text().equals(member.name()));
    }

    /** The pending entries of a member's group. */
    public PendingEntries pending(Member member) {
        return new PendingEntries(redis, stream(), member);
    }

    /** Acknowledges messages of a group. */
    public void acknowledge(Member member, List<EntryId> ids) {
        for (int from = 0; from < ids.size(); from += ACKNOWLEDGED_MAX) {
            var arguments = new ArrayList<>(List.of(member.group()));
            ids.subList(from, Math.min(ids.size(), from + ACKNOWLEDGED_MAX))
                    .forEach(id -> arguments.add(id.toString()));
            if (isForeign()) {
                redis.execute(Command.of("XACK", stream()).addAll(arguments));
            } else {
                var bytes = arguments.stream().map(TopicStream::text).toList();
                Scripts.ACKNOWLEDGE.run(redis, List.of(stream()), bytes);
            }
        }
    }

    /** The number of messages that a group has not acknowledged; empty when it is not known. */
    public OptionalLong backlog(Member member) {
        try {
            var arguments = List.of(text(member.group()), text(COUNTED_MAX));
            var reply = Scripts.BACKLOG.run(redis, List.of(stream()), arguments);
            return reply.isNil() ? OptionalLong.empty() : OptionalLong.of(reply.number());
        } catch (Refusal refusal) {
            throw new Unreachable(String.valueOf(refusal.getMessage()), refusal);
        }
    }

    /** Tells the server that this member is alive and still holds these messages. */
    public void heartbeat(Member member, int waitingMax, Collection<EntryId> ids) {
        var commands = new ArrayList<>(List.of(heartbeatCommand(member)));
        if (!ids.isEmpty()) {
            commands.add(pending(member).keep(ids));
        }
        if (!isForeign()) {
            // The last command, because a server whose memory is full refuses it.
            var limit = Math.min(waitingMax, keptMax);
            commands.add(Command.of("HSETNX", limitsKey(), member.group()).add(limit));
        }
        redis.execute(commands);
    }

    /** Tells the server that a member that is leaving still holds these messages. */
    public void keep(Member member, Collection<EntryId> ids) {
        redis.execute(pending(member).keep(ids));
    }

    /**
     * Before Redis 7.2 a member that waits without getting a message counts as idle. Reading its
     * own pending messages resets the idle time, so this reads those after the last possible id.
     */
    private Command heartbeatCommand(Member member) {
        return Command.of("XREADGROUP", "GROUP", member.group(), member.name())
                .addAll(List.of("COUNT", "1", "STREAMS", stream(), MAX_ID));
    }

    /**
     * Removes a member. Others can take over its pending messages at once. The group of a
     * subscription without a queue is deleted.
     */
    public void leave(Member member) {
        if (member.group().startsWith(SINGLE)) {
            deleteGroup(member.group());
            return;
        }
        if (!pending(member).handOver()) {
            deleteConsumer(member.group(), member.name());
        }
        var others = consumers(member.group());
        if (others.stream()
                .filter(other -> !text(other, "name").equals(member.name()))
                .noneMatch(other -> idle(other).compareTo(ACTIVE_WITHIN) < 0)) {
            removeLimit(member.group());
        }
    }

    /** Deletes a group with its claim on the messages. */
    public void deleteGroup(String group) {
        redis.execute(Command.of("XGROUP", "DESTROY", stream(), group));
        removeLimit(group);
    }

    private void removeLimit(String group) {
        if (!isForeign()) {
            redis.execute(Command.of("HDEL", limitsKey(), group));
        }
    }

    /**
     * Cleans up after members that were absent for this time: deletes groups of subscriptions
     * without a queue, and no longer lets abandoned queues limit publishers.
     */
    public void sweep(Member own, Duration absence) {
        for (var group : groups()) {
            var name = text(group, "name");
            if (isForeign() && !name.startsWith(SINGLE) && !name.equals(own.group())) {
                continue;
            }
            var members = consumers(name);
            var isAbandoned =
                    members.stream().allMatch(member -> idle(member).compareTo(absence) >= 0);
            if (isAbandoned && name.startsWith(SINGLE)) {
                deleteGroup(name);
            } else if (isAbandoned) {
                removeLimit(name);
            }
            members.stream()
                    .filter(member -> idle(member).compareTo(absence) >= 0)
                    .filter(member -> text(member, "pending").equals("0"))
                    .forEach(member -> deleteConsumer(name, text(member, "name")));
        }
    }

    /** The queues whose members have all left or fallen silent. */
    public List<SubscriptionOptions> unservedQueues() {
        return groups().stream()
                .map(group -> text(group, "name"))
                .filter(name -> !name.startsWith(SINGLE) && !isServed(name))
                .map(TopicStream::queueOf)
                .toList();
    }

    private static SubscriptionOptions queueOf(String group) {
        return group.startsWith(QUEUE)
                ? SubscriptionOptions.queue(group.substring(QUEUE.length()))
                : SubscriptionOptions.exactQueue(group);
    }

    /** Whether a group has a member that sends heartbeats. */
    private boolean isServed(String group) {
        return consumers(group).stream().anyMatch(member -> idle(member).compareTo(silence) < 0);
    }

    /** Deletes a member without pending messages; those would be deleted with it. */
    private void deleteConsumer(String group, String member) {
        redis.executeUnchecked(Command.of("XGROUP", "DELCONSUMER", stream(), group, member));
    }

    private static Duration idle(Map<String, Reply> member) {
        var idle = member.get("idle");
        return idle == null ? Duration.ZERO : Duration.ofMillis(idle.number());
    }

    private static String text(Map<String, Reply> map, String name) {
        var value = map.get(name);
        return value == null ? "" : value.text();
    }

    private List<Map<String, Reply>> groups() {
        var reply = redis.execute(Command.of("XINFO", "GROUPS", stream()));
        return reply.list().stream().map(Reply::map).toList();
    }

    private List<Map<String, Reply>> consumers(String group) {
        var reply = redis.execute(Command.of("XINFO", "CONSUMERS", stream(), group));
        return reply.list().stream().map(Reply::map).toList();
    }

    /** The key of the stream. */
    public String stream() {
        return foreignKey.orElse(STREAM + topic);
    }

    /** Whether the stream belongs to another program. */
    public boolean isForeign() {
        return foreignKey.isPresent();
    }

    /** The time after which a member without heartbeats counts as crashed. */
    public Duration silence() {
        return silence;
    }

    private List<String> keys() {
        return isForeign() ? List.of(stream()) : List.of(stream(), limitsKey());
    }

    private String limitsKey() {
        return redis.beside(stream(), "doudou:room:" + topic);
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] text(long number) {
        return text(Long.toString(number));
    }
}
