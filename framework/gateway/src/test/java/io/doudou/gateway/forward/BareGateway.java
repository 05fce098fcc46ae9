package io.doudou.gateway.forward;

import io.doudou.app.Application;
import io.doudou.app.Local;
import io.doudou.gateway.port.GatewayFeature;
import io.doudou.http.Access;
import io.doudou.http.PausedTicker;
import io.doudou.http.Route;
import io.doudou.http.Surface;
import io.doudou.http.dispatch.Target;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.option.Settings;
import io.doudou.protocol.Head;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The data path alone: a gateway that forwards every request to the given addresses. */
final class BareGateway extends GatewayFeature {

    private final Registry registry;
    private final Entry entry =
            Entry.forwarding(
                    "All", "ANY", "/", Optional.of(Access.ANYONE), Surface.Mount.NO_FILTER);
    private final Application application;
    private final List<Node> nodes;
    private volatile @Nullable MemoryBudget budget;

    /** Creates one that is not started yet. */
    BareGateway(Settings settings, Ticker clock, String... addresses) {
        this.registry = Registry.fixed(Map.of("shop", String.join(",", addresses)));
        this.nodes = registry.lookup("shop").getFirst().nodes();
        this.application = Local.application(settings, clock);
        application.use(this);
    }

    /** Starts one whose clock stands still. */
    static BareGateway before(String... addresses) {
        return new BareGateway(Local.settings(Map.of()), new PausedTicker(), addresses).start();
    }

    Application application() {
        return application;
    }

    BareGateway start() {
        application.start();
        return this;
    }

    String address() {
        return application.address();
    }

    int port() {
        return URI.create(address()).getPort();
    }

    /** The bytes that clients make the gateway hold. */
    long heldBytes() {
        return Objects.requireNonNull(budget).taken();
    }

    @Override
    public Settings withDefaults(Settings settings) {
        return settings;
    }

    @Override
    public boolean isPublic(Route management) {
        return false;
    }

    @Override
    public void open(Parts parts) {
        budget = parts.server().budget();
        Forwarder.open(parts, registry, this::match);
    }

    private Match match(Head head) {
        var target = Target.of(head.target());
        var sent = target.query().isEmpty() ? target.path() : target.path() + "?" + target.query();
        var isIdempotent = !head.method().equals("POST");
        return new Match.Forward(
                entry, new Destination("shop", nodes, sent, "", isIdempotent, "", true, null));
    }

    @Override
    public void close() {
        registry.close();
    }
}
