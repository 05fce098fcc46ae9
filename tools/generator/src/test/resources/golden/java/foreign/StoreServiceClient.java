package foreign;

import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link StoreService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class StoreServiceClient implements StoreService {

    private static final Supplier<ServiceShapes> SHAPES = StoreServiceShapes::shapes;

    private final ServiceClient client;

    private StoreServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static StoreServiceClient of(ServiceClients application) {
        return of(application.client("storesvc"));
    }

    /** The service that {@code client} reaches. */
    public static StoreServiceClient of(ServiceClient client) {
        return new StoreServiceClient(client);
    }

    @Override
    public StoreService.Item rename(long id, String newName, StoreService.Level level) {
        var call =
                Call.of("Rename", "POST", "/items/{id}")
                        .declared()
                        .path("id", Scalar.LONG, id)
                        .query("new-name", Scalar.STRING, newName)
                        .query("level", StoreServiceJson.LEVEL_SCALAR, level);
        return client.json(call, StoreServiceJson.ITEM);
    }

    @Override
    public String order(long itemId, boolean express) {
        var call =
                Call.of("Order", "POST", "/orders")
                        .procedure("StoreService.Order", Passing.NAMED, SHAPES)
                        .form("item-id", Scalar.LONG, itemId)
                        .form("express", Scalar.BOOLEAN, express);
        return client.json(call, StoreServiceJson.STRING);
    }

    @Override
    public StoreService.Owner owner(StoreService.Owner owner) {
        var call =
                Call.of("Owner", "POST", "/owners")
                        .procedure("StoreService.Owner", Passing.BODY, SHAPES)
                        .body("owner", StoreServiceJson.OWNER, owner);
        return client.json(call, StoreServiceJson.OWNER);
    }

    @Override
    public Map<String, Object> labels(Map<String, Object> labels) {
        var call =
                Call.of("Labels", "POST", "/labels")
                        .declared()
                        .body("labels", StoreServiceJson.MAP_OF_NULLABLE_ANYTHING, labels);
        return client.json(call, StoreServiceJson.MAP_OF_NULLABLE_ANYTHING);
    }

    @Override
    public List<StoreService.Item> items(StoreService.Level level) {
        var call =
                Call.of("Items", "GET", "/items")
                        .declared()
                        .query("level", StoreServiceJson.LEVEL_SCALAR, level);
        return client.json(call, StoreServiceJson.LIST_OF_ITEM);
    }
}
