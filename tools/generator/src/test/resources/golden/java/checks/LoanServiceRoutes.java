package checks;

import io.doudou.codec.Scalar;
import io.doudou.http.CustomConstraint;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.Validators;
import jakarta.validation.ConstraintValidatorContext;
import java.util.Map;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link LoanService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class LoanServiceRoutes {

    private static final Isbn ANNOTATION = Validators.annotation(Isbn.class, Map.ofEntries());

    private static final CustomConstraint<ConstraintValidatorContext> CONSTRAINT =
            new CustomConstraint<>(ConstraintValidatorContext.class, ANNOTATION);

    private static final Isbn.Check CHECK =
            Validators.initialized(new Isbn.Check(), each -> each.initialize(ANNOTATION));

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
                        Route.of("Loan", "POST", "/loans", routes::postLoan)
                                .consuming(MediaType.JSON)
                                .procedure("LoanService.PostLoan", Passing.BODY))
                .route(
                        Route.of("Book", "GET", "/books/{isbn}", routes::book)
                                .procedure("LoanService.Book", Passing.NAMED))
                .translated();
    }

    private Response postLoan(Request request) {
        var input = Input.of(request);
        var loan = input.body("loan", LoanServiceJson.LOAN);
        input.throwIfInvalid();
        return Response.json(request, LoanServiceJson.INT, service.postLoan(loan));
    }

    private Response book(Request request) {
        var input = Input.of(request);
        var isbn = input.path("isbn").required(Scalar.STRING);
        input.validate("isbn", isbn, CONSTRAINT.problems(CHECK::isValid, "must have 13 digits"));
        var copies = input.query("copies").required(Scalar.INT);
        input.check("copies", copies == null || copies <= 9, "must be 9 or less");
        input.throwIfInvalid();
        return Response.json(request, LoanServiceJson.STRING, service.book(isbn, copies));
    }
}
