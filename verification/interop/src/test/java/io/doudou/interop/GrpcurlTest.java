package io.doudou.interop;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Body;
import io.doudou.http.Input;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The published program grpcurl finds out what a Java service offers, and calls it. */
@Tag("system")
@Timeout(600)
class GrpcurlTest {

    private static final int NAME_CHARS_MAX = 100;

    /** Message descriptors with one example of every construct. */
    private static final ServiceShapes SHAPES =
            ServiceShapes.of("shop.greeting")
                    .constants("Mood", "FINE", "", "SAD")
                    .constants("Weather", "FINE", "RAIN")
                    .record("HelloRequest")
                    .field("name", Cardinality.ONE, FieldKind.STRING)
                    .record("HelloResponse")
                    .field("greeting", Cardinality.ONE, FieldKind.STRING)
                    .record("Cat")
                    .field("lives", Cardinality.ONE, FieldKind.INT32)
                    .record("Dog")
                    .field("bestFriend", Cardinality.ONE, FieldKind.STRING)
                    .choice("Pet", "type")
                    .field("Cat", Cardinality.ONE, "Cat")
                    .field("Dog", Cardinality.ONE, "Dog")
                    .oneof("OwnerContact", "kind")
                    .at(21)
                    .field("phone", Cardinality.OPTIONAL, FieldKind.UINT32)
                    .field("mailBox", Cardinality.OPTIONAL, FieldKind.STRING)
                    .record("Owner")
                    .field("id", Cardinality.ONE, FieldKind.INT64)
                    .field("nickName", Cardinality.OPTIONAL, FieldKind.STRING)
                    .field("pets", Cardinality.MANY, "Pet")
                    .field("ownedBy", Cardinality.MAP, "Pet")
                    .field("mood", Cardinality.ONE, "Mood")
                    .field("weather", Cardinality.OPTIONAL, "Weather")
                    .field("picture", Cardinality.ONE, FieldKind.BYTES)
                    .at(20)
                    .field("debt", Cardinality.OPTIONAL, FieldKind.DECIMAL)
                    .field("contact", Cardinality.OPTIONAL, "OwnerContact")
                    .procedure("Greeter.Hello", "HelloRequest", "HelloResponse")
                    .procedure("Greeter.Count", "HelloRequest", "HelloResponse")
                    .procedure("Greeter.Chat", "HelloRequest", "HelloResponse")
                    .procedure("Greeter.Echo", "Owner", "Owner")
                    .build();

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();

    private String address;

    @BeforeEach
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void serve() {
        address =
                programs.serving(
                        Routes.of("greeter", GrpcurlTest.class)
                                .route(Procedures.unary("Greeter.Hello", GrpcurlTest::hello))
                                .route(Procedures.serverStream("Greeter.Count", GreeterNode::count))
                                .route(Procedures.bidirectional("Greeter.Chat", GreeterNode::chat))
                                .route(Procedures.unary("Greeter.Echo", GrpcurlTest::echo))
                                .shaped(() -> SHAPES));
    }

    private static Response hello(Request request) {
        var input = Input.of(request);
        var body = input.body("request", TEXTS);
        input.check("name", body.get("name").length() <= NAME_CHARS_MAX, "is too long");
        input.throwIfInvalid();
        return Response.json(TEXTS, GreeterNode.greeting("Hello " + body.get("name")));
    }

    private static Response echo(Request request) {
        return Response.of(200, "application/json", ((Body.Bytes) request.body()).content());
    }

    /** Runs grpcurl and returns its output; the argument {@code @} stands for the address. */
    private String grpcurl(String... arguments) {
        var program =
                new GoBuild("grpcurl")
                        .folder("grpcurl")
                        .published("github.com/fullstorydev/grpcurl/cmd/grpcurl")
                        .program();
        var command = new ArrayList<>(List.of(program.toString(), "-plaintext"));
        for (var word : arguments) {
            command.add(word.equals("@") ? address : word);
        }
        return CommandResult.of(command).output();
    }

