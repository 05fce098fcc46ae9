package callers;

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
    public void deleteLoan(long book) {
        var call =
                Call.of("Loan", "DELETE", "/loan")
                        .procedure("LoanService.DeleteLoan", Passing.NAMED, SHAPES)
                        .query("book", Scalar.LONG, book);
        client.none(call);
    }

    @Override
    public void postLoan(long book) {
        var call =
                Call.of("Loan", "POST", "/loan")
                        .procedure("LoanService.PostLoan", Passing.NAMED, SHAPES)
                        .form("book", Scalar.LONG, book);
        client.none(call);
    }

    @Override
    public long getCount() {
        var call =
                Call.of("Count", "GET", "/count")
                        .procedure("LoanService.GetCount", Passing.NAMED, SHAPES);
        return client.json(call, LoanServiceJson.LONG);
    }

    @Override
    public long getFees() {
        var call =
                Call.of("Fees", "GET", "/fees")
                        .procedure("LoanService.GetFees", Passing.NAMED, SHAPES);
        return client.json(call, LoanServiceJson.LONG);
    }

    @Override
    public void deleteAll() {
        var call =
                Call.of("All", "DELETE", "/all")
                        .procedure("LoanService.DeleteAll", Passing.NAMED, SHAPES);
        client.none(call);
    }

    @Override
    public String getBooks() {
        var call =
                Call.of("Books", "GET", "/books")
                        .procedure("LoanService.GetBooks", Passing.NAMED, SHAPES);
        return client.json(call, LoanServiceJson.STRING);
    }
}
