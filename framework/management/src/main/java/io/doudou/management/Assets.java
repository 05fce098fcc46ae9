package io.doudou.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Fault;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Serves the console, the documentation page and the files that they load, all from this jar, so
 * that they work in closed networks. A request can name only scripts, styles and pictures of these
 * pages.
 */
final class Assets {

    private static final Map<String, String> TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "svg", "image/svg+xml",
                    "png", "image/png");

    private static final Pattern CONSOLE_FILE = Pattern.compile("[a-z-]{1,40}\\.(js|css|svg)");

    private static final Set<String> DOCUMENTATION_FILES =
            Set.of(
                    "swagger-ui.css",
                    "swagger-ui-bundle.js",
                    "favicon-32x32.png",
                    "page.css",
                    "doc.js",
                    "problem.js");

    /**
     * The content security policy of the console: nothing inline, and no other server. With trusted
     * types, the browser also refuses every attempt to turn a string into markup.
     */
    private static final String CONSOLE_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " connect-src 'self'; base-uri 'none'; form-action 'none';"
                    + " frame-ancestors 'none'; require-trusted-types-for 'script'";

    /**
     * That of the documentation page: scripts and files come from this server only. Inline styles
     * are allowed because Swagger UI uses them. Connections to other servers are allowed because
     * the page can show their documents ({@code docUrl}) and call their operations.
     */
    private static final String DOCUMENTATION_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
                    + " img-src 'self' data:; font-src 'self' data:; connect-src *;"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private Assets() {}

    /** Serves the console, with the name of a service in its title. */
    static Handler console(String service) {
        return _ -> page("console.html", service, CONSOLE_POLICY);
    }

    /** Serves the documentation page, with the name of a service in its title. */
    static Handler documentation(String service) {
        return _ -> page("doc.html", service, DOCUMENTATION_POLICY);
    }

    private static Response page(String name, String service, String policy) throws IOException {
        var title = "<title>" + escaped(service) + " · ";
        var html = new String(read(name).orElseThrow(), UTF_8).replace("<title>", title);
        return response(name, html.getBytes(UTF_8))
                .with("Content-Security-Policy", policy)
                .with("Referrer-Policy", "no-referrer");
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    /** Serves a file that the console loads. */
    static Response consoleFile(Request request) throws IOException {
        var name = request.pathVariables().getOrDefault("file", "");
        if (!CONSOLE_FILE.matcher(name).matches()) {
            throw unknown();
        }
        return file("ui/" + name, request);
    }

    /** Serves a file that the documentation page loads. */
    static Response documentationFile(Request request) throws IOException {
        var name = request.pathVariables().getOrDefault("file", "");
        if (!DOCUMENTATION_FILES.contains(name)) {
            throw unknown();
        }
        return file(name, request);
    }

    /** Browsers ask each time whether their copy is current, so no page mixes two releases. */
    private static Response file(String name, Request request) throws IOException {
        var content = read(name).orElseThrow(Assets::unknown);
        var checksum = new CRC32();
        checksum.update(content);
        var tag = "\"%x-%x\"".formatted(content.length, checksum.getValue());
        var isCurrent =
                request.headers().all("If-None-Match").stream()
                        .anyMatch(tags -> tags.contains(tag));
        return (isCurrent ? Response.of(304) : response(name, content)).with("ETag", tag);
    }

    private static Response response(String name, byte[] content) {
        var type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        return Response.of(200, Objects.requireNonNull(type), content)
                .with("X-Content-Type-Options", "nosniff")
                .with("Cache-Control", "no-cache");
    }

    private static Fault unknown() {
        return new Fault(404, "file.unknown", "File not found.");
    }

    private static Optional<byte[]> read(String name) throws IOException {
        try (var in = Assets.class.getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        }
    }
}
