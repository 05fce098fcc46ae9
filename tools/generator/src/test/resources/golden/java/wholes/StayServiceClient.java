package wholes;

import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link StayService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class StayServiceClient implements StayService {

    private static final Supplier<ServiceShapes> SHAPES = StayServiceShapes::shapes;

    private final ServiceClient client;

    private StayServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static StayServiceClient of(ServiceClients application) {
        return of(application.client("staysvc"));
    }

    /** The service that {@code client} reaches. */
    public static StayServiceClient of(ServiceClient client) {
        return new StayServiceClient(client);
    }

    @Override
    public StayService.Stay postStay(StayService.Stay stay) {
        var call =
                Call.of("Stay", "POST", "/stay")
                        .procedure("StayService.PostStay", Passing.BODY, SHAPES)
                        .body("stay", StayServiceJson.STAY, stay);
        return client.json(call, StayServiceJson.STAY);
    }

    @Override
    public String getStays(StayService.Search search, StayService.Range nights) {
        var call =
                Call.of("Stays", "GET", "/stays")
                        .procedure("StayService.GetStays", Passing.NAMED, SHAPES)
                        .query("text", Scalar.STRING, search.text())
                        .query(
                                "range.min",
                                Scalar.INT,
                                search.range().isEmpty() ? null : search.range().get().min())
                        .query(
                                "range.max",
                                Scalar.INT,
                                search.range().isEmpty() ? null : search.range().get().max())
                        .query("min", Scalar.INT, nights.min())
                        .query("max", Scalar.INT, nights.max());
        return client.json(call, StayServiceJson.STRING);
    }
}
