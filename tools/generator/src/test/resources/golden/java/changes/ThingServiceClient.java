package changes;

import io.doudou.codec.Scalar;
import io.doudou.http.Call;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link ThingService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class ThingServiceClient implements ThingService {

    private final ServiceClient client;

    private ThingServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static ThingServiceClient of(ServiceClients application) {
        return of(application.client("thingsvc"));
    }

    /** The service that {@code client} reaches. */
    public static ThingServiceClient of(ServiceClient client) {
        return new ThingServiceClient(client);
    }

    @Override
    public ThingService.ThingChange change(long id, ThingService.ThingChange change) {
        var call =
                Call.of("Change", "PATCH", "/things/{id}")
                        .declared()
                        .path("id", Scalar.LONG, id)
                        .body("change", ThingServiceJson.THING_CHANGE, change);
        return client.json(call, ThingServiceJson.THING_CHANGE);
    }
}
