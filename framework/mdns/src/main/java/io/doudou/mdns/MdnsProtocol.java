package io.doudou.mdns;

import io.doudou.fault.Malformed;
import io.doudou.figure.Metric;
import io.doudou.mdns.wire.DnsMessage;
import io.doudou.mdns.wire.DnsReader;
import io.doudou.mdns.wire.Question;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The multicast DNS protocol without sockets, threads and clocks: it gets packets and the time, and
 * returns the messages to send. Guarded by its owner.
 */
final class MdnsProtocol {

    /** The limit of questions per message that get a response; go-micro sends one. */
    static final int QUESTIONS_MAX = 8;

    private final Registry view;
    private final Domains domains;
    private final LocalNodes localNodes;
    private final RemoteNodes remoteNodes;
    private final ServiceNames listed;
    private long received;
    private long refused;

    /**
     * @param view is updated with all known nodes, local and remote
     * @param host the name of this machine
     */
    MdnsProtocol(Registry view, Settings settings, String host, RandomGenerator random) {
        this.view = view;
        this.domains = Domains.of(settings.get(MdnsOptions.DOMAINS));
        this.localNodes = new LocalNodes(domains, host, settings.get(MdnsOptions.ANNOUNCE), random);
        this.remoteNodes =
                new RemoteNodes(view, localNodes, domains, settings.get(MdnsOptions.REFRESH));
        this.listed = new ServiceNames(domains);
    }

    /**
     * Announces a node.
     *
     * @throws IllegalArgumentException when it cannot be announced, with the reason
     */
    void add(Service service, Publication node, long now) {
        localNodes.add(node, now);
        remoteNodes.disown(service.name(), node.id());
        var own = service.nodes().stream().filter(each -> each.id().equals(node.id())).toList();
        view.register(service.withNodes(own));
    }

    /** Withdraws the nodes of a service. */
    List<Outgoing> remove(Service service) {
        var goodbyes = new ArrayList<Outgoing>();
        for (var node : service.nodes()) {
            if (localNodes.has(service.name(), node.id())) {
                view.deregister(service.withNodes(List.of(node)));
                remoteNodes.withdrawn(service.name(), node.id());
                localNodes.remove(service.name(), node.id()).stream()
                        .map(Outgoing.Tell::new)
                        .forEach(goodbyes::add);
            }
        }
        return goodbyes;
    }

    /** Withdraws all nodes. */
    List<Outgoing> removeAll() {
        return localNodes.removeAll().stream().<Outgoing>map(Outgoing.Tell::new).toList();
    }

    /** The names of the services that are announced here. */
    Set<String> ownServices() {
        return localNodes.services();
    }

    boolean isLocal(String service) {
        return localNodes.has(service);
    }

    /** Whether a service can have this name. */
    boolean isName(String name) {
        try {
            domains.names().forEach(domain -> NodeRecords.named(name, domain));
            return true;
        } catch (IllegalArgumentException noName) {
            return false;
        }
    }

    FollowedService follow(String name, long now) {
        return remoteNodes.follow(name, now);
    }

    List<Outgoing> query(FollowedService service, long now) {
        return toQueries(remoteNodes.query(service, now));
    }

    ServiceNames listed() {
        return listed;
    }

    List<Outgoing> queryList(long now) {
        listed.beginQuery(now);
        return toQueries(RemoteNodes.questions(NodeRecords.LIST, domains));
    }

    /**
     * Handles a packet; malformed ones are counted.
     *
     * @param from the sender, to whom responses go
     */
    List<Outgoing> receive(byte[] packet, InetSocketAddress from, long now) {
        received++;
        try {
            var message = DnsReader.read(packet);
            if (message.isQuery()) {
                return replies(message.questions(), from);
            }
            if (message.isResponse()) {
                AnnouncedInstance.in(message).forEach(instance -> handleInstance(instance, now));
            }
        } catch (Malformed nonsense) {
            refused++;
        }
        return List.of();
    }

    private List<Outgoing> replies(List<Question> questions, InetSocketAddress from) {
        return questions.stream()
                .limit(QUESTIONS_MAX)
                .flatMap(question -> localNodes.answers(question).stream())
                .<Outgoing>map(answer -> new Outgoing.Reply(answer, from))
                .toList();
    }

    private void handleInstance(AnnouncedInstance instance, long now) {
        try {
            listed.handleInstance(instance, now);
            remoteNodes.handleInstance(instance, now);
        } catch (Malformed nonsense) {
            // An invalid instance does not affect the others in its message.
            refused++;
        }
    }

    /** The messages that are due now. */
    List<Outgoing> due(long now) {
        var all = new ArrayList<Outgoing>();
        localNodes.due(now).forEach(message -> all.add(new Outgoing.Tell(message)));
        all.addAll(toQueries(remoteNodes.due(now)));
        return all;
    }

    /** Nanoseconds until the next message is due; {@link Long#MAX_VALUE} without one. */
    long waitNanos(long now) {
        return Math.min(localNodes.waitNanos(now), remoteNodes.waitNanos(now));
    }

    List<Metric> metrics() {
        return List.of(
                Metric.counter(
                        "doudou_mdns_packets_received_total",
                        "Received packets of multicast DNS.",
                        (double) received),
                Metric.counter(
                        "doudou_mdns_refused_total",
                        "Malformed packets and nodes.",
                        (double) refused),
                Metric.gauge(
                        "doudou_mdns_nodes",
                        "Known nodes of other programs.",
                        remoteNodes.nodeCount()));
    }

    private static List<Outgoing> toQueries(List<DnsMessage> questions) {
        return questions.stream().<Outgoing>map(Outgoing.Ask::new).toList();
    }
}
