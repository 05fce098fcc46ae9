package versions;

import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link ShelfService2} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class ShelfService2Client implements ShelfService2 {

    private static final Supplier<ServiceShapes> SHAPES = ShelfService2Shapes::shapes;

    private final ServiceClient client;

    private ShelfService2Client(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static ShelfService2Client of(ServiceClients application) {
        return of(application.client("shelfservice2"));
    }

    /** The service that {@code client} reaches. */
    public static ShelfService2Client of(ServiceClient client) {
        return new ShelfService2Client(client);
    }

    @Override
    public ShelfService2.Shelf shelf(long id) {
        var call =
                Call.of("Shelf", "GET", "/shelves/{id}")
                        .version("Api-Version", "2")
                        .procedure("ShelfService2.Shelf", Passing.NAMED, SHAPES)
                        .path("id", Scalar.LONG, id);
        return client.json(call, ShelfService2Json.SHELF);
    }
}
