package io.doudou.gateway;

import static io.doudou.http.Codecs.TEXT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.app.Procedures;
import io.doudou.app.Streams;
import io.doudou.call.CallScope;
import io.doudou.codec.Scalar;
import io.doudou.http.Body;
import io.doudou.http.Call;
import io.doudou.http.Codecs;
import io.doudou.http.Filter;
import io.doudou.http.Input;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.Surface;
import io.doudou.http.server.RawClient;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;

/** What a filter sees and changes is the same in a service and in a gateway. */
class FilterContractTest {

    @Nested
    class InAService extends Contract {
        @Override
        Application start(Application service, Filter filter) {
            return service.filter(filter).start();
        }
    }

    @Nested
    class InAGateway extends Contract {
        @Override
        Application start(Application service, Filter filter) {
            var settings =
                    Map.of(
                            "NOTES",
                            service.start().address(),
                            "GDD_GATEWAY_SERVICES",
                            "notes",
                            "GDD_GATEWAY_PREFIXES",
                            "/below=notes");
            return Gateway.on(cluster.alone(settings)).filter(filter).start();
        }

        @Test
        void belowAPrefixVerbAndPathMayChangeWithinItsRules() throws Exception {
            change(request -> moved(request, "GET", "/below/notes/8", Map.of()));
            assertThat(cluster.send("DELETE", front.address() + "/below/old").body())
                    .contains("id=8");

            change(request -> moved(request, "GET", "/below/go-doudou/public", Map.of()));
            assertThat(get("/below/old")).contains("route.unknown");

            change(request -> moved(request, "GET", "/notes/8", Map.of()));
            assertThat(get("/below/old")).contains("no longer matches its route");
        }

        @Test
        void aHeaderThatEachAttemptWritesIsRefused() throws Exception {
            change(request -> request.with("baggage", "tenant=own"));

            assertThat(get("/notes/7")).contains("filter.invalid", "baggage", "CallScope");
        }

