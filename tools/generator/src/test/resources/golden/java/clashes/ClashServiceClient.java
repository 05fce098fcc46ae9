package clashes;

import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import java.lang.Override;
import java.lang.String;
import java.util.List;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link ClashService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class ClashServiceClient implements ClashService {

    private static final Supplier<ServiceShapes> SHAPES = ClashServiceShapes::shapes;

    private final ServiceClient client;

    private ClashServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static ClashServiceClient of(ServiceClients application) {
        return of(application.client("clashsvc"));
    }

    /** The service that {@code client} reaches. */
    public static ClashServiceClient of(ServiceClient client) {
        return new ClashServiceClient(client);
    }

    @Override
    public ClashService.Owner postOwner(ClashService.Owner owner, ClashService.Color COLOR_SCALAR) {
        var call =
                Call.of("Owner", "POST", "/owner")
                        .procedure("ClashService.PostOwner", Passing.NAMED, SHAPES)
                        .body("owner", ClashServiceJson.OWNER, owner)
                        .query("COLOR_SCALAR", ClashServiceJson.COLOR_SCALAR_2, COLOR_SCALAR);
        return client.json(call, ClashServiceJson.OWNER);
    }

    @Override
    public ClashService.OwnerFields postFields(ClashService.OwnerFields fields) {
        var call =
                Call.of("Fields", "POST", "/fields")
                        .procedure("ClashService.PostFields", Passing.BODY, SHAPES)
                        .body("fields", ClashServiceJson.OWNER_FIELDS, fields);
        return client.json(call, ClashServiceJson.OWNER_FIELDS);
    }

    @Override
    public ClashService.ColorScalar postScalar(ClashService.ColorScalar scalar) {
        var call =
                Call.of("Scalar", "POST", "/scalar")
                        .procedure("ClashService.PostScalar", Passing.BODY, SHAPES)
                        .body("scalar", ClashServiceJson.COLOR_SCALAR, scalar);
        return client.json(call, ClashServiceJson.COLOR_SCALAR);
    }

    @Override
    public List<ClashService.Pet> postPets(List<ClashService.Pet> pets) {
        var call =
                Call.of("Pets", "POST", "/pets")
                        .procedure("ClashService.PostPets", Passing.BODY, SHAPES)
                        .body("pets", ClashServiceJson.LIST_OF_PET, pets);
        return client.json(call, ClashServiceJson.LIST_OF_PET);
    }

    @Override
    public ClashService.CatFields postCat(ClashService.CatFields cat) {
        var call =
                Call.of("Cat", "POST", "/cat")
                        .procedure("ClashService.PostCat", Passing.BODY, SHAPES)
                        .body("cat", ClashServiceJson.CAT_FIELDS, cat);
        return client.json(call, ClashServiceJson.CAT_FIELDS);
    }

    @Override
    public Character postCharacter(Character character) {
        var call =
                Call.of("Character", "POST", "/character")
                        .procedure("ClashService.PostCharacter", Passing.BODY, SHAPES)
                        .body("character", ClashServiceJson.CHARACTER, character);
        return client.json(call, ClashServiceJson.CHARACTER);
    }

    @Override
    public ClashService.Part1 of(ClashService.Part1 SHAPES) {
        var call =
                Call.of("Of", "POST", "/of")
                        .procedure("ClashService.Of", Passing.BODY, ClashServiceClient.SHAPES)
                        .body("SHAPES", ClashServiceJson.PART1, SHAPES);
        return client.json(call, ClashServiceJson.PART1);
    }

    @Override
    public String addTo(String PATTERN, java.lang.Character letter) {
        var call =
                Call.of("AddTo", "POST", "/add/to")
                        .procedure("ClashService.AddTo", Passing.NAMED, SHAPES)
                        .form("PATTERN", Scalar.STRING, PATTERN)
                        .form("letter", Scalar.CHAR, letter);
        return client.json(call, ClashServiceJson.STRING);
    }
}
