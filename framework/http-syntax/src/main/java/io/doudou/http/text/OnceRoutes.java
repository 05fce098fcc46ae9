package io.doudou.http.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.registry.Node;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * The metadata in which a node announces the routes whose calls take effect once there: {@code
 * doudou-once=5f1c09ab.0c77e2d4}, with a hash for each route. Further routes follow in {@code
 * doudou-once-1} and so on, because registries limit the length of a value.
 *
 * <p>Routes are named as by {@link MeantRoute#of}, which stays the same when a method is renamed.
 */
public final class OnceRoutes {

    /**
     * The value of {@code Expect} in a request that must run only where its route takes effect
     * once. Any other node responds with 417, and so do all earlier releases over HTTP/1.1. With
     * {@code OPTIONS} it asks about the route in {@link MeantRoute#HEADER}.
     */
    public static final String EXPECTATION = "doudou-once";

    /** The value of {@link MeantRoute#HEADER} in the response that says yes. */
    public static final String PROMISED = "once";

    private static final String KEY = "doudou-once";
    private static final int ROUTES_PER_VALUE = 24;

    private OnceRoutes() {}

    /** The metadata of a node with these routes. */
    public static Map<String, String> metadata(List<String> routes) {
        var metadata = new HashMap<String, String>();
        for (int at = 0; at < routes.size(); at += ROUTES_PER_VALUE) {
            var some = routes.stream().skip(at).limit(ROUTES_PER_VALUE).map(OnceRoutes::hash);
            metadata.put(key(at / ROUTES_PER_VALUE), some.collect(Collectors.joining(".")));
        }
        return metadata;
    }

    /** Whether a node announces this route. */
    public static boolean isAnnounced(Node node, String route) {
        var hash = hash(route);
        for (int i = 0; node.metadata().containsKey(key(i)); i++) {
            if (node.metadata().getOrDefault(key(i), "").contains(hash)) {
                return true;
            }
        }
        return false;
    }

    private static String key(int index) {
        return index == 0 ? KEY : KEY + "-" + index;
    }

    private static String hash(String route) {
        var crc = new CRC32();
        crc.update(route.getBytes(UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
