package io.doudou.app;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.fault.Problems;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.registry.Endpoint;
import io.doudou.registry.EndpointJson;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Shape;
import io.doudou.registry.canary.Canary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Registers this node in the registry for each service that it serves. */
final class Announcement {

    private static final String ENDPOINTS = ".endpoints.json";

    /** A placeholder for null, which the command-line tools of other frameworks cannot read. */
    private static final Shape PLACEHOLDER = new Shape("Message", "Message", List.of());

    private static final JsonCodec.Read<List<Endpoint>> ENDPOINT_LIST =
            in -> in.list(EndpointJson.CODEC::read);

    private final Registry registry;
    private final String address;
    private final List<Service> services = new CopyOnWriteArrayList<>();

    // Guarded by this. The interfaces whose endpoints are not read yet, by the name of their
    // service.
    private final Map<String, List<Routes>> undescribed = new LinkedHashMap<>();

    /**
     * Prepares the registration.
     *
     * @param announced the address and protocol of this node
     * @param random creates the id of this node
     */
    Announcement(
            Settings settings,
            Registry registry,
            List<Routes> served,
            AnnouncedAddress announced,
            RandomGenerator random) {
        this.registry = registry;
        this.address = announced.address();
        for (var routes : served) {
            undescribed.computeIfAbsent(routes.service(), _ -> new ArrayList<>()).add(routes);
        }
        undescribed
                .values()
                .forEach(all -> services.add(service(settings, all, announced, random)));
    }

    /** The services under their registered names. */
    static List<Routes> named(List<Routes> all, Settings settings) {
        var name = settings.get(ApplicationOptions.SERVICE_NAME);
        return name.isEmpty() || all.size() != 1 ? all : List.of(all.getFirst().named(name));
    }

    void register() {
        readEndpoints();
        registerAsItIs();
    }

    /** Registers without reading the endpoints, which would load the JSON parser. */
    void registerAsItIs() {
        for (var service : services) {
            registry.register(service);
        }
    }

    /** Registers with the mark that makes callers avoid this node; {@link #register} removes it. */
    void registerAsNotServing() {
        readEndpoints();
        for (var service : services) {
            var node = service.nodes().getFirst();
            var metadata = new TreeMap<>(node.metadata());
            metadata.put("doudou-serving", "false");
            registry.register(
                    service.withNodes(List.of(new Node(node.id(), node.address(), metadata))));
        }
    }

    /**
     * Gives the node of each service its part in a canary's rule, from the next registration on.
     *
     * @param mark by the version of the service; empty for none
     */
    synchronized void markCanary(UnaryOperator<String> mark) {
        services.replaceAll(service -> {
            var node = service.nodes().getFirst();
            var metadata = new TreeMap<>(node.metadata());
            metadata.put(Canary.KEY, mark.apply(service.version()));
            metadata.remove(Canary.KEY, "");
            return service.withNodes(List.of(new Node(node.id(), node.address(), metadata)));
        });
    }

    /** Adds the endpoints to a registration that lacks them. */
    synchronized void describe() {
        if (!undescribed.isEmpty()) {
            register();
        }
    }

    private synchronized void readEndpoints() {
        if (!undescribed.isEmpty()) {
            services.replaceAll(this::described);
            undescribed.clear();
        }
    }

    private Service described(Service service) {
        var interfaces = undescribed.getOrDefault(service.name(), List.of());
        var endpoints = interfaces.stream().flatMap(each -> endpoints(each).stream()).toList();
        return new Service(
                service.name(), service.version(), service.metadata(), endpoints, service.nodes());
    }

    /** Whether the registry's server has yet to get the last registration. */
    boolean isPending() {
        return registry.hasPendingRegistrations();
    }

    String address() {
        return address;
    }

    List<Service> services() {
        return List.copyOf(services);
    }

    void deregister() {
        synchronized (this) {
            // A later description would register the node again.
            undescribed.clear();
        }
        services.forEach(registry::deregister);
    }

    /** Interfaces with one service name, as of one {@code .proto} file, are one service. */
    private static Service service(
            Settings settings,
            List<Routes> all,
            AnnouncedAddress announced,
            RandomGenerator random) {
        var routes = all.getFirst();
        var configured = settings.get(ApplicationOptions.NODE_ID);
        // Uniqueness is enough, and UUID.randomUUID() would initialize the JDK's cryptography.
        var id =
                configured.isEmpty()
                        ? new UUID(random.nextLong(), random.nextLong())
                        : distinction(all) + configured;
        var node =
                new Node(
                        routes.service() + "-" + id,
                        announced.address(),
                        metadata(settings, all, announced));
        return new Service(
                routes.service(), version(settings, routes), Map.of(), List.of(), List.of(node));
    }

    /**
     * Programs with different services of one {@code .proto} package share its name, and each may
     * have a node 1. A hash keeps the id short enough for a DNS label.
     */
    private static String distinction(List<Routes> all) {
        var shapes = all.getFirst().shapes().get();
        if (!shapes.isFromProto() || !shapes.packageName().equals(all.getFirst().service())) {
            return "";
        }
        var interfaces = all.stream().map(each -> each.contract().getName()).sorted().toList();
        return Integer.toHexString(interfaces.hashCode()) + "-";
    }

    /** The endpoints from the generator; hand-written routes get placeholder descriptions. */
    private static List<Endpoint> endpoints(Routes routes) {
        var document = routes.document(ENDPOINTS);
        if (document.isEmpty()) {
            return routes.list().stream()
                    .flatMap(route -> route.procedure().stream())
                    .map(procedure ->
                            new Endpoint(procedure.name(), PLACEHOLDER, PLACEHOLDER, Map.of()))
                    .toList();
        }
        try (var in = document.get()) {
            var problems = new Problems();
            var read = JsonReader.read(in.readAllBytes(), ENDPOINTS, ENDPOINT_LIST, problems);
            problems.throwIfAny();
            return read;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Map<String, String> metadata(
            Settings settings, List<Routes> all, AnnouncedAddress announced) {
        var metadata = new TreeMap<String, String>();
        for (var pair : settings.get(ApplicationOptions.NODE_METADATA).split(",")) {
            var equals = pair.indexOf('=');
            if (equals > 0) {
                metadata.put(pair.substring(0, equals).strip(), pair.substring(equals + 1).strip());
            }
        }
        metadata.putAll(announced.metadata());
        metadata.putAll(OnceMethods.metadata(all));
        return metadata;
    }

    /** The configured version, else the one in the manifest of the interface's jar. */
    private static String version(Settings settings, Routes routes) {
        var configured = settings.get(ApplicationOptions.SERVICE_VERSION);
        if (!configured.isEmpty()) {
            return configured;
        }
        return Optional.ofNullable(routes.contract().getPackage().getImplementationVersion())
                .orElse("");
    }
}
