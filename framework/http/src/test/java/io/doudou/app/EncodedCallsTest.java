package io.doudou.app;

import static io.doudou.codec.JsonCodec.TEXTS;
import static io.doudou.http.Codecs.INT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.gomicro.MicroCaller;
import io.doudou.http.Call;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.client.RawNode;
import io.doudou.stream.Source;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;

/** Calls in other encodings than JSON, byte for byte. */
@Timeout(60)
class EncodedCallsTest {

    private static final String PROTOBUF = "application/protobuf";
    private static final String PROTO_RPC = "application/proto-rpc";

    /** The head of an envelope that names {@code Greeter.Hello} with the sequence 0. */
    private static final String HELLO = "0a0d477265657465722e48656c6c6f 110000000000000000";

    private static final String HELLO_NAME =
            HexFormat.of().formatHex("Greeter.Hello".getBytes(StandardCharsets.UTF_8));

    private static final JsonCodec<byte[]> BYTES =
            JsonCodec.of(
                    in -> in.scalar(Scalar.BYTES), (out, value) -> out.scalar(Scalar.BYTES, value));

    private static final ServiceShapes SHAPES =
            ServiceShapes.of("greeter")
                    .record("HelloRequest")
                    .field("name", Cardinality.ONE, FieldKind.STRING)
                    .record("HelloResponse")
                    .field("unused", Cardinality.OPTIONAL, FieldKind.INT32)
                    .field("greeting", Cardinality.ONE, FieldKind.STRING)
                    .value("Bytes")
                    .field("value", Cardinality.ONE, FieldKind.BYTES)
                    .value("Int")
                    .field("value", Cardinality.ONE, FieldKind.INT32)
                    .value("Ints")
                    .field("value", Cardinality.MANY, FieldKind.INT32)
                    .procedure("Greeter.Hello", "HelloRequest", "HelloResponse")
                    .procedure("Greeter.Turn", "Bytes", "Bytes")
                    .procedure("Greeter.Count", "Int", "Int")
                    .procedure("Greeter.Sum", "Int", "Int")
                    .procedure("Greeter.List", "Int", "Ints")
                    .build();

    @AutoClose private static Application service;
    @AutoClose private static HttpClient client;

    @BeforeAll
    static void start() {
        service = Local.application(Map.of()).serve(routes()).start();
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    private static Routes routes() {
        return Routes.of("greeter", EncodedCallsTest.class)
                .shaped(() -> SHAPES)
                .route(Procedures.unary("Greeter.Hello", EncodedCallsTest::hello))
                .route(Procedures.unary("Greeter.Turn", EncodedCallsTest::reverse))
                .route(Procedures.serverStream("Greeter.Count", Streams::count))
                .route(Procedures.clientStream("Greeter.Sum", Streams::sum))
                .route(Procedures.unary("Greeter.Secret", EncodedCallsTest::hello))
                .route(Procedures.clientStream("Greeter.Secrets", Streams::sum));
    }

    private static Response hello(Request request) {
        var body = Procedures.body(request, "request", TEXTS);
        var name = body.getOrDefault("name", "");
        if (name.equals("nobody")) {
            throw new Fault(404, "greeter.unknown", "boom");
        }
        return Response.json(TEXTS, Map.of("greeting", "Hello " + name));
    }

    private static Response reverse(Request request) {
        var body = Procedures.body(request, "bytes", BYTES);
        return Response.json(BYTES, new StringBuilder(text(body)).reverse().toString().getBytes());
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] hex(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    private static HttpResponse<byte[]> post(byte[] body, String... headers)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(service.address() + "/"))
                        .timeout(Duration.ofSeconds(20))
                        .headers(headers)
                        .POST(BodyPublishers.ofByteArray(body))
                        .build();
        return client.send(request, BodyHandlers.ofByteArray());
    }

    private static HttpResponse<byte[]> call(String procedure, String type, byte[] body)
            throws IOException, InterruptedException {
        return post(body, "Content-Type", type, "Micro-Endpoint", procedure);
    }

