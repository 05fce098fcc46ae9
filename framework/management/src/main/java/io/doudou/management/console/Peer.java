package io.doudou.management.console;

import io.doudou.option.Setting;
import io.doudou.registry.Sighting;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A process as the registry knows it.
 *
 * @param id its host and port; its name in the registry if it has no HTTP address
 * @param pages the base address of its management pages; empty if it has none that is usable
 * @param details by the names in {@link Sighting}
 */
record Peer(
        String id,
        String address,
        Optional<URI> pages,
        List<String> services,
        Sighting.Status status,
        Map<String, String> details) {

    private static final int PORT_MAX = 65_535;
    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

    /**
     * The processes that offer a service or subscribe with the HTTP broker: nodes at one host and
     * port are one process. A node that has left is not missed, and neither is a dead one whose
     * address is in use again.
     *
     * @param scheme that of subscribers, which register only a host and a port
     */
    static List<Peer> of(List<Sighting> listed, String scheme) {
        var byId = new TreeMap<String, Peer>();
        for (var seen : listed) {
            var isRegistered =
                    !seen.service().isEmpty() || seen.details().containsKey(Sighting.SERVICES);
            if (isRegistered && seen.status() != Sighting.Status.LEFT) {
                var peer = of(seen, scheme);
                byId.merge(peer.id, peer, Peer::with);
            }
        }
        return List.copyOf(byId.values());
    }

    private static Peer of(Sighting seen, String scheme) {
        var isSubscriber = seen.services().isEmpty() && !seen.address().contains("://");
        var address = isSubscriber ? scheme + "://" + seen.address() : seen.address();
        var base = base(address);
        var port = seen.details().getOrDefault(Sighting.PAGES_PORT, "");
        var isPort = PORT.matcher(port).matches() && Integer.parseInt(port) <= PORT_MAX;
        return new Peer(
                Untrusted.cut(id(address).orElse(seen.node()), Untrusted.NAME_CHARS_MAX),
                Setting.withoutLogins(address),
                isPort ? base.map(uri -> at(uri, uri.getHost(), Integer.parseInt(port))) : base,
                seen.services(),
                seen.status(),
                isSubscriber ? withoutVersion(seen.details()) : seen.details());
    }

    /** A subscriber registers its queue as its version. */
    private static Map<String, String> withoutVersion(Map<String, String> details) {
        var others = new HashMap<>(details);
        others.remove(Sighting.VERSION);
        return others;
    }

    /** The id of the process at an address; empty if that is no base URL. */
    static Optional<String> id(String address) {
        return base(address).map(URI::getRawAuthority);
    }

    /** A query or a fragment would swallow the path that is appended. */
    private static Optional<URI> base(String address) {
        try {
            var uri = new URI(address.endsWith("/") ? address.replaceFirst("/$", "") : address);
            var isBase =
                    ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
                            && uri.getHost() != null
                            && uri.getPort() <= PORT_MAX
                            && uri.getRawUserInfo() == null
                            && uri.getRawQuery() == null
                            && uri.getRawFragment() == null;
            return isBase ? Optional.of(uri) : Optional.empty();
        } catch (URISyntaxException noAddress) {
            return Optional.empty();
        }
    }

    /** The same scheme and root path at another host or port. */
    static URI at(URI base, String host, int port) {
        var authority = port < 0 ? host : host + ":" + port;
        return URI.create(base.getScheme() + "://" + authority + base.getRawPath());
    }

    private Peer with(Peer other) {
        if (isDead() != other.isDead()) {
            return isDead() ? other : this;
        }
        var names = Stream.concat(services.stream(), other.services.stream()).distinct().toList();
        var facts = new HashMap<>(other.details);
        facts.putAll(details);
        var isMoreExact = other.details.containsKey(Sighting.PAGES_PORT) || services.isEmpty();
        var exact = isMoreExact ? other : this;
        return new Peer(id, exact.address, exact.pages, names, status, facts);
    }

    boolean isDead() {
        return status == Sighting.Status.DEAD;
    }

    /** Such as {@code java 25.0.3} or {@code go1.22}; empty if the registry does not tell. */
    String runtime() {
        return detail(Sighting.RUNTIME);
    }

    String detail(String name) {
        return Untrusted.cut(details.getOrDefault(name, ""), Untrusted.NAME_CHARS_MAX);
    }
}
