package io.doudou.kubernetes;

import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.Optional;

/** Chooses the port at which the pods of a service are called, and its scheme. Not thread-safe. */
final class PortChoice {

    private static final Logger LOG = System.getLogger(KubernetesRegistry.class.getName());

    private final String wanted;
    private final boolean isNameEnoughForTls;
    private final WarnOnce warned = new WarnOnce();

    PortChoice(Settings settings) {
        this.wanted = settings.get(KubernetesOptions.PORT);
        this.isNameEnoughForTls = StricterRule.HTTPS_PORT_NAMES.binds(settings);
    }

    /**
     * The port with the wanted name. The only port of a slice may have another name, unless other
     * slices have the wanted one: then these pods lack it.
     *
     * @param all the slices of its service
     */
    Optional<Slice.Port> of(Slice slice, Collection<Slice> all) {
        var port = named(slice);
        if (port.isEmpty() && all.stream().allMatch(each -> named(each).isEmpty())) {
            port = only(slice);
        }
        return port.map(found -> withProtocol(found, slice.service()));
    }

    private Optional<Slice.Port> named(Slice slice) {
        return slice.ports().stream().filter(each -> each.name().equals(wanted)).findFirst();
    }

    private Optional<Slice.Port> only(Slice slice) {
        if (slice.ports().size() == 1) {
            return Optional.of(slice.ports().getFirst());
        }
        if (!slice.endpoints().isEmpty()) {
            warnOnce(
                    "service %s has several ports and none named %s, so it is not called; see %s"
                            .formatted(slice.service(), wanted, KubernetesOptions.PORT.key()));
        }
        return Optional.empty();
    }

    /** Spring Cloud and service meshes take the name for the protocol, if none is stated. */
    private Slice.Port withProtocol(Slice.Port port, String service) {
        if (!port.protocol().isEmpty() || !port.name().matches("https(-.*)?")) {
            return port;
        }
        if (isNameEnoughForTls) {
            return new Slice.Port(port.name(), port.number(), "https");
        }
        warnOnce(
                "the port %s of service %s is called without TLS; give it an appProtocol, or set %s to 0.4.0"
                        .formatted(port.name(), service, StricterRule.PROPERTY));
        return port;
    }

    private void warnOnce(String message) {
        if (warned.isDue(message)) {
            LOG.log(Level.WARNING, "{0}", message);
        }
    }
}
