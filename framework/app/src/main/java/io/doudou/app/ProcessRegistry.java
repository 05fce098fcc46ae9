package io.doudou.app;

import io.doudou.http.broker.HttpBroker;
import io.doudou.registry.Registry;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;
import io.doudou.registry.Watch;

import java.util.List;
import java.util.Optional;

/**
 * One program's use of the registry of {@link OneProcess}, which outlives it. The replicas of the
 * process do not see each other.
 *
 * @param isAlone whether the process is known to have no replica
 */
record ProcessRegistry(Registry shared, boolean isAlone) implements Registry {

    /** The end of a refusal that concerns only replicas. */
    static final String IF_ALONE = "set GDD_REGISTRY=memory if only one ever runs";

    @Override
    public void register(Service service) {
        var topic = HttpBroker.broadcastTopic(service);
        if (topic.isPresent() && !isAlone) {
            throw new IllegalArgumentException(
                    "the subscription of %s has no queue, so each replica of this process would miss the events of the others; choose a GDD_BROKER with a server, or %s"
                            .formatted(topic.get(), IF_ALONE));
        }
        shared.register(service);
    }

    @Override
    public void deregister(Service service) {
        shared.deregister(service);
    }

    @Override
    public List<Service> lookup(String name) {
        return shared.lookup(name);
    }

    @Override
    public List<String> list() {
        return shared.list();
    }

    @Override
    public Watch watch(String name) {
        return shared.watch(name);
    }

    @Override
    public Optional<Sighting.Status> status(String service, String node) {
        return shared.status(service, node);
    }

    @Override
    public Roster roster() {
        return shared.roster();
    }

    @Override
    public void close() {}
}
