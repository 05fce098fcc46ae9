package io.doudou.interop;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.stream.Source;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * go-micro programs whose types come from the {@code .proto} file of a Java interface read its
 * sealed interfaces and decimal numbers in JSON. {@code zoo.proto} is that file for:
 *
 * <pre>{@code
 * sealed interface Pet permits Cat, Dog {}
 * record Cat(int lives) implements Pet {}
 * record Dog(BigDecimal price) implements Pet {}
 *
 * Pet echo(Pet pet);
 * Source<Pet> watch(Pet pet);
 * }</pre>
 */
@Tag("system")
@ExtendWith(GoMicroBuilt.class)
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GoMicroGeneratedTypesTest {

    /** Passes on the JSON that generated codecs read and write: {@code {"type":"Cat",...}}. */
    private static final JsonCodec<Object> PET = JsonCodec.of(JsonReader::any, JsonWriter::any);

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();

    @ParameterizedTest
    @CsvSource({"MICRO5, mucp", "MICRO5, grpc", "MICRO1, mucp"})
    void generatedTypesReadResponsesAndStreams(GoMicro release, String pair) {
        var service = programs.application(Map.of("GDD_RPC_PROTO_JSON", "true")).serve(routes());
        var address = URI.create(service.start().address()).getAuthority();
        var caller = programs.go(release, "zoo", "-address", address, "-pair", pair).ready();

        caller.assertReply("cat 9", "pet\t9\t");
        caller.assertReply("dog 19.90", "pet\t0\t19.90");
        caller.assertReply("watch 0.10", "pet\t0\t0.10");
    }

    private static Routes routes() {
        var shapes = shapes();
        return Routes.of("zoo", GoMicroGeneratedTypesTest.class)
                .shaped(() -> shapes)
                .route(
                        Procedures.unary(
                                "Zoo.Echo", request -> Response.json(request, PET, pet(request))))
                .route(
                        Procedures.serverStream(
                                "Zoo.Watch",
                                request ->
                                        Response.items(
                                                request, PET, Source.of(List.of(pet(request))))));
    }

    private static Object pet(Request request) {
        return Procedures.body(request, "pet", PET);
    }

    /** As the generator writes them. */
    private static ServiceShapes shapes() {
        var shapes = ServiceShapes.of("zoo");
        shapes.record("Cat").field("lives", Cardinality.ONE, FieldKind.INT32);
        shapes.record("Dog").field("price", Cardinality.ONE, FieldKind.DECIMAL);
        shapes.choice("Pet", "type")
                .field("Cat", Cardinality.OPTIONAL, "Cat")
                .field("Dog", Cardinality.OPTIONAL, "Dog");
        shapes.procedure("Zoo.Echo", "Pet", "Pet");
        shapes.procedure("Zoo.Watch", "Pet", "Pet");
        return shapes.build();
    }
}
