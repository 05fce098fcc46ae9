package io.doudou.gateway.site;

import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.dispatch.ForwardedMark;
import io.doudou.http.text.Percent;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Serves the files of a folder, and its {@code index.html} for the pages of a single-page
 * application. The server's filters add ranges, 304 and compression. Thread-safe.
 */
public final class StaticFiles implements Handler {

    private static final String INDEX = "index.html";

    private final StaticFolder folder;
    private final Predicate<String> isApi;
    private final ContentTags tags = new ContentTags();
    private final HashedNames hashed = new HashedNames();

    /**
     * @param isApi whether paths with this first segment belong to an API, and so are no pages
     */
    public StaticFiles(Path folder, Predicate<String> isApi) {
        this.folder = new StaticFolder(folder);
        this.isApi = isApi;
    }

    @Override
    public Response handle(Request request) throws IOException {
        var path = request.path();
        if (!path.startsWith("/")) {
            throw notFound();
        }
        var segments =
                List.of((path.endsWith("/") ? path + INDEX : path).substring(1).split("/", -1));
        var file = folder.find(segments);
        if (file.isPresent()) {
            return respond(file.get(), segments.getLast());
        }
        if (folder.find(Stream.concat(segments.stream(), Stream.of(INDEX)).toList()).isPresent()) {
            return redirectToFolder(request);
        }
        if (!isNavigation(request) || !isPage(path, segments)) {
            throw notFound();
        }
        return respond(folder.find(List.of(INDEX)).orElseThrow(StaticFiles::notFound), INDEX)
                .with("Vary", "Accept, Sec-Fetch-Mode");
    }

    /** Relative links in an index need the slash at the end. */
    private static Response redirectToFolder(Request request) {
        var path = Percent.encodePath(request.path());
        var query = request.query().isEmpty() ? "" : "?" + request.query();
        return Response.of(302).with("Location", request.link(path + "/") + query);
    }

    /** Browsers send {@code Sec-Fetch-Mode} only over TLS and to localhost. */
    private static boolean isNavigation(Request request) {
        return request.headers().first("Sec-Fetch-Mode").orElse("navigate").equals("navigate")
                && request.headers().first("Accept").orElse("").contains("text/html");
    }

    private boolean isPage(String path, List<String> segments) {
        return segments.stream().noneMatch(segment -> segment.startsWith("."))
                && !isApi.test(segments.getFirst())
                && (path.endsWith("/") || MediaTypes.of(segments.getLast()).isEmpty());
    }

    /**
     * @param name as requested; the target of a link may have another
     */
    private Response respond(Path file, String name) throws IOException {
        try {
            return withContent(file)
                    .with("Content-Type", MediaTypes.of(name).orElse("application/octet-stream"))
                    .with("X-Content-Type-Options", "nosniff")
                    .with("Accept-Ranges", "bytes")
                    .with(
                            "Cache-Control",
                            hashed.has(file, name) ? "max-age=31536000, immutable" : "no-cache");
        } catch (NoSuchFileException removedMeanwhile) {
            throw notFound();
        }
    }

    private Response withContent(Path file) throws IOException {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        var content = Files.newByteChannel(file);
        try {
            var size = OptionalLong.of(content.size());
            return Response.of(200)
                    .with("ETag", tags.of(file, attributes, content))
                    .with(new Body.Stream(size, Channels.newInputStream(content)));
        } catch (IOException | RuntimeException failure) {
            content.close();
            throw failure;
        }
    }

    /** The same as for any unknown path, so that it says nothing about hidden files. */
    private static Fault notFound() {
        return ForwardedMark.unknownRoute();
    }
}
