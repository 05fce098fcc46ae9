package io.doudou.grpc;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.JsonParts;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Fault;
import io.doudou.protobuf.MessageForm;
import io.doudou.protocol.Served;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The health service of gRPC ({@code grpc.health.v1.Health}). All services of a program have the
 * status of the program. Thread-safe.
 */
final class GrpcHealth {

    /** The messages of its methods. */
    static final ServiceShapes SHAPES =
            ServiceShapes.of("grpc.health.v1")
                    .constants(
                            "ServingStatus", "UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN")
                    .record("HealthCheckRequest")
                    .field("service", Cardinality.ONE, FieldKind.STRING)
                    .record("HealthCheckResponse")
                    .field("status", Cardinality.ONE, "ServingStatus")
                    .record("HealthListRequest")
                    .record("HealthListResponse")
                    .field("statuses", Cardinality.MAP, "HealthCheckResponse")
                    .procedure("Health.Check", "HealthCheckRequest", "HealthCheckResponse")
                    .procedure("Health.List", "HealthListRequest", "HealthListResponse")
                    .procedure("Health.Watch", "HealthCheckRequest", "HealthCheckResponse")
                    .build();

    private static final String SERVING = "SERVING";
    private static final String NOT_SERVING = "NOT_SERVING";
    private static final String SERVICE_UNKNOWN = "SERVICE_UNKNOWN";

    /** The interval of checks while a client watches the status. */
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(1);

    private final Served application;
    private final Supplier<Collection<String>> services;

    /**
     * @param services the full names of the services of this program
     */
    GrpcHealth(Served application, Supplier<Collection<String>> services) {
        this.application = application;
        this.services = services;
    }

    Source<byte[]> check(Source<byte[]> requests) {
        var service = service(requests);
        if (!isKnown(service)) {
            throw new Fault(404, "service.unknown", "There is no service " + service + ".");
        }
        return Source.of(List.of(response(status())));
    }

    Source<byte[]> list(Source<byte[]> requests) {
        requests.close();
        var status = Map.of("status", status());
        var all = new TreeMap<String, Map<String, String>>();
        all.put("", status);
        services.get().forEach(service -> all.put(service, status));
        return Source.of(List.of(JsonWriter.write(JsonWriter::any, Map.of("statuses", all))));
    }

    private static byte[] response(String status) {
        return JsonWriter.write(JsonWriter::any, Map.of("status", status));
    }

    /** The status now, and again after each change. An unknown service stays unknown. */
    Source<byte[]> watch(Source<byte[]> requests) {
        var isKnown = isKnown(service(requests));
        return Source.from(sink -> {
            var last = "";
            while (true) {
                var status = isKnown ? status() : SERVICE_UNKNOWN;
                if (!status.equals(last)) {
                    sink.put(response(status));
                }
                last = status;
                application.ticker().sleep(WATCH_INTERVAL);
            }
        });
    }

    private String status() {
        try {
            return application.isReady() ? SERVING : NOT_SERVING;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return NOT_SERVING;
        } catch (Exception unknown) {
            return NOT_SERVING;
        }
    }

    private boolean isKnown(String service) {
        return service.isEmpty() || services.get().contains(service);
    }

    private static String service(Source<byte[]> requests) {
        try (requests) {
            byte @Nullable [] request = requests.next();
            var name = request == null ? null : JsonParts.ofObject(request).get("service");
            return name == null || JsonParts.isNull(name) ? "" : JsonParts.text(name);
        } catch (IllegalArgumentException broken) {
            throw MessageForm.malformed(broken);
        }
    }
}
