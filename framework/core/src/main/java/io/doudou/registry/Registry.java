package io.doudou.registry;

import io.doudou.api.Api;
import io.doudou.option.Settings;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Registers and finds the nodes of services. All methods may block on the network and are
 * thread-safe; a failure there is a {@link io.doudou.fault.ServiceException}. After {@link #close}
 * the methods that register, find or watch nodes throw {@link IllegalStateException}.
 */
@Api
public interface Registry extends AutoCloseable {

    /**
     * Registers the nodes of {@code service}; a registration with the same node id is replaced. If
     * registrations expire, the registry renews them until {@link #deregister} or {@link #close},
     * and registers again what was lost.
     *
     * @throws IllegalArgumentException when the service has no node
     */
    void register(Service service);

    /** Removes the nodes of {@code service} by their ids; unknown ones are ignored. */
    void deregister(Service service);

    /** Returns all versions of a service with their nodes; empty when there is none. */
    List<Service> lookup(String name);

    /**
     * Looks up a service for a caller that needs particular nodes. A registry that collects
     * responses keeps waiting until {@code isEnough} is satisfied, up to its usual timeout for the
     * first response.
     *
     * @param isEnough called with the nodes known so far; must be cheap
     */
    default List<Service> lookup(String name, Predicate<List<Service>> isEnough) {
        return lookup(name);
    }

    /** The names of all services, sorted. */
    List<String> list();

    /**
     * Watches one service. The first {@link Watch#next} returns the current nodes, once known.
     *
     * @param name of the service
     */
    Watch watch(String name);

    /**
     * The status of a node, also of one that is no longer listed. Clients read this when a node
     * disappears from a {@link #watch}: they abort calls to a node that is {@link
     * Sighting.Status#DEAD}, and wait for the responses of one that has {@link Sighting.Status#LEFT
     * left}. Reads from memory and never blocks on the network.
     *
     * @param service the name of the node's service
     * @param node its id
     * @return empty when the registry cannot tell, which is the default
     */
    default Optional<Sighting.Status> status(String service, String node) {
        return Optional.empty();
    }

    /**
     * The host at which others reach this process: the one that was set for this registry, else the
     * address from which its servers see this process. Nodes are registered with it unless the
     * operator set an address for the HTTP server. Empty when the registry knows none.
     */
    default Optional<String> host() {
        return Optional.empty();
    }

    /**
     * The reason why the other nodes do not let this process join them, such as a wrong key. The
     * application is not ready meanwhile. An outage is no rejection. Never blocks.
     */
    default Optional<String> rejection() {
        return Optional.empty();
    }

    /**
     * Whether {@link #register} has returned, but the registry's server does not have that
     * registration yet, because it is down. Never blocks.
     */
    default boolean hasPendingRegistrations() {
        return false;
    }

    /** The registry view for operators. */
    default Roster roster() {
        return Roster.of(this);
    }

    /** The status of its background work; none by default. */
    default List<WorkerStatus> workers() {
        return List.of();
    }

    /** Removes this process's registrations and ends all watches. A second call does nothing. */
    @Override
    void close();

    /** Creates an in-memory registry: the reference implementation, and the default. */
    static Registry inMemory() {
        return new MemoryRegistry();
    }

    /**
     * Combines several registries: registers in all of them, and finds the nodes of any; for a
     * duplicate node the first registry wins. While one registry works, an outage of another is
     * logged and not thrown. Closing the result closes them all.
     *
     * @param registries at least one
     */
    static Registry merged(List<Registry> registries) {
        return registries.size() == 1
                ? registries.getFirst()
                : new MergedRegistry(registries, Ticker.system());
    }

    /**
     * A registry with fixed addresses.
     *
     * @param addresses base URLs by service name; several, separated by commas, are several nodes;
     *     the scheme {@code mucp} instead of {@code http}, or {@code mucps} instead of {@code
     *     https}, means a node that is called by go-micro's remote procedure calls, and {@code
     *     grpc} or {@code grpcs} one that is called by gRPC; with {@code ws} and {@code wss},
     *     streams use WebSocket
     * @throws IllegalArgumentException naming the service and the address that is not a base URL
     */
    static Registry fixed(Map<String, String> addresses) {
        return FixedRegistry.of(addresses);
    }

    /**
     * A registry with addresses from settings, like go-doudou's clients: those of the service
     * {@code user-svc} are the setting {@code USER_SVC}. A setting is read when its service is
     * first looked up; a wrong one fails that call with an {@link IllegalArgumentException}.
     */
    static Registry fixed(Settings settings) {
        return new FixedRegistry(name -> settings.text(addressKey(name)));
    }

    /**
     * The name of the setting with a service's addresses: {@code USER_SVC} for {@code user-svc}.
     */
    static String addressKey(String name) {
        return name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }
}
