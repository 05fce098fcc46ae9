package io.doudou.grpc;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Local;
import io.doudou.app.Procedures;
import io.doudou.call.Caller;
import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.ErrorBody;
import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.http.ErrorForm;
import io.doudou.http.Opened;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.stream.Source;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Tests gRPC's standard health and reflection services with Doudou's own client. */
@Timeout(60)
class GrpcServicesTest {

    /** The messages of health.proto, with only the fields that these tests use. */
    private static final ServiceShapes HEALTH =
            ServiceShapes.of("grpc.health.v1")
                    .constants("Status", "UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN")
                    .record("Request")
                    .field("service", Cardinality.ONE, FieldKind.STRING)
                    .record("Response")
                    .field("status", Cardinality.ONE, "Status")
                    .procedure("Health.Check", "Request", "Response")
                    .procedure("Health.Watch", "Request", "Response")
                    .build();

    /** The messages of reflection.proto; nested responses are left as raw bytes. */
    private static final ServiceShapes REFLECTION =
            ServiceShapes.of("grpc.reflection.v1")
                    .record("Question")
                    .at(3)
                    .field("file", Cardinality.OPTIONAL, FieldKind.STRING)
                    .field("symbol", Cardinality.OPTIONAL, FieldKind.STRING)
                    .at(7)
                    .field("list", Cardinality.OPTIONAL, FieldKind.STRING)
                    .record("Answer")
                    .at(4)
                    .field("files", Cardinality.ONE, FieldKind.BYTES)
                    .at(6)
                    .field("services", Cardinality.ONE, FieldKind.BYTES)
                    .field("error", Cardinality.ONE, FieldKind.BYTES)
                    .procedure("ServerReflection.ServerReflectionInfo", "Question", "Answer")
                    .build();

    @AutoClose private final Opened opened = new Opened();
    private volatile Optional<Caller> caller = Optional.empty();

    private ServiceClient clientOf(String service, Map<String, String> settings) {
        return clientOf(service, settings, GrpcGreeter.routes());
    }

    private ServiceClient clientOf(String service, Map<String, String> settings, Routes routes) {
        var server = opened.add(Local.application(settings)).serve(routes).start();
        var key = service.toUpperCase(Locale.ROOT).replace('.', '_');
        var address = server.address().replaceFirst("http", "grpc");
        return opened.add(Local.application(Map.of(key, address))).client(service);
    }

    private static Call health(String method, String service) {
        return Procedures.call("Health." + method, HEALTH)
                .body("request", TEXTS, Map.of("service", service));
    }

    @Test
    void aProgramThatRunsIsServing() {
        var client = clientOf("grpc.health.v1", Map.of());
        var serving = Map.of("status", "SERVING");
        assertThat(client.json(health("Check", ""), TEXTS)).isEqualTo(serving);
        assertThat(client.json(health("Check", "greeter.Greeter"), TEXTS)).isEqualTo(serving);
        assertThatThrownBy(() -> client.json(health("Check", "Nobody"), TEXTS))
                .isEqualTo(new Fault(404, "service.unknown", "There is no service Nobody."));
    }

    /** A custom error body. */
    private record CustomError(String message) implements ErrorBody {

        static final ErrorForm<CustomError> FORM =
                ErrorForm.of(
                        "application/json",
                        JsonCodec.of(
                                in -> new CustomError(in.string()),
                                (out, error) -> out.value(error.message)),
                        (fault, path) -> new CustomError(fault.detail()));

        @Override
        public Fault fault(int status) {
            return new Fault(status, "told", message);
        }
    }

    @Test
    void aCustomErrorFormatAppliesToHttpOnly() {
        var routes = GrpcGreeter.routes().errors(CustomError.FORM);
        var client = clientOf("grpc.health.v1", Map.of(), routes);
        assertThatThrownBy(() -> client.json(health("Check", "Nobody"), TEXTS))
                .isEqualTo(new Fault(404, "service.unknown", "There is no service Nobody."));
    }

    @Test
    void aWatcherGetsTheStatusAtOnce() {
        var client = clientOf("grpc.health.v1", Map.of());
        try (var changes = client.items(health("Watch", ""), TEXTS)) {
            assertThat(changes.next()).isEqualTo(Map.of("status", "SERVING"));
        }
        try (var changes = client.items(health("Watch", "Nobody"), TEXTS)) {
            assertThat(changes.next()).isEqualTo(Map.of("status", "SERVICE_UNKNOWN"));
        }
    }

