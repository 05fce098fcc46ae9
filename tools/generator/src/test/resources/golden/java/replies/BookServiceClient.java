package replies;

import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import io.doudou.service.Created;
import io.doudou.service.Reply;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link BookService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class BookServiceClient implements BookService {

    private static final Supplier<ServiceShapes> SHAPES = BookServiceShapes::shapes;

    private final ServiceClient client;

    private BookServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static BookServiceClient of(ServiceClients application) {
        return of(application.client("booksvc"));
    }

    /** The service that {@code client} reaches. */
    public static BookServiceClient of(ServiceClient client) {
        return new BookServiceClient(client);
    }

    @Override
    public Created<BookService.Book> postBook(String title) {
        var call =
                Call.of("Book", "POST", "/book")
                        .procedure("BookService.PostBook", Passing.NAMED, SHAPES)
                        .form("title", Scalar.STRING, title);
        return client.created(call, BookServiceJson.BOOK);
    }

    @Override
    public Created<Void> postShelf(String name) {
        var call =
                Call.of("Shelf", "POST", "/shelf")
                        .procedure("BookService.PostShelf", Passing.NAMED, SHAPES)
                        .form("name", Scalar.STRING, name);
        return client.created(call);
    }

    @Override
    public Reply<BookService.Book> book(long id) {
        var call =
                Call.of("Book", "GET", "/books/{id}")
                        .procedure("BookService.Book", Passing.NAMED, SHAPES)
                        .path("id", Scalar.LONG, id);
        return client.reply(call, BookServiceJson.BOOK);
    }

    @Override
    public Reply<Void> postLogin(String user) {
        var call =
                Call.of("Login", "POST", "/login")
                        .procedure("BookService.PostLogin", Passing.NAMED, SHAPES)
                        .form("user", Scalar.STRING, user);
        return client.reply(call);
    }

    @Override
    public BookService.Ticket postImport(List<BookService.Book> books) {
        var call =
                Call.of("Import", "POST", "/import")
                        .procedure("BookService.PostImport", Passing.BODY, SHAPES)
                        .body("books", BookServiceJson.LIST_OF_BOOK, books);
        return client.json(call, BookServiceJson.TICKET);
    }

    @Override
    public String getOwner(String login) {
        var call =
                Call.of("Owner", "GET", "/owner")
                        .procedure("BookService.GetOwner", Passing.NAMED, SHAPES)
                        .header("Authorization", Scalar.STRING, login);
        return client.json(call, BookServiceJson.STRING);
    }

    @Override
    public void postCleaning() {
        var call =
                Call.of("Cleaning", "POST", "/cleaning")
                        .procedure("BookService.PostCleaning", Passing.NAMED, SHAPES);
        client.none(call);
    }

    @Override
    public Optional<BookService.Book> getFavourite(String user) {
        var call =
                Call.of("Favourite", "GET", "/favourite")
                        .procedure("BookService.GetFavourite", Passing.NAMED, SHAPES)
                        .query("user", Scalar.STRING, user);
        return client.json(call, BookServiceJson.OPTIONAL_OF_BOOK);
    }
}
