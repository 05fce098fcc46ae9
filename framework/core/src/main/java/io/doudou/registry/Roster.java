package io.doudou.registry;

import io.doudou.api.Spi;
import io.doudou.figure.Figure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * The registry view: the nodes and metrics that a registry shows to operators. Thread-safe; may
 * block on the network like the registry.
 */
@Spi
public interface Roster {

    /** All known nodes, including former ones while they are remembered. */
    List<Sighting> sightings();

    /** Metrics of the registry; may be empty. */
    List<Figure> figures();

    /** Creates the default view of a registry, which shows all listed nodes as alive. */
    static Roster of(Registry registry) {
        return new Roster() {
            @Override
            public List<Sighting> sightings() {
                var all = new ArrayList<Sighting>();
                for (var name : registry.list()) {
                    for (var service : registry.lookup(name)) {
                        service.nodes().forEach(node -> all.add(alive(service, node)));
                    }
                }
                return all;
            }

            private static Sighting alive(Service service, Node node) {
                var pages = node.metadata().get(Sighting.PAGES_PORT);
                var details = new HashMap<String, String>();
                if (pages != null) {
                    details.put(Sighting.PAGES_PORT, pages);
                }
                if (!service.version().isEmpty()) {
                    details.put(Sighting.VERSION, service.version());
                }
                return new Sighting(
                        service.name(), node.id(), node.address(), Sighting.Status.ALIVE, details);
            }

            @Override
            public List<Figure> figures() {
                return List.of();
            }
        };
    }
}
