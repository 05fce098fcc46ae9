package io.doudou.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.app.Backbone;
import io.doudou.app.Local;
import io.doudou.call.CallScope;
import io.doudou.fault.Unreachable;
import io.doudou.http.NodeKeys;
import io.doudou.http.Opened;
import io.doudou.http.Request;
import io.doudou.http.ServiceClient;
import io.doudou.http.client.RawNode;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.selector.Selection;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;

/** A Java client calls Java nodes over gRPC where it is told to. */
@Timeout(60)
@SuppressWarnings("deprecation") // Backbone
class GrpcClientTest {

    @AutoClose private final Opened opened = new Opened();

    private Application serving(Map<String, String> settings) {
        return opened.add(Local.application(settings)).serve(GrpcGreeter.routes()).start();
    }

    private ServiceClient clientOf(String address, Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.put("GREETER", address);
        return opened.add(Local.application(settings)).client("greeter");
    }

    private static String overGrpc(String address) {
        return address.replaceFirst("http", "grpc");
    }

    private ServiceClient client() {
        return clientOf(overGrpc(serving(Map.of()).address()), Map.of());
    }

    @Test
    void messagesAndMetadataArrive() {
        var client = client();
        assertThat(GrpcGreeter.hello(client, "Jürgen")).isEqualTo("Jürgen");
        assertThat(GrpcGreeter.hello(client, "")).isEmpty();
        var scope = CallScope.NONE.with("x-user", "Ann, née Ö");
        assertThat(scope.call(() -> GrpcGreeter.hello(client, "me"))).isEqualTo("Ann, née Ö");
    }

    @Test
    void aFaultArrivesAsItWasThrown() {
        var client = client();
        assertThatThrownBy(() -> GrpcGreeter.hello(client, "nobody"))
                .isEqualTo(GrpcGreeter.REFUSAL);
    }

    @Test
    void aNodeWithGrpcMetadataIsCalledOverGrpc() {
        var backbone = opened.add(Backbone.inMemory());
        var metadata = Map.of("protocol", "grpc", "transport", "grpc", "server", "grpc");
        var node = new Node("greeter-1", serving(Map.of()).address(), metadata);
        backbone.registry()
                .register(new Service("greeter", "latest", Map.of(), List.of(), List.of(node)));
        var caller = opened.add(Local.application(backbone));
        assertThat(GrpcGreeter.hello(caller.client("greeter"), "John")).isEqualTo("John");
    }

    @Test
    void theGrpcTransportIgnoresTheRootPath() {
        var settings = Map.of("GDD_TRANSPORT", "grpc", "GDD_ROUTE_ROOT_PATH", "/api");
        var protocols = new LinkedBlockingQueue<Request.Protocol>();
        var application =
                opened.add(Local.application(settings))
                        .filter((request, next) -> {
                            protocols.add(request.protocol());
                            return next.handle(request);
                        })
                        .serve(GrpcGreeter.routes())
                        .start();
        var client = application.client("greeter", Selection.ANY);
        assertThat(GrpcGreeter.hello(client, "John")).isEqualTo("John");
        assertThat(protocols).containsExactly(Request.Protocol.GRPC);
    }

    @Test
    void aTlsNodeIsCalledOverNegotiatedHttp2() throws Exception {
        var keys = NodeKeys.local();
        var certificate = keys.certificate().toString();

        var address = overGrpc(serving(keys.serverEnvironment()).address());
        assertThat(address).startsWith("grpcs://");
        var client = clientOf(address, Map.of("GDD_CLIENT_TRUST", certificate));
        assertThat(GrpcGreeter.hello(client, "John")).isEqualTo("John");
    }

    @Test
    void aTlsNodeWithoutHttp2IsUnreachable() throws Exception {
        var keys = NodeKeys.local();
        var sockets = keys.context().getServerSocketFactory();
        var server = sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        var node = opened.add(new RawNode(server, line -> line.request()));
        var trust = Map.of("GDD_CLIENT_TRUST", keys.certificate().toString());
        var client = clientOf(overGrpc(node.address()), trust);
        assertThatThrownBy(() -> GrpcGreeter.hello(client, "John"))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining("it does not speak HTTP/2");
    }
}
