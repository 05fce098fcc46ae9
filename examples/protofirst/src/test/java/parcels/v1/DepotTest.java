package parcels.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.app.TestSystem;
import io.doudou.fault.Fault;
import io.doudou.option.Settings;
import io.doudou.stream.Source;

import org.junit.jupiter.api.Test;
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
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Calls the service of a {@code .proto} file over every protocol that it serves. */
class DepotTest {

    private static final Parcel PARCEL =
            new Parcel(
                    "Ada",
                    1200,
                    Parcel.State.STATE_ON_ITS_WAY,
                    Optional.of(new Parcel.Payment.Card(new Card("4711"))),
                    Optional.of(Instant.parse("2026-11-22T10:15:30.5Z")));

    @ParameterizedTest
    @CsvSource({"http, json", "mucp, json", "mucp, protobuf", "grpc, protobuf"})
    void recordsRoundTripOverEveryProtocolAndCodec(String protocol, String codec) {
        try (var depot = start();
                var caller = caller(depot, protocol, codec)) {
            var parcels = ParcelsClient.of(caller.client("parcels.v1"));

            assertThat(parcels.getParcel(parcels.send(PARCEL))).isEqualTo(PARCEL);
            assertThatThrownBy(() -> parcels.getParcel(new Ticket(7)))
                    .isInstanceOfSatisfying(
                            Fault.class,
                            fault -> assertThat(fault.code()).isEqualTo("parcel.unknown"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "mucp", "grpc"})
    void streamsGoBothWays(String protocol) {
        try (var depot = start();
                var caller = caller(depot, protocol, "protobuf")) {
            var parcels = ParcelsClient.of(caller.client("parcels.v1"));
            var two = List.of(PARCEL, PARCEL);

            assertThat(all(parcels.sendMany(Source.of(two))))
                    .containsExactly(new Ticket(1), new Ticket(2));
            assertThat(all(parcels.follow(new Ticket(2))))
                    .containsExactly(new Stop("depot"), new Stop("door of Ada"));
            assertThat(parcels.weigh(Source.of(two))).isEqualTo(new Weight(2400));
        }
    }

    @Test
    void aBuilderLeavesTheOtherFieldsUnset() {
        // region: builder
        var parcel = Parcel.builder().receiver("Ada").grams(1200).build();
        // endregion

        assertThat(parcel.payment()).isEmpty();
        assertThat(describe(parcel)).isEqualTo("new");
        assertThat(describe(parcel.toBuilder().state(Parcel.State.of(7)).build()))
                .isEqualTo("state 7");
    }

    private static String describe(Parcel parcel) {
        // region: switch
        return switch (parcel.state()) {
            case Parcel.State.Known.STATE_NEW -> "new";
            case Parcel.State.Known.STATE_ON_ITS_WAY -> "on its way";
            case Parcel.State.Unrecognized(int number) -> "state " + number;
        };
        // endregion
    }

    /** Fields that protobuf omits may be omitted from JSON too. */
    @Test
    void anHttpCallerNeedsOnlyJson() throws IOException, InterruptedException {
        try (var depot = start();
                var http = HttpClient.newHttpClient()) {
            var json = "{\"receiver\":\"Ada\",\"payment\":{\"type\":\"stamps\",\"value\":85}}";
            var postRequest = HttpRequest.newBuilder(URI.create(depot.address() + "/send"));
            postRequest
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(json));
            var ticket = http.send(postRequest.build(), BodyHandlers.ofString());
            var getRequest =
                    HttpRequest.newBuilder(URI.create(depot.address() + "/parcel?number=1"));
            var parcel = http.send(getRequest.build(), BodyHandlers.ofString());

            assertThat(ticket.body()).isEqualTo("{\"number\":1}");
            assertThat(parcel.body())
                    .contains("\"receiver\":\"Ada\",\"grams\":0,\"state\":\"STATE_NEW\"")
                    .contains("\"payment\":{\"type\":\"stamps\",\"value\":85}");
        }
    }

    /** The JSON that programs with {@code protoc}-generated messages send. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"card\":{\"number\":\"4711\"}",
                "\"payment\":null,\"card\":{\"number\":\"4711\"}",
                "\"card\":{\"number\":\"4711\"},\"stamps\":null,\"payment\":null",
                "\"payment\":{\"type\":\"card\",\"value\":{\"number\":\"4711\"}}"
            })
    void routesReadAOneofInTheJsonOfProtobuf(String payment)
            throws IOException, InterruptedException {
        try (var depot = start()) {
            var ticket = send(depot, "{\"receiver\":\"Ada\"," + payment + ",\"grams\":7}");

            assertThat(ticket.body()).isEqualTo("{\"number\":1}");
            var stored = ParcelsClient.of(depot.client("parcels.v1")).getParcel(new Ticket(1));
            assertThat(stored.payment()).isEqualTo(PARCEL.payment());
            assertThat(stored.grams()).isEqualTo(7);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"card\":{},\"stamps\":85 | .stamps | must not be combined with" + " \\\"card\\\"",
                "\"stamps\":85,\"payment\":{\"type\":\"card\",\"value\":{}}"
                        + " | .payment | must not be combined with \\\"stamps\\\"",
                "\"card\":{\"number\":7} | .card.number | must be a string",
                "\"stamps\":\"many\" | .stamps | must be a 32-bit integer"
            })
    void aWrongOneofIsAProblemThatNamesItsMembers(String payment, String path, String detail)
            throws IOException, InterruptedException {
        try (var depot = start()) {
            var refusal = send(depot, "{" + payment + "}");

            assertThat(refusal.statusCode()).isEqualTo(400);
            assertThat(refusal.body()).contains(path).contains(detail);
        }
    }

    /** The caller behaves like a program that uses a protobuf library. */
    @Test
    void routesUseProtobufJsonWhenTheCallerRequestsIt() throws IOException, InterruptedException {
        try (var depot = start();
                var http = HttpClient.newHttpClient()) {
            var type = "application/protobuf+json";
            var json = "{\"receiver\":\"Ada\",\"state\":2,\"stamps\":85}";
            var postRequest =
                    HttpRequest.newBuilder(URI.create(depot.address() + "/send"))
                            .headers("Content-Type", type, "Accept", type)
                            .POST(BodyPublishers.ofString(json));
            assertThat(http.send(postRequest.build(), BodyHandlers.ofString()).body())
                    .isEqualTo("{\"number\":1}");

            var getRequest =
                    HttpRequest.newBuilder(URI.create(depot.address() + "/parcel?number=1"));
            var plainJson = http.send(getRequest.build(), BodyHandlers.ofString());
            var protobufJson =
                    http.send(getRequest.header("Accept", type).build(), BodyHandlers.ofString());

            assertThat(plainJson.body()).contains("\"payment\":{\"type\":\"stamps\",\"value\":85}");
            assertThat(plainJson.headers().firstValue("Content-Type")).contains("application/json");
            assertThat(protobufJson.body())
                    .isEqualTo(
                            "{\"receiver\":\"Ada\",\"grams\":0,\"state\":2,\"stamps\":85,"
                                    + "\"sent\":null}");
            assertThat(protobufJson.headers().firstValue("Content-Type")).contains(type);
            assertThat(protobufJson.headers().firstValue("Vary"))
                    .hasValueSatisfying(names -> assertThat(names).contains("Accept"));
        }
    }

    private static HttpResponse<String> send(Application depot, String parcel)
            throws IOException, InterruptedException {
        try (var http = HttpClient.newHttpClient()) {
            var request =
                    HttpRequest.newBuilder(URI.create(depot.address() + "/send"))
                            .header("Content-Type", "application/json")
                            .POST(BodyPublishers.ofString(parcel));
            return http.send(request.build(), BodyHandlers.ofString());
        }
    }

    @Test
    void recordsRoundTripInATestSystem() {
        var depot = new AtomicReference<Application>();
        try (var system =
                TestSystem.of(app -> depot.set(app.serve(ParcelsRoutes.of(new Depot()))))) {
            var parcels = ParcelsClient.of(system.client("parcels.v1"));

            assertThat(parcels.getParcel(parcels.send(PARCEL))).isEqualTo(PARCEL);
            assertThat(all(parcels.sendMany(Source.of(List.of(PARCEL))))).hasSize(1);
            assertThat(depot.get().address()).endsWith(":0");
        }
    }

    /** As go-micro's clients send messages that {@code protoc} has generated for Go. */
    @Test
    void programsInGoCallItInTheJsonOfProtobuf() throws IOException, InterruptedException {
        try (var depot = start();
                var http = HttpClient.newHttpClient()) {
            var parcel =
                    "{\"receiver\":\"Ada\",\"grams\":1200,\"state\":\"STATE_ON_ITS_WAY\","
                        + "\"card\":{\"number\":\"4711\"},\"sent\":\"2026-11-22T10:15:30.500Z\"}";
            var ticket = http.send(call(depot, "Send", parcel), BodyHandlers.ofString());
            var stored =
                    http.send(
                            call(depot, "GetParcel", "{\"number\":\"1\"}"),
                            BodyHandlers.ofString());

            assertThat(ticket.body()).isEqualTo("{\"number\":1}");
            assertThat(stored.body()).isEqualTo(parcel);
            assertThat(ParcelsClient.of(depot.client("parcels.v1")).getParcel(new Ticket(1)))
                    .isEqualTo(PARCEL);
        }
    }

    private static HttpRequest call(Application depot, String method, String message) {
        return HttpRequest.newBuilder(URI.create(depot.address()))
                .headers("Content-Type", "application/json", "Micro-Endpoint", "Parcels." + method)
                .POST(BodyPublishers.ofString(message))
                .build();
    }

    private static <T> List<T> all(Source<T> source) {
        var all = new ArrayList<T>();
        try (source) {
            source.forEach(all::add);
        }
        return all;
    }

    private static Application start() {
        return application(Map.of("GDD_HOST", "127.0.0.1", "GDD_PORT", "0"))
                .serve(ParcelsRoutes.of(new Depot()))
                .start();
    }

    private static Application caller(Application depot, String protocol, String codec) {
        var address = depot.address().replaceFirst("http", protocol);
        return application(Map.of("PARCELS_V1", address, "GDD_RPC_CODEC", codec));
    }

    private static Application application(Map<String, String> environment) {
        return Application.with(Settings.load(new String[0], environment, Path.of("")));
    }
}
