package versions;

import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import java.util.List;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link ShelfService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@SuppressWarnings({"deprecation", "removal"})
@NullUnmarked
public final class ShelfServiceClient implements ShelfService {

    private static final Supplier<ServiceShapes> SHAPES = ShelfServiceShapes::shapes;

    private final ServiceClient client;

    private ShelfServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static ShelfServiceClient of(ServiceClients application) {
        return of(application.client("shelfsvc"));
    }

    /** The service that {@code client} reaches. */
    public static ShelfServiceClient of(ServiceClient client) {
        return new ShelfServiceClient(client);
    }

    @Override
    @Deprecated
    public List<String> shelf(long id) {
        var call =
                Call.of("Shelf", "GET", "/shelves/{id}")
                        .version("Api-Version", "1")
                        .procedure("ShelfService.Shelf", Passing.NAMED, SHAPES)
                        .path("id", Scalar.LONG, id);
        return client.json(call, ShelfServiceJson.LIST_OF_STRING);
    }

    @Override
    @Deprecated
    public List<String> halls() {
        var call =
                Call.of("Halls", "GET", "/halls")
                        .version("Api-Version", "1")
                        .procedure("ShelfService.Halls", Passing.NAMED, SHAPES);
        return client.json(call, ShelfServiceJson.LIST_OF_STRING);
    }
}
