package io.doudou.generator;

import io.doudou.app.Application;
import io.doudou.http.HttpOptions;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** Compiled services behind a server, with a plain HTTP client and their generated clients. */
final class ServedFixture implements AutoCloseable {

    final Compiled compiled;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Application server;
    private final String address;

    private ServedFixture(Compiled compiled, Application server, String root) {
        this.compiled = compiled;
        this.server = server;
        this.address = server.address() + root;
    }

    /** Serves the services; {@code services} alternates interface and implementation. */
    static ServedFixture of(Compiled compiled, String... services) throws Exception {
        return below("", compiled, services);
    }

    /** As {@link #of}, below a root path. */
    static ServedFixture below(String root, Compiled compiled, String... services)
            throws Exception {
        var local = Settings.none().with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0);
        var server = Application.with(local.with(HttpOptions.ROUTE_ROOT_PATH, root));
        for (int i = 0; i < services.length; i += 2) {
            var implementation = compiled.type(services[i + 1]).getConstructor().newInstance();
            server.serve(compiled.routes(services[i], implementation));
        }
        return new ServedFixture(compiled, server.start(), root);
    }

    /** Sends a plain HTTP request, without the generated client. */
    HttpResponse<String> send(String method, String target, String body, String... headers)
            throws IOException, InterruptedException {
        var content = body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body);
        var request = HttpRequest.newBuilder(URI.create(address + target)).method(method, content);
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), BodyHandlers.ofString());
    }

    /** The result of a method of the generated client, called over the network. */
    Object call(String service, String method, Object... arguments) throws Exception {
        return callOver("http", service, method, arguments);
    }

    /** As {@link #call}, in the protocol of this scheme. */
    Object callOver(String scheme, String service, String method, Object... arguments)
            throws Exception {
        var known = Map.of("FIXTURE", address.replaceFirst("http", scheme));
        try (var caller = Application.with(Settings.load(new String[0], known, Path.of("")))) {
            return call(caller.client("fixture"), service, method, arguments);
        }
    }

    /** As {@link #call}, but within the process of the service. */
    Object callInProcess(String name, String service, String method, Object... arguments)
            throws Exception {
        return call(server.client(name), service, method, arguments);
    }

    private Object call(
            ServiceClient serviceClient, String service, String method, Object... arguments)
            throws Exception {
        var client =
                compiled.type(service + "Client")
                        .getMethod("of", ServiceClient.class)
                        .invoke(null, serviceClient);
        var called =
                Arrays.stream(client.getClass().getMethods())
                        .filter(each -> each.getName().equals(method) && !each.isBridge())
                        .findFirst()
                        .orElseThrow();
        try {
            return called.invoke(client, arguments);
        } catch (InvocationTargetException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        }
    }

    @Override
    public void close() {
        server.close();
        http.close();
    }
}
