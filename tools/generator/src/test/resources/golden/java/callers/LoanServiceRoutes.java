package callers;

import io.doudou.codec.Scalar;
import io.doudou.http.Access;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link LoanService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class LoanServiceRoutes {

    private final LoanService service;

    private LoanServiceRoutes(LoanService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(LoanService service) {
        var routes = new LoanServiceRoutes(service);
        return Routes.of("loansvc", LoanService.class)
                .documented(LoanService.class::getResourceAsStream)
                .shaped(LoanServiceShapes::shapes)
                .route(
                        Route.of("Loan", "DELETE", "/loan", routes::deleteLoan)
                                .procedure("LoanService.DeleteLoan", Passing.NAMED)
                                .allowing(Access.roles("librarian"))
                                .producingNothing())
                .route(
                        Route.of("Loan", "POST", "/loan", routes::postLoan)
                                .consuming(MediaType.FORM)
                                .procedure("LoanService.PostLoan", Passing.NAMED)
                                .allowing(Access.roles("reader", "librarian"))
                                .producingNothing())
                .route(
                        Route.of("Count", "GET", "/count", routes::getCount)
                                .procedure("LoanService.GetCount", Passing.NAMED)
                                .allowing(Access.LOGGED_IN))
                .route(
                        Route.of("Fees", "GET", "/fees", routes::getFees)
                                .procedure("LoanService.GetFees", Passing.NAMED)
                                .allowing(Access.LOGGED_IN))
                .route(
                        Route.of("All", "DELETE", "/all", routes::deleteAll)
                                .procedure("LoanService.DeleteAll", Passing.NAMED)
                                .allowing(Access.NOBODY)
                                .producingNothing())
                .route(
                        Route.of("Books", "GET", "/books", routes::getBooks)
                                .procedure("LoanService.GetBooks", Passing.NAMED)
                                .allowing(Access.ANYONE));
    }

    private Response deleteLoan(Request request) {
        var input = Input.of(request);
        var book = input.query("book").required(Scalar.LONG);
        input.throwIfInvalid();
        service.deleteLoan(book);
        return Response.noContent();
    }

    private Response postLoan(Request request) {
        var input = Input.of(request);
        var book = input.form("book").required(Scalar.LONG);
        input.throwIfInvalid();
        service.postLoan(book);
        return Response.noContent();
    }

    private Response getCount(Request request) {
        return Response.json(request, LoanServiceJson.LONG, service.getCount());
    }

    private Response getFees(Request request) {
        return Response.json(request, LoanServiceJson.LONG, service.getFees());
    }

    private Response deleteAll(Request request) {
        service.deleteAll();
        return Response.noContent();
    }

    private Response getBooks(Request request) {
        return Response.json(request, LoanServiceJson.STRING, service.getBooks());
    }
}
