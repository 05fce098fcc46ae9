package strict;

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

/** Calls {@link StrictService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class StrictServiceClient implements StrictService {

    private static final Supplier<ServiceShapes> SHAPES = StrictServiceShapes::shapes;

    private final ServiceClient client;

    private StrictServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static StrictServiceClient of(ServiceClients application) {
        return of(application.client("strictsvc"));
    }

    /** The service that {@code client} reaches. */
    public static StrictServiceClient of(ServiceClient client) {
        return new StrictServiceClient(client);
    }

    @Override
    public String getPets(List<Long> ids, StrictService.Page page) {
        var call =
                Call.of("Pets", "GET", "/pets")
                        .procedure("StrictService.GetPets", Passing.NAMED, SHAPES)
                        .queryAll("ids", Scalar.LONG, ids)
                        .query("size", Scalar.INT, page.size());
        return client.json(call, StrictServiceJson.STRING);
    }

    @Override
    public String getAll() {
        var call =
                Call.of("All", "GET", "/all")
                        .procedure("StrictService.GetAll", Passing.NAMED, SHAPES);
        return client.json(call, StrictServiceJson.STRING);
    }

    @Override
    public String postForm(String name) {
        var call =
                Call.of("Form", "POST", "/form")
                        .procedure("StrictService.PostForm", Passing.NAMED, SHAPES)
                        .form("name", Scalar.STRING, name);
        return client.json(call, StrictServiceJson.STRING);
    }

    @Override
    public StrictService.Pet postPet(StrictService.Pet pet) {
        var call =
                Call.of("Pet", "POST", "/pet")
                        .procedure("StrictService.PostPet", Passing.BODY, SHAPES)
                        .body("pet", StrictServiceJson.PET, pet);
        return client.json(call, StrictServiceJson.PET);
    }
}
