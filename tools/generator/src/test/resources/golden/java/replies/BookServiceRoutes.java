package replies;

import io.doudou.codec.Scalar;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link BookService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class BookServiceRoutes {

    private final BookService service;

    private BookServiceRoutes(BookService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(BookService service) {
        var routes = new BookServiceRoutes(service);
        return Routes.of("booksvc", BookService.class)
                .documented(BookService.class::getResourceAsStream)
                .shaped(BookServiceShapes::shapes)
                .route(
                        Route.of("Book", "POST", "/book", routes::postBook)
                                .consuming(MediaType.FORM)
                                .procedure("BookService.PostBook", Passing.NAMED))
                .route(
                        Route.of("Shelf", "POST", "/shelf", routes::postShelf)
                                .consuming(MediaType.FORM)
                                .procedure("BookService.PostShelf", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of("Book", "GET", "/books/{id}", routes::book)
                                .procedure("BookService.Book", Passing.NAMED))
                .route(
                        Route.of("Login", "POST", "/login", routes::postLogin)
                                .consuming(MediaType.FORM)
                                .procedure("BookService.PostLogin", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of("Import", "POST", "/import", routes::postImport)
                                .consuming(MediaType.JSON)
                                .procedure("BookService.PostImport", Passing.BODY))
                .route(
                        Route.of("Owner", "GET", "/owner", routes::getOwner)
                                .procedure("BookService.GetOwner", Passing.NAMED))
                .route(
                        Route.of("Cleaning", "POST", "/cleaning", routes::postCleaning)
                                .procedure("BookService.PostCleaning", Passing.NAMED)
                                .producingNothing())
                .route(
                        Route.of("Favourite", "GET", "/favourite", routes::getFavourite)
                                .procedure("BookService.GetFavourite", Passing.NAMED));
    }

    private Response postBook(Request request) {
        var input = Input.of(request);
        var title = input.form("title").required(Scalar.STRING);
        input.throwIfInvalid();
        return Response.created(request, BookServiceJson.BOOK, service.postBook(title));
    }

    private Response postShelf(Request request) {
        var input = Input.of(request);
        var name = input.form("name").required(Scalar.STRING);
        input.throwIfInvalid();
        return Response.created(request, service.postShelf(name));
    }

    private Response book(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        input.throwIfInvalid();
        return Response.reply(request, BookServiceJson.BOOK, service.book(id));
    }

    private Response postLogin(Request request) {
        var input = Input.of(request);
        var user = input.form("user").required(Scalar.STRING);
        input.throwIfInvalid();
        return Response.reply(request, service.postLogin(user));
    }

    private Response postImport(Request request) {
        var input = Input.of(request);
        var books = input.body("books", BookServiceJson.LIST_OF_BOOK);
        input.throwIfInvalid();
        return Response.json(request, BookServiceJson.TICKET, service.postImport(books))
                .withStatus(202);
    }

    private Response getOwner(Request request) {
        var input = Input.of(request);
        var login = input.header("Authorization").required(Scalar.STRING);
        input.throwIfInvalid();
        return Response.json(request, BookServiceJson.STRING, service.getOwner(login));
    }

    private Response postCleaning(Request request) {
        service.postCleaning();
        return Response.of(202);
    }

    private Response getFavourite(Request request) {
        var input = Input.of(request);
        var user = input.query("user").required(Scalar.STRING);
        input.throwIfInvalid();
        return Response.jsonIfPresent(
                request, BookServiceJson.OPTIONAL_OF_BOOK, service.getFavourite(user));
    }
}
