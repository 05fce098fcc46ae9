package jsonrpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Fault;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** A service can be called over JSON-RPC 2.0 as soon as the plugin is on the class path. */
class JsonRpcTest {

    private static final JsonCodec<String> TEXT =
            JsonCodec.of(JsonReader::string, JsonWriter::value);

    @AutoClose private static Application service;
    @AutoClose private static HttpClient client;

    @BeforeAll
    static void start() {
        var hello =
                Route.of("Hello", "POST", "/hello", JsonRpcTest::hello)
                        .consuming(MediaType.JSON)
                        .procedure("Greeter.Hello", Passing.BODY);
        service =
                Application.onFreePort(Settings.none())
                        .serve(Routes.of("greeter", JsonRpcTest.class).route(hello))
                        .start();
        client = HttpClient.newHttpClient();
    }

    private static Response hello(Request request) {
        var input = Input.of(request);
        var name = input.body("name", TEXT);
        input.throwIfInvalid();
        if (name.equals("nobody")) {
            throw new Fault(404, "greeter.unknown", "There is nobody.");
        }
        return Response.json(TEXT, "Hello " + name);
    }

    private static HttpResponse<String> post(String json) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(service.address() + "/jsonrpc"))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(json))
                        .build();
        return client.send(request, BodyHandlers.ofString());
    }

    private static String call(String params, String id) {
        return "{\"jsonrpc\":\"2.0\",\"method\":\"Greeter.Hello\",\"params\":[%s]%s}"
                .formatted(params, id);
    }

    @Test
    void aCallHasItsResult() throws Exception {
        assertThat(post(call("\"ann\"", ",\"id\":7")).body())
                .isEqualTo("{\"jsonrpc\":\"2.0\",\"result\":\"Hello ann\",\"id\":7}");
    }

    @Test
    void aFaultAndAWrongParameterAreErrors() throws Exception {
        assertThat(post(call("\"nobody\"", ",\"id\":1")).body())
                .contains("\"code\":-32000", "There is nobody.");
        assertThat(post(call("{}", ",\"id\":1")).body()).contains("\"code\":-32602");
    }

    @Test
    void anEmptyListOfParametersIsTheSameAsNone() throws Exception {
        var withoutParams = post("{\"method\":\"Greeter.Hello\",\"id\":1}").body();

        assertThat(post(call("", ",\"id\":1")).body()).isEqualTo(withoutParams).contains("-32602");
    }

    @Test
    void invalidRequestsGetTheStandardErrorCodes() throws Exception {
        assertThat(post("{\"method\":").body()).contains("\"code\":-32700", "\"id\":null");
        assertThat(post("{\"id\":1}").body()).contains("\"code\":-32600");
        assertThat(post("{\"method\":\"Greeter.Nope\",\"id\":1}").body())
                .contains("\"code\":-32601");
    }

    @Test
    void aBatchResponseOmitsNotifications() throws Exception {
        var calls = call("\"a\"", ",\"id\":1") + "," + call("\"b\"", "");
        assertThat(post("[" + calls + "]").body())
                .isEqualTo("[{\"jsonrpc\":\"2.0\",\"result\":\"Hello a\",\"id\":1}]");
        assertThat(post(call("\"b\"", "")).statusCode()).isEqualTo(204);
    }

    @Test
    void aNotificationOfAnUnknownMethodHasNoResponse() throws Exception {
        assertThat(post("{\"method\":\"Greeter.Nope\"}").statusCode()).isEqualTo(204);
    }

    @Test
    void aBatchMayBeginWithWhiteSpaceAndHaveInvalidCalls() throws Exception {
        assertThat(post("\n [ " + call("\"a\"", ",\"id\":1") + ", 7]").body())
                .startsWith("[")
                .contains("Hello a", "\"code\":-32600");
        assertThat(post("[]").body()).startsWith("{").contains("\"code\":-32600");
    }
}
