package io.doudou.management.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.http.Handler;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.management.console.PeerHttp.Received;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Real nodes with management pages on the loopback address, and requests to them. */
final class Nodes implements AutoCloseable {

    static final String[] PASSWORD = {"GDD_MANAGE_USER=ada", "GDD_MANAGE_PASS=correct horse"};
    static final String BASIC =
            "Basic " + Base64.getEncoder().encodeToString("ada:correct horse".getBytes(UTF_8));
    static final String LOGIN = "Authorization: " + BASIC;

    private final List<Application> started = new ArrayList<>();
    private int seedPort;

    /** Settings with which no node is late, however busy the machine is. */
    static Settings settings(List<String> pairs) {
        var environment =
                new HashMap<>(Map.of("GDD_MANAGE_ENABLE", "true", "GDD_MANAGE_PEER_TIMEOUT", "1m"));
        pairs.forEach(pair -> environment.put(pair.split("=", 2)[0], pair.split("=", 2)[1]));
        return Settings.load(new String[0], environment, Path.of("target"));
    }

    /** A node that is not started yet, with the registry in memory unless a setting says more. */
    Application alone(String... settings) {
        var application = Application.onFreePort(settings(List.of(settings)));
        started.add(application);
        return application;
    }

    /** A member of the gossip cluster, with the password; the first one must be started first. */
    Application member(String... more) {
        var settings = new ArrayList<>(List.of(PASSWORD));
        settings.addAll(List.of("GDD_REGISTRY=gossip", "GDD_MEM_BIND=127.0.0.1"));
        if (seedPort == 0) {
            seedPort = FreePort.find();
            settings.add("GDD_MEM_PORT=" + seedPort);
        } else {
            settings.add("GDD_MEM_SEED=127.0.0.1:" + seedPort);
        }
        settings.addAll(List.of(more));
        return alone(settings.toArray(String[]::new));
    }

    /** A service with one method, {@code GET /NAME}. */
    static Routes service(String name, Handler handler) {
        return Routes.of(name, Nodes.class)
                .route(Route.of("Get", "GET", "/" + name, handler).producingNothing());
    }

    static Routes service(String name) {
        return service(name, _ -> Response.noContent());
    }

    static String id(Application node) {
        return URI.create(node.address()).getAuthority();
    }

    /**
     * Sends a request with exactly these headers, which no library would.
     *
     * @param line the verb and the target
     */
    static Received send(Application node, String line, String... headers) throws IOException {
        return send(node, line, new byte[0], List.of(headers));
    }

    static Received send(Application node, String line, byte[] body, List<String> headers)
            throws IOException {
        var all = new ArrayList<>(headers);
        if (all.stream().noneMatch(header -> header.startsWith("Host:"))) {
            all.add("Host: " + id(node));
        }
        all.addAll(List.of("Connection: close", "Content-Length: " + body.length));
        try (var socket = new Socket("127.0.0.1", URI.create(node.address()).getPort())) {
            var head = line + " HTTP/1.1\r\n" + String.join("\r\n", all) + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(UTF_8));
            socket.getOutputStream().write(body);
            var response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            var content = response.substring(response.indexOf("\r\n\r\n") + 4);
            return new Received(
                    Integer.parseInt(response.substring(9, 12)), content.getBytes(UTF_8));
        }
    }

    /** The values of one member of all elements of an array. */
    static List<String> column(Json json, String array, String member) {
        return json.at(array).elements().stream().map(each -> each.at(member).text()).toList();
    }

    /** The first element of an array whose member has this value; else null as JSON. */
    static Json row(Json json, String array, String member, String value) {
        return json.at(array).elements().stream()
                .filter(each -> each.at(member).text().equals(value))
                .findFirst()
                .orElse(Json.Literal.NULL);
    }

    @Override
    public void close() {
        started.reversed().forEach(Application::close);
    }
}
