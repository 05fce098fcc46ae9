package io.doudou.benchmarks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.XAddParams;
import redis.clients.jedis.params.XReadGroupParams;

import java.util.Map;

/** Plain Jedis, as a baseline, with a stream and a consumer group. */
final class BareRedis implements BrokerSpeed.Client {

    private static final String NAME = "bare";
    private static final XAddParams KEPT = XAddParams.xAddParams().maxLen(10_000);
    private static final XReadGroupParams BATCH =
            XReadGroupParams.xReadGroupParams().count(32).block(100);

    private final UnifiedJedis redis;
    private final Thread reading;
    private volatile boolean isClosed;

    static BareRedis single(String address, Runnable arrived) {
        return new BareRedis(RedisClient.create("redis://" + address), arrived);
    }

    static BareRedis cluster(String address, Runnable arrived) {
        return new BareRedis(RedisClusterClient.create(HostAndPort.from(address)), arrived);
    }

    private BareRedis(UnifiedJedis redis, Runnable arrived) {
        this.redis = redis;
        redis.xgroupCreate(NAME, NAME, StreamEntryID.XGROUP_LAST_ENTRY, true);
        reading = Thread.ofPlatform().start(() -> read(arrived));
    }

    private void read(Runnable arrived) {
        var next = Map.of(NAME, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY);
        while (!isClosed) {
            var streams = redis.xreadGroup(NAME, NAME, BATCH, next);
            if (streams != null) {
                var entries = streams.getFirst().getValue();
                entries.forEach(_ -> arrived.run());
                var ids = entries.stream().map(entry -> entry.getID());
                redis.xack(NAME, NAME, ids.toArray(StreamEntryID[]::new));
            }
        }
    }

    @Override
    public void publish(byte[] body) {
        redis.xadd(NAME, KEPT, Map.of("body", new String(body, ISO_8859_1)));
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        reading.join();
        redis.close();
    }
}
