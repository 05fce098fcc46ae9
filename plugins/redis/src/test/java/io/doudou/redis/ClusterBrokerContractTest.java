package io.doudou.redis;

import org.junit.jupiter.api.Tag;

/** The same cases on a Redis Cluster. */
@Tag("system")
class ClusterBrokerContractTest extends RedisBrokerContractTest implements RedisServer.OnCluster {}
