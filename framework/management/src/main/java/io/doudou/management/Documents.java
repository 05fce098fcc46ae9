package io.doudou.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.fault.Fault;
import io.doudou.http.HttpOptions;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.Surface;
import io.doudou.management.openapi.LoginDocument;
import io.doudou.management.openapi.OpenApiMerge;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Serves the OpenAPI documents that the generator wrote for each service: adds the root path, and
 * merges several into one. Thread-safe.
 */
final class Documents {

    private static final String JSON = "application/json; charset=utf-8";

    /**
     * The query by which the documentation page requests a document with relative server addresses.
     * These work behind every proxy, even one that removes a part of the path without a header
     * about it. In a saved document a relative address would be useless.
     */
    private static final String RELATIVE = "server=relative";

    private static final Pattern PORT = Pattern.compile(":\\d+$");

    private static final TreeParser PARSER = TreeParser.normalizing(TreeParser.DEPTH_DEFAULT);

    private final List<Routes> services;
    private final String rootPath;
    private final LoginDocument logins;

    /** The port of the services if the documents are on another one, else 0. */
    private final int servicesPort;

    Documents(Surface.Mounted application) {
        this.services = application.services();
        this.logins = new LoginDocument(application.logins());
        var settings = application.settings();
        this.rootPath = settings.get(HttpOptions.ROUTE_ROOT_PATH);
        this.servicesPort =
                ManagementOptions.hasOwnPort(settings) && !application.live()
                        ? settings.get(HttpOptions.PORT)
                        : 0;
    }

    /** OpenAPI 3.0.3 of all services, at the path of go-doudou. */
    Response version30(Request request) throws IOException {
        return respond(merged(".openapi.json", request));
    }

    /** OpenAPI 3.1 of all services. */
    Response version31(Request request) throws IOException {
        return respond(merged(".openapi31.json", request));
    }

    /** OpenAPI 3.0.3 of one service. */
    Response ofService(Request request) throws IOException {
        var name = request.pathVariables().getOrDefault("service", "");
        for (var routes : services) {
            if (name.equals(fileName(routes))) {
                return respond(withServer(document(routes, ".openapi.json"), request));
            }
        }
        throw new Fault(404, "service.unknown", "Unknown service.");
    }

    /** OpenAPI 3.0.3 of all interfaces with one service name, without the address of a server. */
    Json ofName(String service) throws IOException {
        var parts = new ArrayList<OpenApiMerge.Part>();
        for (var routes : documented()) {
            if (routes.service().equals(service)) {
                parts.add(new OpenApiMerge.Part(service, document(routes, ".openapi.json")));
            }
        }
        if (parts.isEmpty()) {
            throw new Fault(404, "document.missing", "There is no OpenAPI document for " + service);
        }
        return OpenApiMerge.of(parts);
    }

    /** The list of documents, for the menu of the page. */
    Response services(Request request) throws IOException {
        var list = new ArrayList<Json>();
        for (var routes : documented()) {
            list.add(Json.object().put("name", routes.service()).put("file", fileName(routes)));
        }
        return respond(new Json.Elements(list));
    }

    /**
     * The services with a document. Routes that were written by hand have none, and must not hide
     * the others. If none has one, all are returned, and the response names what is missing.
     */
    private List<Routes> documented() throws IOException {
        var documented = new ArrayList<Routes>();
        for (var routes : services) {
            try (var document = routes.document(".openapi.json").orElse(null)) {
                if (document != null) {
                    documented.add(routes);
                }
            }
        }
        return documented.isEmpty() ? services : documented;
    }

    private static String fileName(Routes routes) {
        return routes.service() + ".json";
    }

    private Json merged(String suffix, Request request) throws IOException {
        var documents = new ArrayList<OpenApiMerge.Part>();
        for (var routes : documented()) {
            documents.add(new OpenApiMerge.Part(routes.service(), document(routes, suffix)));
        }
        return withServer(OpenApiMerge.of(documents), request);
    }

    /**
     * The paths of a document are relative to the server's address, which ends in the root path.
     */
    private Json withServer(Json document, Request request) {
        var server = Json.object().put("url", server(request));
        return document.copy().put("servers", List.of(server));
    }

    private String server(Request request) {
        if (servicesPort > 0) {
            var host = request.headers().first("Host").orElse("localhost");
            return request.scheme()
                    + "://"
                    + PORT.matcher(host).replaceFirst("")
                    + ":"
                    + servicesPort
                    + rootPath;
        }
        if (request.query().equals(RELATIVE)) {
            var folders = request.path().chars().filter(c -> c == '/').count() - 1;
            return String.join("/", Collections.nCopies((int) folders, ".."));
        }
        var base = request.prefix() + rootPath;
        return base.isEmpty() ? "/" : base;
    }

    private Json document(Routes routes, String suffix) throws IOException {
        try (var in = routes.document(suffix).orElseThrow(() -> missing(routes))) {
            return logins.of(PARSER.parse(in.readAllBytes()), routes.list());
        }
    }

    private static Fault missing(Routes routes) {
        var contract = routes.contract().getName();
        return new Fault(404, "document.missing", "There is no OpenAPI document for " + contract);
    }

    private static Response respond(Json tree) {
        return Response.of(200, JSON, tree.compact().getBytes(UTF_8))
                .with("Cache-Control", "no-cache");
    }
}
