package io.doudou.gosd;

import io.doudou.redis.RedisServer;

import org.junit.jupiter.api.Tag;

/** The same cases on a Redis Cluster. */
@Tag("system")
class ClusterDriverContractTest extends RedisDriverContractTest implements RedisServer.OnCluster {}
