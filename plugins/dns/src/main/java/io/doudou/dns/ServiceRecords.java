package io.doudou.dns;

import static java.util.stream.Collectors.toMap;

import io.doudou.dns.NameServers.Answer;
import io.doudou.registry.Node;
import io.doudou.registry.Service;

import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Type;

import java.net.InetAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts the DNS records of a service to nodes: one for each SRV record, else for each A record,
 * else for each AAAA record. With TLS and without SRV records, the host name is the only node.
 * Thread-safe; blocks.
 *
 * <p>Nodes of a lower priority (RFC 2782) are suspect, so that clients choose them only when there
 * is no other.
 */
final class ServiceRecords {

    private final NameServers servers;
    private final String pattern;

    /**
     * @param pattern the value of {@link DnsOptions#URL}
     */
    ServiceRecords(NameServers servers, String pattern) {
        this.servers = servers;
        this.pattern = pattern;
    }

    /**
     * The result of a look-up.
     *
     * @param services one service with all nodes, sorted by id; or none
     * @param timeToLive how long the result may be cached
     */
    record Found(List<Service> services, Duration timeToLive) {

        private static Found of(String service, Stream<Node> nodes, Duration timeToLive) {
            // Records with the same node id become one node, with the lowest port.
            var byId = nodes.collect(toMap(Node::id, node -> node, (one, other) -> one));
            var sorted = byId.values().stream().sorted(Comparator.comparing(Node::id)).toList();
            return new Found(
                    sorted.isEmpty() ? List.of() : List.of(Service.of(service, sorted)),
                    timeToLive);
        }
    }

    /**
     * Queries the nodes of a service.
     *
     * @throws io.doudou.fault.Unreachable when no server sends a usable response
     */
    Found find(String service) {
        var url = ServiceUrl.of(pattern, service.toLowerCase(Locale.ROOT));
        var timeToLive = Duration.ofDays(1);
        for (var name : servers.candidates(url.host())) {
            var found = find(service, url, name);
            if (!found.services().isEmpty()) {
                return found;
            }
            timeToLive = shorter(timeToLive, found.timeToLive());
        }
        return new Found(List.of(), timeToLive);
    }

    private Found find(String service, ServiceUrl url, Name name) {
        var srv = servers.query(name, Type.SRV);
        if (!srv.records().isEmpty()) {
            return ofHosts(service, url, name, srv);
        }
        var hosts = addresses(name);
        var nodes =
                url.isEncrypted() && !hosts.records().isEmpty()
                        ? Stream.of(node(url, text(name), url.port()))
                        : hosts.records().stream()
                                .map(record -> node(url, text(record), url.port()));
        return Found.of(service, nodes, shorter(srv.timeToLive(), hosts.timeToLive()));
    }

    private static Node node(ServiceUrl url, String host, int port) {
        return new Node(host + ":" + port, url.at(host, port), Map.of());
    }

    /** The A records of a host; if there are none, its AAAA records. */
    private Answer addresses(Name host) {
        return addresses(host, servers.query(host, Type.A));
    }

    private Answer addresses(Name host, Answer ipv4) {
        if (!ipv4.records().isEmpty()) {
            return ipv4;
        }
        var ipv6 = servers.query(host, Type.AAAA);
        return new Answer(ipv6.records(), List.of(), shorter(ipv4.timeToLive(), ipv6.timeToLive()));
    }

    private Found ofHosts(String service, ServiceUrl url, Name name, Answer answer) {
        var records =
                answer.records().stream()
                        .map(SRVRecord.class::cast)
                        .filter(record -> !record.getTarget().equals(Name.root))
                        .sorted(Comparator.comparingInt(SRVRecord::getPort))
                        .toList();
        var hosts = new HashMap<Name, Host>();
        var timeToLive = answer.timeToLive();
        var nodes = new ArrayList<Node>();
        for (var record : records) {
            var host =
                    hosts.computeIfAbsent(
                            record.getTarget(),
                            target -> url.isEncrypted() ? named(target) : resolve(target, answer));
            timeToLive = shorter(timeToLive, host.timeToLive());
            host.text()
                    .map(text -> url.at(text, record.getPort()))
                    .map(address ->
                            new Node(id(name, record, records), address, metadata(record, records)))
                    .ifPresent(nodes::add);
        }
        return Found.of(service, nodes.stream(), timeToLive);
    }

    /**
     * The host of a node.
     *
     * @param text its address or name; empty when it has none
     */
    private record Host(Optional<String> text, Duration timeToLive) {}

    private static Host named(Name target) {
        return new Host(Optional.of(text(target)), ChronoUnit.FOREVER.getDuration());
    }

    /** Prefers the addresses that the server included in the additional section. */
    private Host resolve(Name target, Answer answer) {
        var sent =
                answer.additional().stream()
                        .filter(record -> record.getName().equals(target))
                        .filter(record -> record instanceof ARecord || record instanceof AAAARecord)
                        .min(Comparator.comparingInt(Record::getType));
        if (sent.isPresent()) {
            return new Host(sent.map(ServiceRecords::text), Answer.shortest(sent.stream()));
        }
        // A host may be in a zone that these servers refuse; the system can resolve its name.
        return servers.queryIfServed(target, Type.A)
                .map(ipv4 -> first(addresses(target, ipv4)))
                .orElseGet(() -> named(target));
    }

    private static Host first(Answer addresses) {
        var first = addresses.records().stream().min(Comparator.naturalOrder());
        return new Host(first.map(ServiceRecords::text), addresses.timeToLive());
    }

    /**
     * The name of a host in a subdomain of the service is the id: {@code orders-0}. Its further
     * ports, and those of other hosts, are further nodes.
     */
    private static String id(Name service, SRVRecord record, List<SRVRecord> all) {
        var domain = service;
        while (domain.labels() > 1 && domain.getLabelString(0).startsWith("_")) {
            domain = new Name(domain, 1);
        }
        var host = record.getTarget();
        if (!host.subdomain(domain) || host.equals(domain)) {
            return text(host) + ":" + record.getPort();
        }
        var isFurther =
                !listsAllPorts(service)
                        && all.stream()
                                .anyMatch(each ->
                                        each.getPort() < record.getPort()
                                                && each.getTarget().equals(host));
        return host.relativize(domain) + (isFurther ? ":" + record.getPort() : "");
    }

    /** Under {@code SERVICE.NAMESPACE.svc}, Kubernetes lists every port, also that of metrics. */
    private static boolean listsAllPorts(Name service) {
        return service.labels() > 3
                && !service.getLabelString(0).startsWith("_")
                && service.getLabelString(2).equals("svc");
    }

    private static Map<String, String> metadata(SRVRecord record, List<SRVRecord> all) {
        var metadata = new LinkedHashMap<String, String>();
        if (all.stream().anyMatch(other -> other.getPriority() < record.getPriority())) {
            metadata.put("status", "suspect");
        }
        // Equal weights are ignored: in Kubernetes they change with the number of pods.
        if (all.stream().anyMatch(other -> other.getWeight() != record.getWeight())) {
            metadata.put("weight", Integer.toString(Math.max(1, record.getWeight())));
        }
        return metadata;
    }

    private static String text(Record address) {
        InetAddress known =
                address instanceof ARecord ipv4
                        ? ipv4.getAddress()
                        : ((AAAARecord) address).getAddress();
        return known.getHostAddress();
    }

    private static String text(Name host) {
        return host.toString(true);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
