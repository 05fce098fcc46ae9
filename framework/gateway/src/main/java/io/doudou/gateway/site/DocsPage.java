package io.doudou.gateway.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.Json;
import io.doudou.http.Access;
import io.doudou.http.Body;
import io.doudou.http.Handler;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.management.openapi.ViewerFiles;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The routes of the gateway's documentation: one page, its files, and the OpenAPI documents.
 *
 * @param path of the page; the others are below it
 */
public record DocsPage(String path, Function<PublicDocument, Json> documents) {

    private static final String SCRIPT = "text/javascript; charset=utf-8";
    private static final String STYLE = "text/css; charset=utf-8";

    /** Swagger UI needs inline styles. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
                    + " img-src 'self' data:; font-src 'self' data:; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    public List<Route> routes() {
        return List.of(
                route("GetDoc", "", _ -> page()),
                route(
                        "GetOpenAPI",
                        "/openapi.json",
                        request -> document(PublicDocument.VERSION_30, request)),
                route(
                        "GetOpenAPI31",
                        "/openapi-3.1.json",
                        request -> document(PublicDocument.VERSION_31, request)),
                route("GetDocScript", "/docs.js", _ -> content(SCRIPT, resource("docs.js"))),
                viewer("GetViewerScript", ViewerFiles.SCRIPT, SCRIPT),
                viewer("GetViewerStyle", ViewerFiles.STYLE, STYLE));
    }

    private Route viewer(String name, ViewerFiles file, String type) {
        return route(name, "/" + file.fileName(), _ -> content(type, file.read()));
    }

    private Route route(String name, String below, Handler handler) {
        return Route.of(name, "GET", path + below, handler)
                .producing(MediaType.ANY)
                .allowing(Access.ANYONE);
    }

    /** Its links are relative, so they work behind a proxy that removes a prefix. */
    private Response page() throws IOException {
        var folder = path.substring(path.lastIndexOf('/') + 1);
        var html = new String(resource("docs.html"), UTF_8).replace("FOLDER", folder);
        return content("text/html; charset=utf-8", html.getBytes(UTF_8))
                .with("Content-Security-Policy", POLICY)
                .with("Referrer-Policy", "no-referrer");
    }

    private Response document(PublicDocument version, Request request) throws IOException {
        var server = Json.object().put("url", request.prefix().isEmpty() ? "/" : request.prefix());
        var text = documents.apply(version).copy().put("servers", List.of(server)).compact();
        return content("application/json; charset=utf-8", text.getBytes(UTF_8));
    }

    /** As a stream with a tag, for which the server sends 304. */
    private static Response content(String type, byte[] bytes) throws IOException {
        var body = new Body.Stream(OptionalLong.of(bytes.length), new ByteArrayInputStream(bytes));
        return Response.of(200)
                .with(body)
                .with("Content-Type", type)
                .with("X-Content-Type-Options", "nosniff")
                .with("ETag", ContentTags.of(new ByteArrayInputStream(bytes)))
                .with("Cache-Control", "no-cache");
    }

    private static byte[] resource(String name) throws IOException {
        try (var in = Objects.requireNonNull(DocsPage.class.getResourceAsStream(name), name)) {
            return in.readAllBytes();
        }
    }
}
