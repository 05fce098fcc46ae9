package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Values;

import io.doudou.app.Application;
import io.doudou.codec.Codec;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.binary.Encodings;
import io.doudou.fault.Problems;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.stream.Source;
import io.doudou.wellknown.Any;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/** Map keys and well-known types have the bytes and the JSON of Google's library. */
@Tag("system")
class WellKnownTypesTest {

    private static final Path KNOWN = Path.of("src/test/resources/known");
    private static final List<String> FILES = List.of("known.proto");
    private static final int ROUNDS = Integer.getInteger("doudou.fuzz.rounds", 30);
    private static final long SEED = Long.getLong("doudou.fuzz.seed", System.nanoTime());
    private static final String REPLAY = "replay with -Ddoudou.fuzz.seed=" + SEED;
    private static final Codec BINARY = Encodings.protobuf();
    private static final Codec JSON = Encodings.exactProtobufJson();

    @TempDir private static Path output;
    private static ClassLoader classes;
    private static FileDescriptor file;
    @AutoClose private static Application server;
    @AutoClose private static Application caller;
    private static JsonFormat.TypeRegistry types;

    @BeforeAll
    static void compile() throws Exception {
        classes = Compiled.of(KNOWN, output, FILES, "defaults=0.3.0");
        file =
                Generation.link(Protoc.descriptors(KNOWN, output, FILES).getFileList())
                        .get("known.proto");
        types = JsonFormat.TypeRegistry.newBuilder().add(file.getMessageTypes()).build();
        var contract = classes.loadClass("known.Echo");
        var echo =
                Proxy.newProxyInstance(
                        classes, new Class<?>[] {contract}, (_, _, arguments) -> arguments[0]);
        server = Reflected.application(Map.of());
        server.serve(
                        (Routes)
                                classes.loadClass("known.EchoRoutes")
                                        .getMethod("of", contract)
                                        .invoke(null, echo))
                .start();
        caller =
                Reflected.application(
                        Map.of(
                                "KNOWN",
                                server.address().replaceFirst("http", "grpc"),
                                "PLAIN",
                                server.address()));
    }

