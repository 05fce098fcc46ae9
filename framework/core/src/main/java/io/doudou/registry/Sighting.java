package io.doudou.registry;

import io.doudou.api.Spi;

import java.util.List;
import java.util.Map;

/**
 * The status of a node as operators see it, also of one that is suspected or gone.
 *
 * @param service the name of its service; empty when it has none
 * @param node its name in the registry
 * @param address its base URL; empty when it has none
 * @param status as this process knows it
 * @param details further facts, by the names below, all optional
 */
@Spi
public record Sighting(
        String service, String node, String address, Status status, Map<String, String> details) {

    /** The key for the time of registration, in RFC 3339 format. */
    public static final String REGISTERED = "registered";

    /** The runtime of its program: {@code java 25.0.3}. */
    public static final String RUNTIME = "runtime";

    /** The framework version that it was built with. */
    public static final String FRAMEWORK = "framework";

    /** The user who built its program. */
    public static final String BUILD_USER = "buildUser";

    /** When its program was built. */
    public static final String BUILD_TIME = "buildTime";

    /**
     * The port of its management pages, if they have a separate one. Also the key in the node's
     * metadata.
     */
    public static final String PAGES_PORT = "pages";

    /** The version of its service. */
    public static final String VERSION = "version";

    /** The names of all its services, one on each line, if it has several. */
    public static final String SERVICES = "services";

    /** Further metadata, as JSON. */
    public static final String NOTE = "note";

    public Sighting {
        details = Map.copyOf(details);
    }

    /** The names of all its services, without those under which the HTTP broker subscribes. */
    public List<String> services() {
        return details.getOrDefault(SERVICES, service)
                .lines()
                .filter(name -> !isSubscription(name))
                .toList();
    }

    private static boolean isSubscription(String name) {
        return name.startsWith("topic:")
                || name.equals("micro.http.broker")
                || name.equals("go.micro.http.broker");
    }

    /** Whether a node is alive. */
    public enum Status {
        ALIVE,
        /** It did not respond, and may be dead. */
        SUSPECT,
        /** It was stopped. */
        LEFT,
        /** It crashed, or cannot be reached. */
        DEAD
    }
}