    private static String error(HttpResponse<?> response) {
        return response.headers().firstValue("Micro-Error").orElse("");
    }

    private static String type(HttpResponse<?> response) {
        return response.headers().firstValue("Content-Type").orElse("");
    }

    // Header form.

    @Test
    void aBareMessageOfProtobufIsAnsweredInProtobuf() throws Exception {
        var response = call("Greeter.Hello", PROTOBUF, hex("0a044a6f686e"));
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(error(response)).isEmpty();
        assertThat(type(response)).isEqualTo(PROTOBUF);
        assertThat(response.body()).isEqualTo(hex("120a48656c6c6f204a6f686e"));
    }

    @Test
    void theDefaultTypeIsProtobufAndAnEmptyBodyHasDefaultValues() throws Exception {
        var untyped = post(hex("0a044a6f686e"), "Micro-Endpoint", "Greeter.Hello");
        assertThat(untyped.body()).isEqualTo(hex("120a48656c6c6f204a6f686e"));
        var empty = call("Greeter.Hello", PROTOBUF, new byte[0]);
        assertThat(text(empty.body())).endsWith("Hello ");
    }

    @Test
    void aFaultIsTheSameErrorInEveryEncoding() throws Exception {
        var response = call("Greeter.Hello", PROTOBUF, hex("0a066e6f626f6479"));
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(error(response))
                .isEqualTo(
                        "{\"id\":\"greeter\",\"code\":404,\"detail\":\"boom\","
                                + "\"status\":\"Not Found\"}");
        assertThat(error(call("Greeter.Nope", PROTOBUF, new byte[0])))
                .isEqualTo("rpc: can't find method Nope");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0a", "0aff", "0affffffffffffffffff7f", "07", "00", "0a02ff fe", "0c"})
    void brokenProtobufIsRefusedAndTheNextCallIsAnswered(String hex) throws Exception {
        assertThat(error(call("Greeter.Hello", PROTOBUF, hex(hex))))
                .startsWith("{\"id\":\"greeter\",\"code\":400,\"detail\":\"the protobuf message ");
        assertThat(error(call("Greeter.Hello", PROTOBUF, new byte[0]))).isEmpty();
    }

    @Test
    void messagesWithoutDescriptorsAreJsonOnly() throws Exception {
        var response = call("Greeter.Secret", PROTOBUF, new byte[0]);
        assertThat(text(response.body())).isEqualTo("unsupported Content-Type: " + PROTOBUF);
        assertThat(error(response)).isEqualTo("unsupported Content-Type: " + PROTOBUF);
    }

    @Test
    void rawBytesAreTheBytesOfAMessageThatHoldsNothingElse() throws Exception {
        var type = "application/octet-stream";
        var response = call("Greeter.Turn", type, new byte[] {'a', 'b', 'c'});
        assertThat(text(response.body())).isEqualTo("cba");
        assertThat(type(response)).isEqualTo(type);
        assertThat(error(call("Greeter.Hello", type, new byte[] {1})))
                .contains("\"code\":400")
                .contains("cannot be written as raw bytes");
    }

    @ParameterizedTest
    @CsvSource({
        "application/msgpack, 81a46e616d65a44a6f686e, 81a86772656574696e67aa48656c6c6f204a6f686e",
        "application/x-msgpack, 81a46e616d65d9044a6f686e,"
                + " 81a86772656574696e67aa48656c6c6f204a6f686e",
        "application/grpc, 00000000060a044a6f686e, 000000000c120a48656c6c6f204a6f686e",
        "application/grpc+proto, 00000000060a044a6f686e, 000000000c120a48656c6c6f204a6f686e"
    })
    void theResponseHasTheEncodingOfTheRequest(String type, String request, String response)
            throws Exception {
        var actual = call("Greeter.Hello", type, hex(request));
        assertThat(error(actual)).isEmpty();
        assertThat(actual.body()).asHexString().isEqualToIgnoringCase(response);
        assertThat(type(actual)).isEqualTo(type);
    }

    /** {@code [0,"7","Greeter.Hello",[{"name":"John"}]]}, as a plugin of go-micro writes calls. */
    @Test
    void aCallInAnEnvelopeOfMessagePackRpcIsAnsweredInOne() throws Exception {
        var type = "application/msgpack";
        var begin = "9400a137ad" + HELLO_NAME;
        var response = call("Greeter.Hello", type, hex(begin + "9181a46e616d65a44a6f686e"));
        assertThat(error(response)).isEmpty();
        assertThat(response.body())
                .asHexString()
                .isEqualToIgnoringCase("9401a137c0" + "81a86772656574696e67aa48656c6c6f204a6f686e");

        var refusal = call("Greeter.Hello", type, hex(begin + "9181a46e616d65a66e6f626f6479"));
        assertThat(error(refusal)).contains("\"code\":404");
        assertThat(refusal.body()).startsWith(hex("9401a137db")).endsWith(hex("c0"));
        assertThat(text(refusal.body())).contains("\"code\":404");
    }

    @Test
    void jsonInAFrameIsAnsweredInAFrame() throws Exception {
        var json = "{\"name\":\"John\"}";
        var frame = ("\0\0\0\0" + (char) json.length() + json).getBytes(StandardCharsets.US_ASCII);
        var response = call("Greeter.Hello", "application/grpc+json", frame);
        assertThat(text(response.body())).endsWith("{\"greeting\":\"Hello John\"}");
        assertThat(response.headers().firstValue("Grpc-Status")).hasValue("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0100000000", "00000000ff", "00ffffffff", "0000", "000000000100 00"})
    void aFrameWithAWrongLengthIsRefused(String hex) throws Exception {
        assertThat(error(call("Greeter.Hello", "application/grpc", hex(hex))))
                .contains("\"code\":400")
                .contains("not one gRPC frame");
    }

    @Test
    void aBrokenMessageEndsAStreamWithAnErrorAndNothingElse() throws Exception {
        try (var caller = new MicroCaller(service.address(), "Greeter.Sum", PROTOBUF)) {
            caller.send("");
            caller.send("\b\n");
            caller.send("\b");
            assertThat(caller.readResponse())
                    .contains("\"code\":400")
                    .contains("the protobuf message is cut off");
        }
        aBareMessageOfProtobufIsAnsweredInProtobuf();
    }

    @Test
    void aStreamOfMessagesWithoutDescriptorsIsRefused() throws Exception {
        try (var caller = new MicroCaller(service.address(), "Greeter.Secrets", PROTOBUF)) {
            caller.send("");
            assertThat(caller.readResponse())
                    .isEqualTo("[unsupported Content-Type: " + PROTOBUF + "]");
        }
    }

    // The envelope of 2016.

    @ParameterizedTest
    @ValueSource(strings = {PROTO_RPC, PROTOBUF, "application/octet-stream"})
    void theEnvelopeOf2016HasTheBytesOfTheVectors(String type) throws Exception {
        var request = hex("00000018" + HELLO + "00000006 0a044a6f686e");
        var response = post(request, "Content-Type", type);
        assertThat(response.body())
                .isEqualTo(hex("0000001a" + HELLO + "1a00 0000000c 120a48656c6c6f204a6f686e"));
        assertThat(type(response)).isEqualTo(PROTO_RPC);
    }

    @Test
    void zerosMayBeLeftOutOfTheEnvelopeAndHeadersChangeNothing() throws Exception {
        var request = hex("0000000f 0a0d477265657465722e48656c6c6f 00000006 0a044a6f686e");
        var response = call("Other.Name", PROTO_RPC, request);
        assertThat(response.body())
                .isEqualTo(hex("0000001a" + HELLO + "1a00 0000000c 120a48656c6c6f204a6f686e"));
    }

    @Test
    void anErrorInTheEnvelopeHasNoMessage() throws Exception {
        var request = hex("00000018" + HELLO + "00000008 0a066e6f626f6479");
        var response = text(post(request, "Content-Type", PROTO_RPC).body());
        assertThat(response)
                .contains("{\"id\":\"greeter\",\"code\":404,\"detail\":\"boom\"")
                .endsWith("\0\0\0\0");
    }

    @Test
    void callersThatLeaveTheEnvelopeOutAreUnderstoodByTheirHeaders() throws Exception {
        var response = call("Greeter.Hello", PROTO_RPC, hex("0a044a6f686e"));
        assertThat(text(response.body())).endsWith("Hello John");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "00000018",
                "ffffffff 00",
                "7fffffff 00 00000000",
                "00000001 0a 00000000",
                "00000002 0aff 00000000",
                "0000000b 12ffffffffffffffffff01 00000000",
                "00000001 07 00000000",
                "00000000 00000000 00"
            })
    void aBrokenEnvelopeIsRefusedAndTheNextCallIsAnswered(String hex) throws Exception {
        var refused = post(hex(hex), "Content-Type", PROTO_RPC);
        assertThat(refused.statusCode()).isEqualTo(200);
        assertThat(text(refused.body())).contains("rpc: ");
        theEnvelopeOf2016HasTheBytesOfTheVectors(PROTO_RPC);
    }

