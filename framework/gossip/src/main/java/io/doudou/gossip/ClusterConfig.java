package io.doudou.gossip;

import io.doudou.gossip.GossipOptions.DialectChoice;
import io.doudou.gossip.GossipOptions.Family;
import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.Dialect;
import io.doudou.gossip.wire.Envelope;
import io.doudou.gossip.wire.Envelope.Compression;
import io.doudou.gossip.wire.Envelope.LabelCheck;
import io.doudou.gossip.wire.Host;
import io.doudou.gossip.wire.Versions;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.MachineName;
import io.doudou.plugin.OwnAddress;
import io.doudou.time.Breakpoints;

import org.jspecify.annotations.Nullable;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The configuration of one member, read from the settings and checked as a whole. The constructor
 * may block to look up host names.
 */
final class ClusterConfig {

    private final Settings settings;
    private final StandardProtocolFamily family;
    private final InetAddress bind;
    private final String host;
    private final Optional<InetAddress> address;
    private final Envelope envelope;
    private final Networks networks;

    /**
     * @throws IllegalArgumentException when settings contradict each other
     */
    ClusterConfig(Settings settings) {
        this.settings = settings;
        this.networks = Networks.of(settings.get(GossipOptions.CIDRS_ALLOWED));
        this.envelope = envelope(settings);
        var chosen = chosenFamily(settings);
        this.host = host(chosen);
        this.address =
                Resolver.addresses(host, chosen != StandardProtocolFamily.INET6).stream()
                        .findFirst();
        this.family =
                chosen == null
                        ? address.map(ClusterConfig::family).orElseGet(ClusterConfig::ofMachine)
                        : chosen;
        this.bind = bind(settings, family);
        requireAddress();
        requireSecrecy();
    }

    private void requireAddress() {
        if (address.isEmpty() && settings.get(GossipOptions.DIALECT) == DialectChoice.MEMBERLIST) {
            throw new IllegalArgumentException(
                    "GDD_MEM_HOST is \""
                            + host
                            + "\", which does not resolve, and members of dialect memberlist need"
                            + " an IP address: set one, or set GDD_MEM_DIALECT=go-doudou");
        }
        if (address.isPresent() && !networks.allow(address.get())) {
            throw new IllegalArgumentException(
                    "the own address "
                            + OwnAddress.text(address.get())
                            + " is in none of the networks of GDD_MEM_CIDRS_ALLOWED: add its"
                            + " network, or choose another GDD_MEM_HOST");
        }
    }

    private void requireSecrecy() {
        if (address.isPresent() && !isSafe(address.get())) {
            throw new IllegalArgumentException(
                    "the cluster has no key, and "
                            + OwnAddress.text(address.get())
                            + " is a public address: set GDD_MEM_KEY, choose a private"
                            + " GDD_MEM_HOST, or set GDD_MEM_PUBLIC=true to trust any host");
        }
    }

    /** Whether an address is private, protected by a key, or allowed to be public. */
    private boolean isSafe(InetAddress address) {
        return Networks.isPrivate(address) || !isOpen() || settings.get(GossipOptions.PUBLIC);
    }

    /**
     * The chosen IP version; null when neither the operator nor an address in the settings decides.
     */
    private static @Nullable StandardProtocolFamily chosenFamily(Settings settings) {
        var bind = settings.get(GossipOptions.BIND);
        return switch (settings.get(GossipOptions.FAMILY)) {
            case Family.IPV4 -> StandardProtocolFamily.INET;
            case Family.IPV6 -> StandardProtocolFamily.INET6;
            case Family.AUTO -> bind.isEmpty() ? null : family(InetAddress.ofLiteral(bind));
        };
    }

    private static StandardProtocolFamily family(InetAddress address) {
        return address instanceof Inet6Address
                ? StandardProtocolFamily.INET6
                : StandardProtocolFamily.INET;
    }

    /** The IP version of this machine, for a host name that does not resolve yet. */
    private static StandardProtocolFamily ofMachine() {
        return OwnAddress.all().stream()
                .findFirst()
                .map(ClusterConfig::family)
                .orElse(StandardProtocolFamily.INET);
    }

    /** The advertised host as text: a host name if the operator chose one. */
    private String host(@Nullable StandardProtocolFamily family) {
        var chosen = settings.get(GossipOptions.HOST);
        if (!chosen.isEmpty()) {
            return MachineName.complete(chosen);
        }
        var bind = settings.get(GossipOptions.BIND);
        if (!bind.isEmpty() && !InetAddress.ofLiteral(bind).isAnyLocalAddress()) {
            return OwnAddress.text(InetAddress.ofLiteral(bind));
        }
        return new OwnHost(
                        settings,
                        seeds(),
                        address ->
                                networks.allow(address)
                                        && (family == null || family(address) == family),
                        this::isSafe)
                .find(joinTimeout())
                .map(OwnAddress::text)
                .orElse(family == StandardProtocolFamily.INET6 ? "::1" : "127.0.0.1");
    }

    private static InetAddress bind(Settings settings, ProtocolFamily family) {
        var chosen = settings.get(GossipOptions.BIND);
        if (chosen.isEmpty()) {
            return InetAddress.ofLiteral(family == StandardProtocolFamily.INET ? "0.0.0.0" : "::");
        }
        var address = InetAddress.ofLiteral(chosen);
        if (address instanceof Inet6Address && family == StandardProtocolFamily.INET) {
            throw new IllegalArgumentException(
                    "GDD_MEM_BIND is \"" + chosen + "\", but GDD_MEM_FAMILY is ipv4");
        }
        return address;
    }