    @ParameterizedTest
    @CsvSource({
        "OfKeys, KEYS",
        "OfFields, FIELDS",
        "OfLists, LISTS",
        "OfMaps, MAPS",
        "OfCases, CASES",
        "GetAny, ANY",
        "GetStruct, STRUCT",
        "GetValue, VALUE",
        "GetListValue, LIST_VALUE",
        "GetFieldMask, LIST_OF_STRING",
        "GetTimestamp, INSTANT",
        "GetDuration, DURATION",
        "GetDoubleValue, DOUBLE",
        "GetFloatValue, FLOAT",
        "GetInt64Value, LONG",
        "GetUInt64Value, LONG",
        "GetInt32Value, INTEGER",
        "GetUInt32Value, LONG",
        "GetBoolValue, BOOLEAN",
        "GetStringValue, STRING",
        "GetBytesValue, BYTES",
        "StreamAny, ANY",
        "StreamStruct, STRUCT",
        "StreamValue, VALUE",
        "StreamFieldMask, LIST_OF_STRING",
        "StreamEmpty, EMPTY",
        "StreamBytesValue, BYTES",
        "StreamStringValue, STRING"
    })
    void bytesAndJsonAreThoseOfGooglesLibrary(String method, String constant) throws Exception {
        var random = new Random(SEED);
        var packable =
                file.findServiceByName("Echo").getMethods().stream()
                        .map(MethodDescriptor::getInputType)
                        .toList();
        var shape = shape(method);
        var codec = codec(constant);
        for (int i = 0; i < ROUNDS; i++) {
            var theirs = RandomMessages.packing(packable, method(method).getInputType(), random);
            compare(theirs, shape, codec);
            var echoed =
                    call(
                            i % 2 == 0 ? "known" : "plain",
                            method,
                            read(BINARY, shape, codec, theirs.toByteArray()));
            assertThat(BINARY.write(shape, codec, echoed))
                    .as(REPLAY)
                    .isEqualTo(theirs.toByteArray());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "OfKeys, KEYS",
        "OfFields, FIELDS",
        "OfLists, LISTS",
        "OfMaps, MAPS",
        "OfCases, CASES"
    })
    void aRouteTakesTheJsonOfGooglesLibraryAsPlainJson(String method, String constant)
            throws Exception {
        var random = new Random(SEED);
        var packable =
                List.of(method("OfKeys").getInputType(), method("GetDuration").getInputType());
        var printer = JsonFormat.printer().usingTypeRegistry(types);
        var uri = URI.create(server.address() + "/of/" + constant.toLowerCase(Locale.ROOT));
        try (var http = HttpClient.newHttpClient()) {
            for (int i = 0; i < ROUNDS; i++) {
                var theirs =
                        RandomMessages.packing(packable, method(method).getInputType(), random);
                var json =
                        (i % 2 == 0 ? printer : printer.preservingProtoFieldNames()).print(theirs);
                var request =
                        HttpRequest.newBuilder(uri)
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(json));

                var echo = http.send(request.build(), HttpResponse.BodyHandlers.ofString());

                assertThat(echo.statusCode()).as("%s, %s", echo.body(), REPLAY).isEqualTo(200);
                assertThat(BINARY.fromJson(shape(method), echo.body().getBytes(UTF_8)))
                        .as("%s, %s", json, REPLAY)
                        .isEqualTo(theirs.toByteArray());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"{\"maybe\":null} | true", "{\"maybe\":\"NULL_VALUE\"} | true", "{} | false"})
    void anOptionalNullIsSetByANullAlone(String json, boolean isSet) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(server.address() + "/of/fields"))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json));
        try (var http = HttpClient.newHttpClient()) {
            var echo = http.send(request.build(), HttpResponse.BodyHandlers.ofString());

            assertThat(echo.statusCode()).as(echo.body()).isEqualTo(200);
            assertThat(echo.body().contains("\"maybe\":\"NULL_VALUE\""))
                    .as(echo.body())
                    .isEqualTo(isSet);
        }
    }

    private static Object call(String target, String method, Object value) throws Exception {
        var client =
                classes.loadClass("known.EchoClient")
                        .getMethod("of", ServiceClient.class)
                        .invoke(null, caller.client(target));
        var called =
                Arrays.stream(client.getClass().getMethods())
                        .filter(each -> each.getName().equalsIgnoreCase(method))
                        .findFirst()
                        .orElseThrow();
        if (!method(method).isClientStreaming()) {
            return called.invoke(client, value);
        }
        try (var responses = (Source<?>) called.invoke(client, Source.of(List.of(value)))) {
            var all = new ArrayList<Object>();
            responses.forEach(all::add);
            assertThat(all).hasSize(1);
            return all.getFirst();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 100, 5_000})
    void anAnyWithinTooManyOthersIsRefusedInJsonAndNotOpenedInBinary(int depth) throws Exception {
        var shape = shape("GetAny");
        var codec = codec("ANY");
        var url = "/google.protobuf.Any";
        var nested = new Any("", new byte[0]);
        for (int i = 0; i < depth; i++) {
            nested = new Any(url, BINARY.write(shape, codec, nested));
        }
        var any = nested;
        var json =
                ("{\"@type\":\"" + url + "\",\"value\":").repeat(depth) + "{}" + "}".repeat(depth);

        assertThat(call("known", "GetAny", any)).isEqualTo(any);
        assertThatThrownBy(() -> JSON.write(shape, codec, any))
                .hasMessageContaining("nested deeper than 8");
        assertThat(refusal(json, "application/protobuf+json")).contains("deep");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    protobuf+json | {"@type":"/other.Keys"}                     | does not know the type /other.Keys
                    protobuf+json | {"byBool":7,"@type":"/known.Keys"}          | no valid Keys
                    protobuf+json | {"@type":"/known.Keys","@type":"/known.Maps"} | two types
                    protobuf+json | {"byBool":{}}                               | byBool
                    json          | {"@type":"/other.Keys"}                     | does not know the type /other.Keys
                    json          | {"byBool":{}}                               | byBool
                    """)
    void anAnyThatCannotBePackedIsRefused(String type, String json, String problem)
            throws Exception {
        assertThat(refusal(json, "application/" + type)).contains(problem);
    }

    private static String refusal(String any, String type) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(server.address() + "/echo/getany"))
                        .header("Content-Type", type)
                        .POST(HttpRequest.BodyPublishers.ofString(any));
        try (var http = HttpClient.newHttpClient()) {
            var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(400);
            return response.body();
        }
    }

    @Test
    void aValueThatIsNestedTooDeeplyIsRefused() throws Exception {
        var value = Values.ofNull();
        for (int i = 0; i < 200; i++) {
            value = Values.of(List.of(value));
        }
        var bytes = value.toByteArray();

        assertThatThrownBy(() -> read(BINARY, shape("GetValue"), codec("VALUE"), bytes))
                .hasMessageContaining("nested deeper");
    }

    private static void compare(DynamicMessage theirs, MessageShape shape, JsonCodec<Object> codec)
            throws Exception {
        var bytes = theirs.toByteArray();
        var json = JsonFormat.printer().usingTypeRegistry(types).print(theirs);
        var value = read(BINARY, shape, codec, bytes);
        var parsed = theirs.newBuilderForType();
        JsonFormat.parser()
                .usingTypeRegistry(types)
                .merge(new String(JSON.write(shape, codec, value), UTF_8), parsed);

        assertThat(parsed.build().toByteArray()).as(REPLAY).isEqualTo(bytes);
        assertThat(BINARY.write(shape, codec, value)).as(REPLAY).isEqualTo(bytes);
        assertThat(BINARY.fromJson(shape, JsonWriter.write(codec, value)))
                .as(REPLAY)
                .isEqualTo(bytes);
        assertThat(BINARY.fromJson(shape, BINARY.toJson(shape, bytes))).as(REPLAY).isEqualTo(bytes);
        assertThat(BINARY.write(shape, codec, read(JSON, shape, codec, json.getBytes(UTF_8))))
                .as(REPLAY)
                .isEqualTo(bytes);
        for (var other : List.of(Encodings.messagePack(), Encodings.protobufJson())) {
            var copy = read(other, shape, codec, other.write(shape, codec, value));
            assertThat(BINARY.write(shape, codec, copy)).as(other + ", " + REPLAY).isEqualTo(bytes);
        }
    }

    @Test
    void reflectionDescribesTheFile() throws Exception {
        var reflected =
                Reflected.files(
                        classes,
                        List.of("known.Echo"),
                        "known.proto",
                        "google/protobuf/any.proto",
                        "google/protobuf/struct.proto");

        assertThat(Reflected.lines(reflected))
                .containsExactlyInAnyOrderElementsOf(
                        Reflected.lines(
                                List.of(
                                        file.toProto(),
                                        types.find("google.protobuf.Any").getFile().toProto(),
                                        types.find("google.protobuf.Struct").getFile().toProto())));
    }

    private static Object read(
            Codec encoding, MessageShape shape, JsonCodec<Object> codec, byte[] message) {
        var problems = new Problems();
        var value = encoding.read(shape, message, "message", codec, problems);
        assertThat(problems.list()).as(encoding + ", " + REPLAY).isEmpty();
        return value;
    }

    private static MethodDescriptor method(String name) {
        return file.findServiceByName("Echo").findMethodByName(name);
    }

    private static MessageShape shape(String method) throws Exception {
        var shapes = classes.loadClass("known.EchoShapes").getDeclaredMethod("shapes");
        shapes.setAccessible(true);
        return ((ServiceShapes) shapes.invoke(null))
                .procedure("Echo." + method)
                .orElseThrow()
                .request();
    }

    @SuppressWarnings("unchecked") // The generated codecs are package-private.
    private static JsonCodec<Object> codec(String constant) throws Exception {
        var field = classes.loadClass("known.EchoJson").getDeclaredField(constant);
        field.setAccessible(true);
        return (JsonCodec<Object>) field.get(null);
    }
}
