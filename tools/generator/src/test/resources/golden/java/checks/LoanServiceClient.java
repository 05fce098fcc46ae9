package checks;

import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link LoanService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class LoanServiceClient implements LoanService {

    private static final Supplier<ServiceShapes> SHAPES = LoanServiceShapes::shapes;

    private final ServiceClient client;

    private LoanServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static LoanServiceClient of(ServiceClients application) {
        return of(application.client("loansvc"));
    }

    /** The service that {@code client} reaches. */
    public static LoanServiceClient of(ServiceClient client) {
        return new LoanServiceClient(client);
    }

    @Override
    public int postLoan(LoanService.Loan loan) {
        var call =
                Call.of("Loan", "POST", "/loans")
                        .procedure("LoanService.PostLoan", Passing.BODY, SHAPES)
                        .body("loan", LoanServiceJson.LOAN, loan);
        return client.json(call, LoanServiceJson.INT);
    }

    @Override
    public String book(String isbn, int copies) {
        var call =
                Call.of("Book", "GET", "/books/{isbn}")
                        .procedure("LoanService.Book", Passing.NAMED, SHAPES)
                        .path("isbn", Scalar.STRING, isbn)
                        .query("copies", Scalar.INT, copies);
        return client.json(call, LoanServiceJson.STRING);
    }
}
