package evolving;

import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import java.util.List;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link EvolvingService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class EvolvingServiceClient implements EvolvingService {

    private static final Supplier<ServiceShapes> SHAPES = EvolvingServiceShapes::shapes;

    private final ServiceClient client;

    private EvolvingServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static EvolvingServiceClient of(ServiceClients application) {
        return of(application.client("evolvingsvc"));
    }

    /** The service that {@code client} reaches. */
    public static EvolvingServiceClient of(ServiceClient client) {
        return new EvolvingServiceClient(client);
    }

    @Override
    public List<EvolvingService.Order> postOrders(List<EvolvingService.Order> orders) {
        var call =
                Call.of("Orders", "POST", "/orders")
                        .procedure("EvolvingService.PostOrders", Passing.BODY, SHAPES)
                        .body("orders", EvolvingServiceJson.LIST_OF_ORDER, orders);
        return client.json(call, EvolvingServiceJson.LIST_OF_ORDER);
    }

    @Override
    public EvolvingService.Account postAccount(EvolvingService.Account account) {
        var call =
                Call.of("Account", "POST", "/account")
                        .procedure("EvolvingService.PostAccount", Passing.BODY, SHAPES)
                        .body("account", EvolvingServiceJson.ACCOUNT, account);
        return client.json(call, EvolvingServiceJson.ACCOUNT);
    }

    @Override
    public long createId(EvolvingService.Size size) {
        var call =
                Call.of("CreateId", "POST", "/create/id")
                        .procedure("EvolvingService.CreateId", Passing.NAMED, SHAPES)
                        .form("size", EvolvingServiceJson.SIZE_SCALAR, size);
        return client.json(call, EvolvingServiceJson.LONG_TEXT);
    }
}
