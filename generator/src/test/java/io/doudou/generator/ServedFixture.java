package io.doudou.generator;

import io.doudou.app.Application;
import io.doudou.http.HttpOptions;
import io.doudou.http.Routes;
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
import java.util.List;
import java.util.Map;

/** Services of a folder of {@code good}, compiled and served, with a caller in another program. */
final class ServedFixture implements AutoCloseable {

    final ClassLoader loader;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Application server;

    private ServedFixture(ClassLoader loader, Application server) {
        this.loader = loader;
        this.server = server;
    }

    /** Compiles and serves the folder; {@code services} alternates interface and implementation. */
    static ServedFixture of(String folder, Path output, List<String> options, String... services)
            throws Exception {
        var loader = compiled(folder, output, options);
        var local = Settings.none().with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0);
        var server = Application.with(local);
        for (int i = 0; i < services.length; i += 2) {
            var implementation = loader.loadClass(services[i + 1]).getConstructor().newInstance();
            server.serve(routes(loader, services[i], implementation));
        }
        return new ServedFixture(loader, server.start());
    }

    /** The classes of a folder, which compiles without a warning. */
    static ClassLoader compiled(String folder, Path output, List<String> options) {
        var source = Path.of("src/test/resources/good", folder);
        var compilation = Compilation.of(Compilation.Compiler.JAVAC, source, output, options);
        if (!compilation.problems().isEmpty()) {
            throw new IllegalStateException(String.join("\n", compilation.problems()));
        }
        return compilation.load();
    }

    static Routes routes(ClassLoader loader, String service, Object implementation)
            throws ReflectiveOperationException {
        return (Routes)
                loader.loadClass(service + "Routes")
                        .getMethod("of", loader.loadClass(service))
                        .invoke(null, implementation);
    }

    /** Sends a plain HTTP request, without the generated client. */
    HttpResponse<String> ask(String method, String target, String body, String... headers)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(server.address() + target))
                        .method(
                                method,
                                body.isEmpty()
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), BodyHandlers.ofString());
    }

    /** The result of a method of the generated client, called over the network. */
    Object call(String service, String method, Object... arguments) throws Exception {
        var address = Map.of("FIXTURE", server.address());
        try (var caller = Application.with(Settings.load(new String[0], address, Path.of("")))) {
            return call(caller.client("fixture"), service, method, arguments);
        }
    }

    /** As {@link #call}, but within the process of the service. */
    Object callInside(String name, String service, String method, Object... arguments)
            throws Exception {
        return call(server.client(name), service, method, arguments);
    }

    private Object call(ServiceClient by, String service, String method, Object... arguments)
            throws Exception {
        var client =
                loader.loadClass(service + "Client")
                        .getMethod("of", ServiceClient.class)
                        .invoke(null, by);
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
