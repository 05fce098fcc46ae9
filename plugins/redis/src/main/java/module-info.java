/** A registry and a broker on Redis or Valkey; the service list is shared with gosd programs. */
@SuppressWarnings("requires-automatic") // Jedis is an automatic module.
module io.doudou.redis {
    exports io.doudou.gosd;
    exports io.doudou.redis;
    exports io.doudou.redis.option;

    requires static java.sql;
    requires static redis.clients.jedis;
    requires transitive io.doudou.core;
    requires transitive org.jspecify;

    provides io.doudou.plugin.Plugin with
            io.doudou.redis.RedisRegistryPlugin,
            io.doudou.redis.RedisBrokerPlugin;
}
