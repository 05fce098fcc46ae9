package library;

import io.doudou.http.Access;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Serves the web page, a single file that calls the services from the browser. */
final class WebPage {

    private final byte[] html;

    private WebPage(byte[] html) {
        this.html = html;
    }

    static Routes routes() {
        try (var in = WebPage.class.getResourceAsStream("index.html")) {
            var page = new WebPage(Objects.requireNonNull(in).readAllBytes());
            return Routes.of("librarypage", WebPage.class)
                    .route(
                            Route.of("Page", "GET", "/", page::show)
                                    .producing(MediaType.ANY)
                                    .allowing(Access.ANYONE));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private Response show(Request request) {
        return Response.of(200, "text/html; charset=utf-8", html);
    }
}
