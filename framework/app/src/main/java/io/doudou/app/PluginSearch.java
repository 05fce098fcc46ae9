package io.doudou.app;

import io.doudou.plugin.Plugin;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Finds the plugins on the class path. Fat-jar tools often keep only one of several {@code
 * META-INF/services} files with the same name, so Doudou's own plugins are also looked up by class
 * name.
 *
 * @param found the plugins
 * @param isIncomplete whether a plugin was missing from the service files; third-party plugins may
 *     then be missing, too
 */
record PluginSearch(List<Plugin> found, boolean isIncomplete) {

    /** The classes that the service files of Doudou's own modules name. */
    static final List<String> BUILT_IN =
            List.of(
                    "io.doudou.bson.BsonPlugin",
                    "io.doudou.bson.BsonRpcPlugin",
                    "io.doudou.consul.ConsulPlugin",
                    "io.doudou.data.DatabasePlugin",
                    "io.doudou.dns.DnsPlugin",
                    "io.doudou.etcd.EtcdPlugin",
                    "io.doudou.eureka.EurekaPlugin",
                    "io.doudou.gomicro.MicroPlugin",
                    "io.doudou.gossip.discovery.GossipPlugin",
                    "io.doudou.grpc.GrpcPlugin",
                    "io.doudou.kafka.KafkaBrokerPlugin",
                    "io.doudou.kubernetes.KubernetesPlugin",
                    "io.doudou.mcp.McpPlugin",
                    "io.doudou.mdns.MdnsPlugin",
                    "io.doudou.mqtt.MqttBrokerPlugin",
                    "io.doudou.nats.NatsBrokerPlugin",
                    "io.doudou.nats.NatsRegistryPlugin",
                    "io.doudou.nats.NatsTransportPlugin",
                    "io.doudou.nsq.NsqBrokerPlugin",
                    "io.doudou.pubsub.PubsubBrokerPlugin",
                    "io.doudou.rabbitmq.RabbitmqBrokerPlugin",
                    "io.doudou.rabbitmq.RabbitmqTransportPlugin",
                    "io.doudou.redis.RedisBrokerPlugin",
                    "io.doudou.redis.RedisRegistryPlugin",
                    "io.doudou.release.start.ReleasePlugin",
                    "io.doudou.websocket.WebSocketPlugin",
                    "io.doudou.zookeeper.ZooKeeperPlugin");

    /** The end of a message about a missing plugin. */
    static final String HINT =
            "; this jar was packed without all of META-INF/services/io.doudou.plugin.Plugin: with"
                    + " maven-shade-plugin, add the ServicesResourceTransformer";

    PluginSearch {
        found = List.copyOf(found);
    }

    /**
     * Looks for plugins.
     *
     * @param builtIn plugin class names to try if the service files omit them
     */
    static PluginSearch in(ClassLoader loader, List<String> builtIn) {
        var found = new ArrayList<Plugin>();
        ServiceLoader.load(Plugin.class, loader).forEach(found::add);
        var listedCount = found.size();
        // No fallback on the module path: each module declares its plugins in its own module-info.
        if (!Plugin.class.getModule().isNamed()) {
            for (var name : builtIn) {
                if (found.stream().noneMatch(one -> one.getClass().getName().equals(name))) {
                    add(name, loader, found);
                }
            }
        }
        return new PluginSearch(found, found.size() > listedCount);
    }

    private static void add(String name, ClassLoader loader, List<Plugin> found) {
        try {
            var type = Class.forName(name, true, loader).asSubclass(Plugin.class);
            found.add(type.getConstructor().newInstance());
        } catch (ClassNotFoundException notThere) {
            // The module is no dependency of this program.
        } catch (ReflectiveOperationException broken) {
            throw new IllegalStateException("cannot load the plugin " + name, broken);
        }
    }
}