    private static List<String> reflect(ServiceClient client, List<Map<String, String>> requests) {
        var call =
                Procedures.call("ServerReflection.ServerReflectionInfo", REFLECTION)
                        .items("questions", TEXTS, Source.of(requests));
        var all = new ArrayList<String>();
        try (var responses = client.items(call, TEXTS)) {
            for (var response : responses) {
                var text = new StringBuilder();
                for (var part : List.of("files", "services", "error")) {
                    var bytes = Base64.getDecoder().decode(response.getOrDefault(part, ""));
                    text.append(new String(bytes, StandardCharsets.ISO_8859_1));
                }
                all.add(text.toString());
            }
        }
        return all;
    }

    @Test
    void reflectionRequestsAreAnsweredInOrder() {
        for (var version : List.of("v1", "v1alpha")) {
            var client = clientOf("grpc.reflection." + version, Map.of());
            var responses =
                    reflect(
                            client,
                            List.of(
                                    Map.of("list", ""),
                                    Map.of("symbol", "greeter.Greeter"),
                                    Map.of("symbol", "greeter.Greeter.Hello"),
                                    Map.of("symbol", "greeter.Nothing"),
                                    Map.of("file", "greeter.proto"),
                                    Map.of("file", "../greeter.proto"),
                                    Map.of()));
            assertThat(responses).hasSize(7);
            assertThat(responses.get(0)).contains("greeter.Greeter", "grpc.health.v1.Health");
            assertThat(responses.get(1)).contains("proto3", "Greeter", "Hello");
            assertThat(responses.get(2)).isEqualTo(responses.get(1));
            assertThat(responses.get(3)).endsWith("greeter.Nothing");
            assertThat(responses.get(4)).isEqualTo(responses.get(1));
            assertThat(responses.get(5)).endsWith("../greeter.proto");
            assertThat(responses.get(6)).endsWith("The request is empty.");
        }
    }

    private ServiceClient clientOfLogin(String service, Map<String, String> settings) {
        var server = opened.add(Local.application(settings));
        server.authenticate(_ -> caller);
        var address = server.serve(GrpcGreeter.routes()).start().address();
        var key = service.toUpperCase(Locale.ROOT).replace('.', '_');
        return opened.add(Local.application(Map.of(key, address.replaceFirst("http", "grpc"))))
                .client(service);
    }

    @Test
    void withAuthenticationOnlyKnownCallersGetReflection() {
        var client = clientOfLogin("grpc.reflection.v1", Map.of());
        var list = List.of(Map.of("list", ""));

        assertThatThrownBy(() -> reflect(client, list))
                .isInstanceOfSatisfying(
                        Fault.class, fault -> assertThat(fault.status()).isEqualTo(401));
        assertThat(clientOfLogin("grpc.health.v1", Map.of()).json(health("Check", ""), TEXTS))
                .containsValue("SERVING");

        caller = Optional.of(Caller.named("ada"));
        assertThat(reflect(client, list).getFirst()).contains("greeter.Greeter");
    }

    @Test
    void reflectionIsOpenWhereMethodsAreAndWarnsOfThatWithEarlierDefaults() {
        try (var log = new LogLines("io.doudou.http.protocol.ReflectionAccess")) {
            for (var settings :
                    List.of(
                            Map.of("GDD_LOGIN_DEFAULT", "anyone"),
                            Map.of("GDD_DEFAULTS", "0.5.0"))) {
                var client = clientOfLogin("grpc.reflection.v1", settings);
                assertThat(reflect(client, List.of(Map.of("list", "")))).hasSize(1);
                assertThat(reflect(client, List.of(Map.of("list", "")))).hasSize(1);
            }
            assertThat(log.with("without authentication")).hasSize(1);
        }
    }

    @Test
    void reflectionCanBeDisabled() {
        var client = clientOf("grpc.reflection.v1", Map.of("GDD_GRPC_REFLECTION", "false"));
        assertThatThrownBy(() -> reflect(client, List.of(Map.of("list", ""))))
                .isInstanceOfSatisfying(
                        Fault.class, fault -> assertThat(fault.status()).isEqualTo(501));
    }
}
