package io.doudou.redis.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Reply;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The entries that the members of a group have read and not acknowledged, as one member sees them.
 * Thread-safe; calls block.
 *
 * <p>The server's delivery counter of an entry is used to count crashes. It is 1 after the first
 * read; claiming leaves it as it is, and only {@link #charge} raises it.
 */
public final class PendingEntries {

    /** An idle time after which every member takes an entry over. */
    private static final Duration ABANDONED_IDLE = Duration.ofDays(1);

    private static final int PAGE = 500;

    private final Redis redis;
    private final String stream;
    private final Member member;

    private record Pending(EntryId id, long deliveries) {}

    PendingEntries(Redis redis, String stream, Member member) {
        this.redis = redis;
        this.stream = stream;
        this.member = member;
    }

    /** Takes over entries that no member has worked on for this time, oldest first. */
    public List<StreamMessage> takeOver(Duration idle, int count, Predicate<EntryId> isHeld) {
        var query = Command.of("XPENDING", stream, member.group(), "IDLE");
        var found = list(query.add(idle.toMillis()).add("-").add("+").add(count));
        return claim(found.stream().filter(each -> !isHeld.test(each.id())).toList(), idle, true);
    }

    /** Reads the member's own entries again, such as those of a response that was lost. */
    public List<StreamMessage> recover(int count, Predicate<EntryId> isHeld) {
        var missing = upTo("+", true).stream().filter(each -> !isHeld.test(each.id()));
        return claim(missing.limit(count).toList(), Duration.ZERO, false);
    }

    private List<StreamMessage> claim(List<Pending> wanted, Duration idle, boolean isAbandoned) {
        if (wanted.isEmpty()) {
            return List.of();
        }
        var commands = new ArrayList<Command>();
        for (var each : wanted) {
            var claim = claim(idle).add(each.id().toString());
            commands.add(claim.add("RETRYCOUNT").add(Math.max(1, each.deliveries())));
        }
        var replies = redis.execute(commands);
        var claimed = new ArrayList<StreamMessage>();
        for (int i = 0; i < wanted.size(); i++) {
            var pending = wanted.get(i);
            long crashes = isAbandoned || pending.deliveries() > 1 ? pending.deliveries() : 0;
            // Redis 6.2 replies with nil for an entry that was deleted.
            for (var entry : replies.get(i).list()) {
                claimed.add(
                        entry.isNil()
                                ? new StreamMessage(pending.id(), List.of(), 0)
                                : StreamMessage.of(entry, crashes));
            }
        }
        return Collections.unmodifiableList(claimed);
    }

    /** Counts a crash for an entry in advance; acknowledging or handing it over undoes that. */
    public void charge(StreamMessage entry) {
        var claim = claim(Duration.ZERO).add(entry.id().toString());
        redis.execute(claim.add("RETRYCOUNT").add(entry.crashes() + 1).add("JUSTID"));
    }

    /** The command that resets the idle time of entries, so that no member takes them over. */
    Command keep(Collection<EntryId> ids) {
        return claim(Duration.ZERO, ids).add("JUSTID");
    }

    /** Lets other members take the entries of this one at once; false when it has none. */
    public boolean handOver() {
        var ids = upTo("+", true).stream().map(Pending::id).toList();
        if (!ids.isEmpty()) {
            var claim = claim(Duration.ZERO, ids).add("IDLE").add(ABANDONED_IDLE.toMillis());
            redis.execute(claim.add("RETRYCOUNT").add("0").add("JUSTID"));
        }
        return !ids.isEmpty();
    }

    private Command claim(Duration idle, Collection<EntryId> ids) {
        return claim(idle).addAll(ids.stream().map(EntryId::toString).toList());
    }

    private Command claim(Duration idle) {
        return Command.of("XCLAIM", stream, member.group(), member.name()).add(idle.toMillis());
    }

    /** The ids of the pending entries of all members, up to this one. */
    public List<EntryId> upTo(EntryId last) {
        return upTo(last.toString(), false).stream().map(Pending::id).toList();
    }

    private List<Pending> upTo(String last, boolean isOwn) {
        var all = new ArrayList<Pending>();
        List<Pending> page;
        do {
            var from = all.isEmpty() ? "-" : "(" + all.getLast().id();
            var query = Command.of("XPENDING", stream, member.group(), from, last).add(PAGE);
            page = list(isOwn ? query.add(member.name()) : query);
            all.addAll(page);
        } while (page.size() == PAGE);
        return all;
    }

    private List<Pending> list(Command query) {
        return redis.execute(query).list().stream()
                .map(Reply::list)
                .map(each ->
                        new Pending(EntryId.of(each.getFirst().text()), each.getLast().number()))
                .toList();
    }

    /** The headers of entries, in the same order, without transferring their bodies. */
    public List<Optional<byte[]>> headers(List<EntryId> ids) {
        var arguments = ids.stream().map(id -> id.toString().getBytes(UTF_8)).toList();
        return Scripts.HEADERS.run(redis, List.of(stream), arguments).list().stream()
                .map(each -> each.isNil() ? Optional.<byte[]>empty() : Optional.of(each.bytes()))
                .toList();
    }
}
