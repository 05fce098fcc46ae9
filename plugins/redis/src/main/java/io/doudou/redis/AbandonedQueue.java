package io.doudou.redis;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.redis.stream.Member;
import io.doudou.redis.stream.TopicStream;
import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Redis;

import java.time.Instant;
import java.util.Optional;

/** A consumer group without members, as operators see it. */
record AbandonedQueue(
        Redis redis, TopicStream stream, String topic, SubscriptionOptions options, Instant since)
        implements StoredQueue {

    @Override
    public Optional<String> queue() {
        return options.queue();
    }

    @Override
    public SubscriptionStatus status() {
        return new SubscriptionStatus(0, 0, Optional.of(since), Optional.of(problem()));
    }

    String problem() {
        return "messages of %s wait in the queue %s, which no process serves"
                .formatted(topic, queue().orElseThrow());
    }

    /** Where the server cannot count them, the length of the stream is their upper bound. */
    @Override
    public long backlog() {
        return stream.backlog(member())
                .orElseGet(() ->
                        exists() ? redis.execute(Command.of("XLEN", stream.stream())).number() : 0);
    }

    private boolean exists() {
        return stream.unservedQueues().contains(options);
    }

    @Override
    public DeadLetters deadLetters() {
        var store = new RedisDeadLetters(redis, stream.deadLettersKey(member(), options));
        return new DeadLetters(store, _ -> Optional.of("no process serves the queue"));
    }

    @Override
    public void forget() {
        if (!exists()) {
            throw new IllegalStateException("it has a member again, or is forgotten already");
        }
        var _ = deadLetters().delete(_ -> true);
        stream.deleteGroup(member().group());
    }

    private Member member() {
        return TopicStream.member(options, "");
    }
}