    // Clients.

    private static Application caller(String codec) {
        return caller(service.address(), codec);
    }

    private static Application caller(String node, String codec) {
        var address = node.replace("http:", "mucp:");
        return Local.application(Map.of("GREETER", address, "GDD_RPC_CODEC", codec));
    }

    private static Call hello(String name) {
        return Procedures.call("Greeter.Hello", SHAPES)
                .body("request", TEXTS, Map.of("name", name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "protobuf", "msgpack"})
    void aClientCallsInTheEncodingOfItsSettings(String codec) {
        try (var caller = caller(codec)) {
            assertThat(caller.client("greeter").json(hello("Jürgen"), TEXTS))
                    .isEqualTo(Map.of("greeting", "Hello Jürgen"));
            assertThatThrownBy(() -> caller.client("greeter").json(hello("nobody"), TEXTS))
                    .isEqualTo(new Fault(404, "greeter.unknown", "boom"));
        }
    }

    /** The client's only connection is free again, however the encoding failed. */
    @ParameterizedTest
    @CsvSource({"mucp, json", "mucp, protobuf", "http, json", "grpc, protobuf"})
    void anEncodingFailureReleasesTheConnection(String protocol, String codec) {
        var address = service.address().replace("http:", protocol + ":");
        var settings =
                Map.of("GREETER", address, "GDD_RPC_CODEC", codec, "GDD_CLIENT_CONNECTIONS", "1");
        JsonCodec<String> broken =
                JsonCodec.of(
                        JsonReader::string,
                        (out, value) -> {
                            throw new IllegalStateException(value);
                        });
        var call = Procedures.call("Greeter.Hello", SHAPES).body("request", broken, "no form");
        try (var caller = Local.application(settings)) {
            assertThatThrownBy(() -> caller.client("greeter").json(call, TEXTS))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("no form");
            assertThat(caller.client("greeter").json(hello("John"), TEXTS)).containsKey("greeting");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "protobuf", "msgpack"})
    void streamsHaveTheEncodingOfTheSettingsToo(String codec) {
        var counting = Procedures.call("Greeter.Count", SHAPES).body("to", INT, 300);
        var summing =
                Procedures.call("Greeter.Sum", SHAPES)
                        .items("numbers", INT, Source.of(List.of(0, 10, 13, 300)));
        try (var caller = caller(codec);
                var numbers = caller.client("greeter").items(counting, INT)) {
            for (int i = 1; i <= 300; i++) {
                assertThat(numbers.next()).isEqualTo(i);
            }
            assertThat(numbers.next()).isNull();
            assertThat(caller.client("greeter").json(summing, INT)).isEqualTo(323);
        }
    }

    @Test
    void rawBytesGoBothWays() {
        var reversing =
                Procedures.call("Greeter.Turn", SHAPES).body("bytes", BYTES, new byte[] {'x', 'y'});
        try (var caller = caller("bytes")) {
            assertThat(caller.client("greeter").json(reversing, BYTES))
                    .isEqualTo(new byte[] {'y', 'x'});
        }
    }

    @Test
    void aClientCallsInTheEnvelopeOfMessagePackRpc() throws Exception {
        var requests = new ArrayBlockingQueue<byte[]>(1);
        var body = hex("9401a130c0 81a86772656574696e67a24869");
        var head = "HTTP/1.1 200 OK\r\nContent-Type: application/msgpackrpc\r\nContent-Length: ";
        RawNode.NodeScript script =
                connection -> {
                    requests.add(connection.request().body());
                    connection.send(head + body.length + "\r\n\r\n");
                    connection.send(body);
                };
        try (var node = new RawNode(script);
                var caller = caller(node.address(), "msgpackrpc")) {
            assertThat(caller.client("greeter").json(hello("John"), TEXTS))
                    .isEqualTo(Map.of("greeting", "Hi"));
            assertThat(requests.take())
                    .isEqualTo(hex("9400a130db0000000d" + HELLO_NAME + "9181a46e616d65a44a6f686e"));
        }
    }

    /** {@code [1,7,null,5]} has the form of an envelope. */
    @Test
    void aListInMessagePackIsNotTakenForAnEnvelope() throws Exception {
        var list = hex("940107c005");
        JsonCodec<Object> any = JsonCodec.of(JsonReader::any, JsonWriter::any);
        var listing = Procedures.call("Greeter.List", SHAPES).body("to", INT, 4);
        try (var node =
                        new RawNode(line -> {
                            line.request();
                            line.send("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n");
                            line.send(list);
                        });
                var caller = caller(node.address(), "msgpack")) {
            assertThat((List<?>) caller.client("greeter").json(listing, any)).hasSize(4);
        }
    }

    @Test
    void aClientAndAServiceUnderstandEachOtherInMessagePackRpc() {
        try (var caller = caller("msgpackrpc")) {
            assertThat(caller.client("greeter").json(hello("Jürgen"), TEXTS))
                    .isEqualTo(Map.of("greeting", "Hello Jürgen"));
            assertThatThrownBy(() -> caller.client("greeter").json(hello("nobody"), TEXTS))
                    .isEqualTo(new Fault(404, "http.404", "boom").with("id", "greeter"));
        }
    }

    /** go-micro servers respond like this, with status 200 and no error header. */
    @Test
    void anUnsupportedEncodingFailsWithTheTextOfTheNode() throws Exception {
        var text = "unsupported Content-Type: application/msgpack";
        var response = RawNode.response("200 OK", "text/plain; charset=utf-8", text);
        try (var node = RawNode.respondingOnce(response);
                var caller = caller(node.address(), "msgpack")) {
            assertThatThrownBy(() -> caller.client("greeter").json(hello("John"), TEXTS))
                    .isInstanceOf(Malformed.class)
                    .hasMessageContaining(text);
        }
    }

    @Test
    void anUnknownCodecFailsTheStartAndTheKnownOnesAreListed() {
        assertThatThrownBy(() -> caller("xml"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "there is no codec \"xml\" (GDD_RPC_CODEC), only json, protobuf, msgpack,"
                                + " msgpackrpc, bytes");
    }

    @Test
    void aCodecOfAnotherModuleSaysHowToAddIt() {
        assertThatThrownBy(() -> caller("bson")).hasMessageContaining("run \"doudou add bson\"");
        assertThatThrownBy(() -> caller("bsonn")).hasMessageNotContaining("doudou add");
    }
}
