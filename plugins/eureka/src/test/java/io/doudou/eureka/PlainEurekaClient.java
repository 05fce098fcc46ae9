package io.doudou.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.netflix.appinfo.InstanceInfo;
import com.netflix.discovery.converters.EurekaJacksonCodec;
import com.netflix.discovery.shared.Application;

import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.testkit.OtherProgram;
import io.doudou.testkit.OtherProgram.Meaning;

import org.springframework.cloud.netflix.eureka.EurekaServiceInstance;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Writes and reads Eureka's instances as Spring Cloud does, and removes its own in the end. */
final class PlainEurekaClient implements OtherProgram, AutoCloseable {

    private final EurekaServers servers;
    private final List<String> registered = new ArrayList<>();

    PlainEurekaClient(Settings settings) {
        this.servers = new EurekaServers(settings);
    }

    @Override
    public Set<Meaning> writes() {
        return Set.of(Meaning.IDENTITY, Meaning.TLS, Meaning.WEIGHT, Meaning.HEALTH);
    }

    /** Each node is an application of its own, with the service as its VIP address. */
    @Override
    public void register(String service, Node node) {
        var url = URI.create(node.address());
        var isSecure = url.getScheme().equals("https");
        var application = "APP" + url.getPort();
        var json =
                """
                {"instance":{"instanceId":"%1$s","app":"%2$s","vipAddress":"%3$s","status":"%4$s",
                "ipAddr":"127.0.0.1","hostName":"127.0.0.1","metadata":{"weight":"%5$s"},
                "port":{"$":%6$s,"@enabled":"%7$s"},"securePort":{"$":%6$s,"@enabled":"%8$s"},
                "dataCenterInfo":{"@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo",
                "name":"MyOwn"}}}
                """
                        .formatted(
                                node.id(),
                                application,
                                service,
                                node.isServing() ? "UP" : "DOWN",
                                node.metadata().getOrDefault("weight", "1"),
                                url.getPort(),
                                !isSecure,
                                isSecure);
        servers.send("POST", "/apps/" + application, json.getBytes(UTF_8));
        registered.add("/apps/" + application + "/" + node.id());
    }

    @Override
    public Set<Meaning> reads() {
        return Set.of(Meaning.TLS, Meaning.WEIGHT, Meaning.HEALTH);
    }

    /** With the decoder of Eureka's own client. */
    @Override
    public List<Node> callable(String service) throws IOException {
        var json = servers.send("GET", Instance.path(service), new byte[0]);
        if (json.isEmpty()) {
            return List.of();
        }
        return new EurekaJacksonCodec()
                        .readValue(Application.class, new ByteArrayInputStream(json.get()))
                        .getInstances()
                        .stream()
                        .filter(each -> each.getStatus() == InstanceInfo.InstanceStatus.UP)
                        .map(EurekaServiceInstance::new)
                        .map(each ->
                                new Node(
                                        each.getInstanceId(),
                                        each.getUri().toString(),
                                        each.getMetadata()))
                        .toList();
    }

    @Override
    public void close() {
        registered.forEach(path -> servers.send("DELETE", path, new byte[0]));
        servers.close();
    }
}
