/** The core interfaces and their in-memory implementations, codecs, options and faults. */
@SuppressWarnings("module") // The modules it exports to are compiled after it.
module io.doudou.core {
    exports io.doudou.api;
    exports io.doudou.broker;
    exports io.doudou.broker.micro to
            io.doudou.nats,
            io.doudou.nsq;
    exports io.doudou.call;
    exports io.doudou.call.limit to
            io.doudou.http.server,
            io.doudou.management,
            io.doudou.security;
    exports io.doudou.call.login to
            io.doudou.gateway,
            io.doudou.http.server,
            io.doudou.management,
            io.doudou.mcp,
            io.doudou.security;
    exports io.doudou.call.once to
            io.doudou.app,
            io.doudou.data,
            io.doudou.http.client,
            io.doudou.http.server,
            io.doudou.process;
    exports io.doudou.work to
            io.doudou.app,
            io.doudou.data,
            io.doudou.http.api,
            io.doudou.http.client,
            io.doudou.http.server,
            io.doudou.jobs,
            io.doudou.security;
    exports io.doudou.codec;
    exports io.doudou.codec.binary;
    exports io.doudou.codec.layout to
            io.doudou.gateway,
            io.doudou.gomicro,
            io.doudou.grpc,
            io.doudou.protobuf;
    exports io.doudou.codec.tree to
            io.doudou.app,
            io.doudou.gateway,
            io.doudou.generator,
            io.doudou.http.api,
            io.doudou.http.server,
            io.doudou.management,
            io.doudou.mcp,
            io.doudou.openapi,
            io.doudou.testkit;
    exports io.doudou.contract to
            io.doudou.app,
            io.doudou.generator,
            io.doudou.http.api,
            io.doudou.management,
            io.doudou.wiring;
    exports io.doudou.debug to
            io.doudou.app;
    exports io.doudou.fault;
    exports io.doudou.figure;
    exports io.doudou.health;
    exports io.doudou.health.warm to
            io.doudou.app,
            io.doudou.data,
            io.doudou.process,
            io.doudou.security;
    exports io.doudou.job;
    exports io.doudou.job.lease to
            io.doudou.app,
            io.doudou.data,
            io.doudou.jobs;
    exports io.doudou.memory to
            io.doudou.bson,
            io.doudou.grpc,
            io.doudou.http.api,
            io.doudou.http.client,
            io.doudou.http.server,
            io.doudou.http.syntax,
            io.doudou.mcp;
    exports io.doudou.option;
    exports io.doudou.hosted to
            io.doudou.app,
            io.doudou.logging,
            io.doudou.management,
            io.doudou.telemetry;
    exports io.doudou.option.folder to
            io.doudou.app,
            io.doudou.data,
            io.doudou.wiring;
    exports io.doudou.outgoing to
            io.doudou.app,
            io.doudou.http.api,
            io.doudou.http.client,
            io.doudou.security;
    exports io.doudou.plugin;
    exports io.doudou.plugin.pem to
            io.doudou.app,
            io.doudou.http.server,
            io.doudou.zookeeper;
    exports io.doudou.protocol;
    exports io.doudou.registry;
    exports io.doudou.registry.canary to
            io.doudou.app,
            io.doudou.gateway,
            io.doudou.http.client,
            io.doudou.http.server,
            io.doudou.jobs,
            io.doudou.management;
    exports io.doudou.release to
            io.doudou.testkit,
            io.doudou.app,
            io.doudou.data,
            io.doudou.gateway,
            io.doudou.generator,
            io.doudou.gossip,
            io.doudou.http.api,
            io.doudou.http.client,
            io.doudou.http.server,
            io.doudou.kubernetes,
            io.doudou.management,
            io.doudou.nats,
            io.doudou.redis,
            io.doudou.security,
            io.doudou.wiring;
    exports io.doudou.selector;
    exports io.doudou.service;
    exports io.doudou.stream;
    exports io.doudou.stream.progress to
            io.doudou.data,
            io.doudou.gomicro,
            io.doudou.http.server;
    exports io.doudou.system to
            io.doudou.app,
            io.doudou.data,
            io.doudou.gateway,
            io.doudou.http.server,
            io.doudou.management,
            io.doudou.security,
            io.doudou.wiring;
    exports io.doudou.task;
    exports io.doudou.time;
    exports io.doudou.time.pace to
            io.doudou.consul,
            io.doudou.data,
            io.doudou.gateway,
            io.doudou.gomicro,
            io.doudou.gossip,
            io.doudou.http.broker,
            io.doudou.http.client,
            io.doudou.http.server,
            io.doudou.kafka,
            io.doudou.rabbitmq,
            io.doudou.redis,
            io.doudou.security;
    exports io.doudou.transport;
    exports io.doudou.transport.relay to
            io.doudou.nats,
            io.doudou.rabbitmq;
    exports io.doudou.warning to
            io.doudou.data,
            io.doudou.etcd,
            io.doudou.gateway,
            io.doudou.http.api,
            io.doudou.http.client,
            io.doudou.http.server,
            io.doudou.kubernetes,
            io.doudou.management,
            io.doudou.nats,
            io.doudou.nsq,
            io.doudou.protobuf,
            io.doudou.pubsub,
            io.doudou.rabbitmq,
            io.doudou.redis,
            io.doudou.security;
    exports io.doudou.wellknown;

    requires com.fasterxml.jackson.core;
    requires static transitive java.net.http;
    requires transitive org.jspecify;
}