        @Test
        void aServerThatTakesHeadersForMetadataGetsThatOfTheFilter() {
            filter =
                    (request, next) ->
                            CallScope.current()
                                    .with("tenant", "own")
                                    .call(() -> next.handle(request));

            assertThat(
                            CallScope.NONE
                                    .with("tenant", "other")
                                    .call(() ->
                                            client("grpc")
                                                    .json(
                                                            Procedures.call("Notes.Header")
                                                                    .body("name", TEXT, "tenant"),
                                                            TEXT)))
                    .isEqualTo("[own]");
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Contract {

        @AutoClose final LocalCluster cluster = new LocalCluster();
        volatile Filter filter = Surface.Mount.NO_FILTER;
        Application front;

        /** Returns the server that clients call. */
        abstract Application start(Application service, Filter filter);

        @BeforeAll
        void open() throws Exception {
            front =
                    start(
                            cluster.alone(Map.of()).serve(notes()),
                            (request, next) -> filter.filter(request, next));
            cluster.await(front, "/notes/7", 200);
        }

        @ParameterizedTest
        @CsvSource({"http,HTTP", "grpc,GRPC", "ws,OTHER"})
        void itSeesTheVerbAndPathOfTheRouteInEveryProtocol(String scheme, String protocol) {
            var seen = new ConcurrentLinkedQueue<String>();
            change(request -> {
                seen.add(request.method() + " " + request.path() + " " + request.protocol());
                return request;
            });

            try (var numbers =
                    client(scheme)
                            .items(
                                    Procedures.call("Notes.Count").body("to", Codecs.INT, 1),
                                    Codecs.INT)) {
                assertThat(numbers.next()).isEqualTo(1);
            }
            assertThat(seen).containsExactly("POST /count " + protocol);
        }

        @Test
        void itSeesPathVariables() throws Exception {
            filter = (request, _) -> Response.content("text/plain", "" + request.pathVariables());

            assertThat(get("/notes/a%2Fb")).isEqualTo("{id=a/b}");
        }

        @Test
        void aChangedQueryTakesEffectAndStaysAQuery() throws Exception {
            change(it ->
                    new Request(
                            it.method(),
                            it.path(),
                            "owner=me",
                            it.pathVariables(),
                            it.headers(),
                            it.body(),
                            it.remoteAddress(),
                            it.scheme()));
            assertThat(get("/notes/7?owner=other")).contains("owner=me");

            change(request -> request.withQuery("owner=书 #\r\nX-Team: b"));
            assertThat(get("/notes/7")).contains("owner=书 #\\r\\nX-Team: b team=null");

            change(request -> request.withQuery(""));
            assertThat(get("/notes/7?owner=other")).contains("owner=null");
        }

        @Test
        void aProcedureCallHasNoQueryToChange() {
            change(request -> request.withQuery("owner=me"));

            assertThatThrownBy(() -> find("grpc"))
                    .hasMessageContaining("query of a procedure call");
        }

        @Test
        void aChangedPathOrVariableTakesEffect() throws Exception {
            change(request -> moved(request, "GET", "/notes/8?", request.pathVariables()));
            assertThat(get("/notes/me?owner=ann")).contains("id=8? owner=ann");

            change(request -> moved(request, "GET", request.path(), Map.of("id", "a/b")));
            assertThat(get("/notes/me")).contains("id=a/b");
        }

        @Test
        void aChangedPathKeepsItsCustomVerb() throws Exception {
            change(request -> moved(request, "GET", "/drafts/8:show", request.pathVariables()));
            assertThat(get("/drafts/me:show")).contains("id=8 ");

            change(request -> moved(request, "GET", "/drafts/8:hide", request.pathVariables()));
            assertThat(get("/drafts/me:show")).contains("no longer matches its route");
        }

        @ParameterizedTest
        @CsvSource({"DELETE,/notes/7", "GET,/other/7", "POST,/sum"})
        void aRequestCannotMoveToAnotherRoute(String method, String path) throws Exception {
            change(request -> moved(request, method, path, request.pathVariables()));

            assertThat(get("/notes/7")).contains("filter.invalid", "no longer matches its route");
        }

        @ParameterizedTest
        @ValueSource(strings = {"http", "grpc"})
        void aChangedHeaderReachesItsParameter(String scheme) {
            change(it ->
                    new Request(
                            it.method(),
                            it.path(),
                            it.query(),
                            it.pathVariables(),
                            it.with("X-Team", "own").headers(),
                            it.body(),
                            it.remoteAddress(),
                            it.scheme()));

            assertThat(find(scheme)).isEqualTo("id=7 owner=other team=own");
        }

        @ParameterizedTest
        @ValueSource(strings = {"X-Own", "X-Forwarded-For", "X-Request-ID", "Host"})
        void aChangedHeaderTakesEffect(String name) {
            change(request -> request.with(name, "own"));

            assertThat(
                            client("http")
                                    .json(
                                            Procedures.call("Notes.Header")
                                                    .body("name", TEXT, name),
                                            TEXT))
                    .isEqualTo("[own]");
        }

        @Test
        void aRemovedHeaderIsGone() {
            change(request -> request.without("X-Team"));

            assertThat(find("http")).endsWith("team=null");
        }

        @Test
        void itSeesJsonAsBytesHoweverTheClientSendsIt() throws Exception {
            var seen = new ConcurrentLinkedQueue<String>();
            change(request -> {
                if (request.body() instanceof Body.Bytes bytes) {
                    seen.add(new String(bytes.content(), UTF_8));
                }
                return request;
            });
            var compressed = new ByteArrayOutputStream();
            try (var gzip = new GZIPOutputStream(compressed)) {
                gzip.write("\"Host\"".getBytes(UTF_8));
            }

            try (var client = new RawClient(URI.create(front.address()).getPort())) {
                client.send(
                                "POST /header HTTP/1.1\r\n"
                                        + "Host: x\r\n"
                                        + "Content-Type: application/json\r\n")
                        .send("Content-Encoding: gzip\r\nTransfer-Encoding: chunked\r\n\r\n")
                        .send(Integer.toHexString(compressed.size()) + "\r\n")
                        .send(compressed.toByteArray())
                        .send("\r\n0\r\n\r\n");
                assertThat(client.readResponse().text()).isEqualTo("\"[x]\"");
            }
            assertThat(seen).containsExactly("\"Host\"");
        }

        @Test
        void aStreamThatWasReadFailsTheRequest() throws Exception {
            filter =
                    (request, next) -> {
                        read(request);
                        return next.handle(request);
                    };

            assertThat(sum()).contains("filter.invalid", "read already");
        }

        @Test
        void aStreamCannotBePassedOnTwice() throws Exception {
            filter =
                    (request, next) -> {
                        next.handle(request);
                        return next.handle(request);
                    };

            assertThat(sum()).contains("read already");
        }

        @Test
        void bytesThatArePutBackArrive() throws Exception {
            filter = (request, next) -> next.handle(request.with(new Body.Bytes(read(request))));

            assertThat(sum()).isEqualTo("3");
        }

        private String sum() throws IOException {
            return FilterContractTest.sum(front);
        }

        private String find(String scheme) {
            return client(scheme)
                    .json(
                            Call.of("Find", "GET", "/notes/{id}")
                                    .procedure("Notes.Find", Passing.NAMED)
                                    .path("id", Scalar.STRING, "7")
                                    .query("owner", Scalar.STRING, "other")
                                    .header("X-Team", Scalar.STRING, "other"),
                            TEXT);
        }

        void change(UnaryOperator<Request> change) {
            filter = (request, next) -> next.handle(change.apply(request));
        }

        String get(String target) throws Exception {
            return cluster.get(front, target).body();
        }

        ServiceClient client(String scheme) {
            return cluster.caller("notes", scheme, front).client("notes");
        }
    }

    @Test
    void aFilterOfOneServiceLosesNoValuesEither() throws Exception {
        Map<String, Filter> filters =
                Map.of(
                        "3",
                        (request, next) -> next.handle(request),
                        ".*read already.*",
                        (request, next) -> {
                            read(request);
                            return next.handle(request);
                        },
                        ".*Application.filter.*",
                        (request, next) ->
                                next.handle(request.with(new Body.Bytes(read(request)))));
        try (var cluster = new LocalCluster()) {
            for (var each : filters.entrySet()) {
                assertThat(
                                sum(
                                        cluster.alone(Map.of())
                                                .serve(
                                                        notes().translated()
                                                                .filtered(each.getValue()))
                                                .start()))
                        .matches(each.getKey());
            }
        }
    }

    @Test
    void withEarlierDefaultsAFilterOfOneServiceMayChangeThePath() throws Exception {
        Filter move = (request, next) -> next.handle(moved(request, "POST", "/v1/sum", Map.of()));
        // Routes get no settings, so they have the defaults of the process.
        var command = System.setProperty("sun.java.command", "Main --defaults=0.2.0");
        try (var cluster = new LocalCluster()) {
            var server = cluster.alone(Map.of());

            assertThat(sum(server.serve(notes().translated().filtered(move)).start()))
                    .isEqualTo("3");
        } finally {
            System.setProperty("sun.java.command", command);
        }
    }

    private static String sum(Application server) throws IOException {
        try (var client = new RawClient(URI.create(server.address()).getPort())) {
            return client.post("/sum", "application/x-ndjson", "1\n2\n").text();
        }
    }

    private static byte[] read(Request request) throws IOException {
        return ((Body.Stream) request.body()).content().readAllBytes();
    }

    private static Request moved(
            Request it, String method, String path, Map<String, String> variables) {
        return new Request(
                method,
                path,
                it.query(),
                variables,
                it.headers(),
                it.body(),
                it.remoteAddress(),
                it.scheme());
    }

    private static Routes notes() {
        return Routes.of("notes", FilterContractTest.class)
                .route(Route.of("Show", "GET", "/drafts/{id}:show", FilterContractTest::parameters))
                .route(
                        Route.of("Find", "GET", "/notes/{id}", FilterContractTest::parameters)
                                .procedure("Notes.Find", Passing.NAMED))
                .route(
                        Procedures.unary(
                                "Notes.Header",
                                it ->
                                        Response.json(
                                                TEXT,
                                                ""
                                                        + it.headers()
                                                                .all(
                                                                        Procedures.body(
                                                                                it, "name",
                                                                                TEXT)))))
                .route(Procedures.serverStream("Notes.Count", Streams::count))
                .route(Procedures.clientStream("Notes.Sum", Streams::sum))
                .asPublic();
    }

    private static Response parameters(Request request) {
        var input = Input.of(request);
        return Response.json(
                TEXT,
                "id=%s owner=%s team=%s"
                        .formatted(
                                input.path("id").optional(Scalar.STRING),
                                input.query("owner").optional(Scalar.STRING),
                                input.header("X-Team").optional(Scalar.STRING)));
    }
}
