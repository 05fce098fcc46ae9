package foreign;

import io.doudou.codec.Scalar;
import io.doudou.http.Call;
import io.doudou.http.Expected;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link ParcelService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class ParcelServiceClient implements ParcelService {

    private final ServiceClient client;

    private ParcelServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static ParcelServiceClient of(ServiceClients application) {
        return of(application.client("parcelsvc"));
    }

    /** The service that {@code client} reaches. */
    public static ParcelServiceClient of(ServiceClient client) {
        return new ParcelServiceClient(client);
    }

    @Override
    public ParcelService.Parcel parcel(String id) {
        var call =
                Call.of("Parcel", "GET", "/parcels/{id}.json")
                        .remote(Expected.VALUE)
                        .path("id", Scalar.STRING, id);
        return client.json(call, ParcelServiceJson.PARCEL);
    }

    @Override
    public byte[] photo(String id) {
        var call =
                Call.of("Photo", "GET", "/parcels/{id}.png")
                        .remote(Expected.VALUE.accept("image/png"))
                        .path("id", Scalar.STRING, id);
        return client.at("photos").bytes(call);
    }
}