    @Test
    void itListsAndDescribesWhatThereIs() {
        assertThat(grpcurl("@", "list").lines())
                .containsExactly(
                        "grpc.health.v1.Health",
                        "grpc.reflection.v1.ServerReflection",
                        "grpc.reflection.v1alpha.ServerReflection",
                        "shop.greeting.Greeter");
        assertThat(grpcurl("@", "list", "shop.greeting.Greeter").lines())
                .containsExactly(
                        "shop.greeting.Greeter.Chat",
                        "shop.greeting.Greeter.Count",
                        "shop.greeting.Greeter.Echo",
                        "shop.greeting.Greeter.Hello");
        assertThat(grpcurl("@", "describe", "shop.greeting.Greeter"))
                .contains("rpc Chat ( stream .shop.greeting.HelloRequest )")
                .contains("returns ( stream .shop.greeting.HelloResponse );")
                .contains("rpc Hello ( .shop.greeting.HelloRequest )");
        assertThat(grpcurl("@", "describe", ".shop.greeting.Owner"))
                .contains("int64 id = 1;")
                .contains("optional string nick_name = 2;")
                .contains("repeated .shop.greeting.Pet pets = 3;")
                .contains("map<string, .shop.greeting.Pet> owned_by = 4;")
                .contains(".shop.greeting.Mood mood = 5;")
                .contains("bytes picture = 7;")
                .contains("optional string debt = 20;")
                .containsSubsequence(
                        "oneof contact {", "uint32 phone = 21;", "string mail_box = 22;");
        assertThat(grpcurl("@", "describe", ".shop.greeting.Pet"))
                .contains("oneof type_of {")
                .contains(".shop.greeting.Cat cat = 1 [json_name = \"Cat\"];");
        assertThat(grpcurl("@", "describe", "shop.greeting.Mood"))
                .contains("MOOD_FINE = 0;")
                .contains("SAD = 2;");
        assertThat(grpcurl("@", "describe")).contains("shop.greeting.Greeter is a service:");
        assertThat(grpcurl("@", "describe", "shop.greeting.Nothing"))
                .contains("Symbol not found: shop.greeting.Nothing");
    }

    /**
     * Interfaces of one package share types like this; {@code protoc} reads their files together.
     */
    @Test
    void sharedTypesAreDescribedOnceAndClashingTypesSeparately() {
        address = programs.serving(sharing("Users", "Find"), sharing("Orders", "Buyer"));
        assertThat(grpcurl("@", "list")).contains("shop.Orders", "shop.Users");
        assertThat(grpcurl("@", "describe", "shop.Users"))
                .contains("rpc Find ( .shop.UsersGetRequest ) returns ( .shop.Person );");
        assertThat(grpcurl("@", "describe", "shop.Orders"))
                .contains("rpc Buyer ( .shop.GetRequest ) returns ( .shop.Person );");
        assertThat(grpcurl("@", "describe", ".shop.Person"))
                .contains(".google.protobuf.Timestamp since = 2;")
                .contains(".shop.Person.Role role = 3;");
        assertThat(grpcurl("@", "describe", ".shop.Person.Role")).contains("CHIEF = 1;");
        var person = "{\"since\":\"2026-11-22T10:15:30Z\",\"role\":\"CHIEF\"}";
        assertThat(grpcurl("-d", "{\"ofUsers\":" + person + "}", "@", "shop.Users/Find"))
                .contains("\"since\": \"2026-11-22T10:15:30Z\"", "\"role\": \"CHIEF\"");
    }

    /** A service with its own request type, which wraps the person that both services share. */
    private static Routes sharing(String service, String method) {
        var shapes =
                ServiceShapes.of("shop")
                        .constants("Person.Role", "CLERK", "CHIEF")
                        .timestamp("google.protobuf.Timestamp")
                        .record("Person")
                        .field("name", Cardinality.ONE, FieldKind.STRING)
                        .field("since", Cardinality.OPTIONAL, "google.protobuf.Timestamp")
                        .field("role", Cardinality.ONE, "Person.Role")
                        .record("GetRequest")
                        .field("of" + service, Cardinality.OPTIONAL, "Person")
                        .procedure(service + "." + method, "GetRequest", "Person")
                        .build();
        return Routes.of("shop", GrpcurlTest.class)
                .route(Procedures.unary(service + "." + method, GrpcurlTest::unwrapPerson))
                .shaped(() -> shapes);
    }

