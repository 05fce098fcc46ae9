package io.doudou.gossip.discovery;

import io.doudou.registry.Registry;
import io.doudou.registry.Service;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The services of this member, and the part of them that fits into its metadata. Guarded by its
 * owner.
 *
 * <p>Content is omitted in steps until it fits: first the endpoints, which are largest, then the
 * metadata of services, then all services but the first, then everything but go-doudou's eight
 * keys. These must fit: without them the node could not be found.
 */
final class LocalOffer {

    /** The most bytes of metadata that every member accepts. */
    static final int META_BYTES_MAX = 512;

    private final String host;
    private final Registry offered = Registry.inMemory();
    private NodeMeta meta;

    /**
     * An offer without services.
     *
     * @param host the advertised host of this member
     * @param meta its other metadata
     */
    LocalOffer(String host, NodeMeta meta) {
        this.host = host;
        this.meta = meta;
    }

    /**
     * Adds the nodes of a service.
     *
     * @param revision the new revision of the offer
     * @throws IllegalArgumentException when it would not fit; then nothing has changed
     */
    void add(Service service, long revision) {
        var before = services();
        offered.register(service);
        try {
            fit(revision);
        } catch (IllegalArgumentException tooLarge) {
            offered.deregister(service);
            before.forEach(offered::register);
            throw tooLarge;
        }
    }

    /** Removes the nodes of a service; unknown ones are ignored. */
    void remove(Service service, long revision) {
        offered.deregister(service);
        fit(revision);
    }

    /** All services, complete. */
    List<Service> services() {
        return offered.list().stream().flatMap(name -> offered.lookup(name).stream()).toList();
    }

    /** The metadata for other members. */
    NodeMeta meta() {
        return meta;
    }

    byte[] json() {
        return meta.json(host);
    }

    private void fit(long revision) {
        var services = services();
        var named = named(services);
        var least = named.withOffer(new Offer(List.of(), revision));
        var candidates =
                List.of(
                        named.withOffer(new Offer(services, 0)),
                        named.withOffer(
                                new Offer(
                                        reduce(services, LocalOffer::withoutEndpoints), revision)),
                        named.withOffer(new Offer(reduce(services, LocalOffer::bare), revision)),
                        named.withOffer(
                                new Offer(reduce(first(services), LocalOffer::bare), revision)),
                        least,
                        least.withBuild(least.build().withoutFramework()));
        int bytes = 0;
        for (var candidate : candidates) {
            bytes = candidate.json(host).length;
            if (bytes <= META_BYTES_MAX) {
                meta = candidate;
                return;
            }
        }
        throw new IllegalArgumentException(
                "the metadata of this node takes %s bytes, but the limit is %s: shorten the name or the root path of service %s"
                        .formatted(bytes, META_BYTES_MAX, named.service()));
    }

    /** Fills go-doudou's eight keys from the first service that has a base URL. */
    private NodeMeta named(List<Service> services) {
        var first = services.stream().filter(LocalOffer::hasBaseUrl).findFirst();
        if (first.isEmpty()) {
            return named("", "", 0);
        }
        var baseUrl = URI.create(address(first.get()));
        var path = baseUrl.getRawPath() == null ? "" : baseUrl.getRawPath();
        return named(first.get().name(), path, Math.max(0, baseUrl.getPort()));
    }

    private NodeMeta named(String service, String path, int port) {
        return new NodeMeta(
                service, path, port, meta.registeredAt(), meta.build(), meta.weight(), Offer.NONE);
    }

    private static String address(Service service) {
        return service.nodes().getFirst().address();
    }

    /** The first service with its nodes, enough to show where the node is. */
    private static List<Service> first(List<Service> services) {
        return services.stream().filter(LocalOffer::hasBaseUrl).limit(1).toList();
    }

    private static boolean hasBaseUrl(Service service) {
        return address(service).contains("://");
    }

    private static List<Service> reduce(List<Service> services, UnaryOperator<Service> reduction) {
        return services.stream().map(reduction).toList();
    }

    private static Service withoutEndpoints(Service service) {
        return new Service(
                service.name(), service.version(), service.metadata(), List.of(), service.nodes());
    }

    private static Service bare(Service service) {
        return new Service(service.name(), service.version(), Map.of(), List.of(), service.nodes());
    }
}