    private static Envelope envelope(Settings settings) {
        return new Envelope(
                settings.get(GossipOptions.LABEL),
                LabelCheck.STRICT,
                Keys.ring(settings.get(GossipOptions.KEY)),
                settings.get(GossipOptions.ENCRYPTION),
                settings.get(GossipOptions.PROTOCOL) == 1 ? 0 : 1,
                settings.get(GossipOptions.COMPRESSION) ? Compression.LZW : Compression.NONE);
    }

    ProtocolFamily family() {
        return family;
    }

    boolean prefersIp4() {
        return family == StandardProtocolFamily.INET;
    }

    InetAddress bind() {
        return bind;
    }

    int port() {
        return settings.get(GossipOptions.PORT);
    }

    /**
     * The default member name. The port distinguishes members on one machine, and the address
     * distinguishes machines without a host name. It has no colons, which Serf refuses.
     */
    String name(int port) {
        var chosen = settings.get(GossipOptions.NAME);
        if (!chosen.isEmpty()) {
            return chosen;
        }
        var machine = MachineName.text();
        var isNameless = machine.startsWith("localhost");
        return (isNameless ? host.replace(':', '-') : machine) + "-" + port;
    }

    /** The advertised host as text. */
    String host() {
        return host;
    }

    Envelope envelope() {
        return envelope;
    }

    Networks networks() {
        return networks;
    }

    /** Whether there is no key, so that any host that reaches the port is trusted. */
    boolean isOpen() {
        return envelope.keyRing().isEmpty();
    }

    Seeds seeds() {
        return Seeds.of(settings.get(GossipOptions.SEED));
    }

    boolean isStrict() {
        return settings.get(GossipOptions.STRICT);
    }

    Duration joinTimeout() {
        return settings.get(GossipOptions.JOIN_TIMEOUT);
    }

    Duration leaveTimeout() {
        return settings.get(GossipOptions.LEAVE_TIMEOUT);
    }

    Optional<Path> memberFile() {
        var path = settings.get(GossipOptions.MEMBERS_FILE);
        return path.isEmpty() ? Optional.empty() : Optional.of(Path.of(path));
    }

    /** Whether the dialect is adopted from the first member that is contacted. */
    boolean isDialectAuto() {
        return settings.get(GossipOptions.DIALECT) == DialectChoice.AUTO;
    }

    /** The initial dialect. A name without an address can only be written as text. */
    Dialect dialect() {
        return switch (settings.get(GossipOptions.DIALECT)) {
            case MEMBERLIST -> Dialect.MEMBERLIST;
            case GO_DOUDOU -> Dialect.GO_DOUDOU;
            case AUTO -> address.isPresent() ? Dialect.MEMBERLIST : Dialect.GO_DOUDOU;
        };
    }

    /** The advertised host in a dialect. */
    Host host(Dialect dialect) {
        return switch (dialect) {
            case GO_DOUDOU -> dialect.host(host);
            case MEMBERLIST ->
                    dialect.host(
                            address.orElseThrow(
                                    () -> new IllegalStateException(host + " has no address")));
        };
    }

    /** Whether the advertised host can be written in a dialect. */
    boolean supports(Dialect dialect) {
        return dialect == Dialect.GO_DOUDOU || address.isPresent();
    }

    Versions versions() {
        return DelegateVersions.versions(
                settings.get(GossipOptions.PROTOCOL),
                settings.get(GossipOptions.DELEGATE_VERSIONS));
    }

    Profile profile(Dialect dialect) {
        var profile =
                switch (settings.get(GossipOptions.PROFILE)) {
                    case AUTO ->
                            dialect == Dialect.GO_DOUDOU ? Profile.GO_DOUDOU : Profile.STANDARD;
                    case STANDARD -> Profile.STANDARD;
                    case LAN -> Profile.LAN;
                    case WAN -> Profile.WAN;
                    case LOOPBACK -> Profile.LOOPBACK;
                    case GO_DOUDOU -> Profile.GO_DOUDOU;
                };
        var own = profile.with();
        ifChosen(GossipOptions.DEAD_TIMEOUT, own::gossipToTheDead);
        ifChosen(GossipOptions.SYNC_INTERVAL, own::pushPullInterval);
        ifChosen(GossipOptions.RECLAIM_TIMEOUT, own::deadNodeReclaim);
        if (Breakpoints.areExpected()) {
            // A suspended member stays a suspect. One that has ended refuses connections.
            own.suspicionMultiplier((int) Breakpoints.PAUSE_MAX.dividedBy(profile.probeInterval()))
                    .quickEvidence(true);
        }
        return own.build();
    }

    private void ifChosen(Option<Duration> option, Consumer<Duration> use) {
        if (settings.has(option)) {
            use.accept(settings.get(option));
        }
    }

    /** The limits, restricted to the allowed networks. */
    Limits limits(Dialect dialect) {
        return Limits.STANDARD.withNetworks(
                host -> dialect.literal(host).map(networks::allow).orElse(true));
    }

    /** The setup of this member in a dialect. */
    Setup setup(Dialect dialect, int port, Bytes meta) {
        var self = new Identity(name(port), new Address(host(dialect), port), meta, versions());
        return new Setup(self, dialect, profile(dialect), limits(dialect));
    }
}