    /** Responds with the person in the request. */
    private static Response unwrapPerson(Request request) {
        var json = new String(((Body.Bytes) request.body()).content(), StandardCharsets.UTF_8);
        var person = json.substring(json.indexOf(':') + 1, json.length() - 1);
        return Response.of(200, "application/json", person.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void itCallsMethodsOfAllKindsWithoutAnyFile() {
        assertThat(grpcurl("-d", "{\"name\":\"John\"}", "@", "shop.greeting.Greeter/Hello"))
                .contains("\"greeting\": \"Hello John\"");
        assertThat(grpcurl("-d", "{\"name\":\"3\"}", "@", "shop.greeting.Greeter/Count"))
                .containsSubsequence(
                        "\"greeting\": \"1\"", "\"greeting\": \"2\"", "\"greeting\": \"3\"");
        var names = "{\"name\":\"Ann\"} {\"name\":\"Bob\"}";
        assertThat(grpcurl("-d", names, "@", "shop.greeting.Greeter/Chat"))
                .containsSubsequence("Hello Ann", "Hello Bob");
        assertThat(grpcurl("-d", "{\"name\":\"no\"}", "@", "shop.greeting.Greeter/Chat"))
                .contains("Code: PermissionDenied")
                .contains("Message: I will not");
    }

    @Test
    void itShowsTheDetailsOfErrors() {
        assertThat(grpcurl("-d", "{\"name\":\"no\"}", "@", "shop.greeting.Greeter/Chat"))
                .contains("\"reason\": \"no\"", "\"domain\": \"greeter\"", "\"code\": 403")
                .doesNotContain("@value");
        var wrong = "{\"name\":\"" + "x".repeat(NAME_CHARS_MAX + 1) + "\"}";
        assertThat(grpcurl("-d", wrong, "@", "shop.greeting.Greeter/Hello"))
                .contains("\"field\": \"name\"", "\"description\": \"is too long\"")
                .doesNotContain("@value");
    }

    @Test
    void everyFieldTypeRoundTrips() {
        var owner =
                """
                {"id":"9007199254740993","nickName":"","pets":[{"Cat":{"lives":9}}],
                 "ownedBy":{"me":{"Dog":{"bestFriend":"you"}}},"mood":"SAD",
                 "weather":"WEATHER_FINE","picture":"AP8=","debt":"1.50","mailBox":"7b"}\
                """;
        assertThat(grpcurl("-d", owner, "@", "shop.greeting.Greeter/Echo"))
                .containsSubsequence(
                        "\"id\": \"9007199254740993\"",
                        "\"nickName\": \"\"",
                        "\"Cat\": {",
                        "\"lives\": 9",
                        "\"me\": {",
                        "\"bestFriend\": \"you\"",
                        "\"mood\": \"SAD\"",
                        "\"weather\": \"WEATHER_FINE\"",
                        "\"picture\": \"AP8=\"",
                        "\"debt\": \"1.5",
                        "\"mailBox\": \"7b\"");
    }

    @Test
    void itCallsTheHealthService() {
        var check = "grpc.health.v1.Health/Check";
        assertThat(grpcurl("@", check)).contains("\"status\": \"SERVING\"");
        assertThat(grpcurl("-d", "{\"service\":\"shop.greeting.Greeter\"}", "@", check))
                .contains("\"status\": \"SERVING\"");
        assertThat(grpcurl("-d", "{\"service\":\"nothing\"}", "@", check))
                .contains("Code: NotFound");
        assertThat(grpcurl("@", "grpc.health.v1.Health/List")).contains("shop.greeting.Greeter");
    }
}
