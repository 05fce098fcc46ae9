package io.doudou.dns;

import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.NameTooLongException;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.ResolverConfig;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TextParseException;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends queries to DNS servers, one after another until one responds. Thread-safe; blocks. */
final class NameServers {

    private static final int PORT = 53;
    private static final Pattern ADDRESS =
            Pattern.compile("(\\[[0-9a-fA-F:.%\\w]+]|[\\w.-]+)(?::([0-9]{1,5}))?");

    /** How long a negative result is cached when the zone gives no TTL for it. */
    private static final Duration NEGATIVE_TTL = Duration.ofSeconds(5);

    /** The UDP payload size that every DNS server supports; EDNS requests the larger one below. */
    private static final int SMALL_BYTES_MAX = 512;

    private static final int DATAGRAM_BYTES_MAX = 1280;

    private final List<Server> servers;
    private final List<Name> searchPath;
    private final int ndots;

    NameServers(Settings settings) {
        var chosen = settings.get(DnsOptions.ADDRESS, PluginOptions.REGISTRY_ADDRESS);
        var system = ResolverConfig.getCurrentConfig();
        var addresses = chosen.isBlank() ? system.servers() : addresses(chosen);
        var timeout = settings.get(DnsOptions.TIMEOUT);
        this.servers = addresses.stream().map(each -> server(each, timeout)).toList();
        this.searchPath = system.searchPath();
        this.ndots = system.ndots();
    }

    /**
     * One server.
     *
     * @param client queries over UDP, and over TCP when the response is marked as truncated
     * @param tcpClient always queries over TCP
     */
    private record Server(String address, Resolver client, Resolver tcpClient) {}

    private static Server server(InetSocketAddress address, Duration timeout) {
        var name = address.getHostString() + ":" + address.getPort();
        return new Server(name, client(address, timeout, false), client(address, timeout, true));
    }

    private static Resolver client(InetSocketAddress address, Duration timeout, boolean isTcp) {
        var client = new SimpleResolver(address);
        client.setEDNS(0, DATAGRAM_BYTES_MAX, 0, List.of());
        client.setTimeout(timeout);
        client.setTCP(isTcp);
        return client;
    }

    static boolean isList(String text) {
        return PluginOptions.list(text).stream().allMatch(each -> ADDRESS.matcher(each).matches());
    }

    private static List<InetSocketAddress> addresses(String text) {
        return PluginOptions.list(text).stream().map(NameServers::address).toList();
    }

    private static InetSocketAddress address(String text) {
        var match = ADDRESS.matcher(text);
        if (!match.matches()) {
            throw new IllegalArgumentException(text + " is not a valid DNS server address");
        }
        var port = match.group(2) == null ? PORT : Integer.parseInt(match.group(2));
        return new InetSocketAddress(match.group(1).replaceAll("[\\[\\]]", ""), port);
    }

    /**
     * The result of a query.
     *
     * @param records the records of the requested type, including those behind an alias; may be
     *     empty
     * @param additional the additional section, such as the addresses of hosts
     * @param timeToLive how long the result may be cached
     */
    record Answer(List<Record> records, List<Record> additional, Duration timeToLive) {

        static Duration shortest(Stream<Record> records) {
            return records.map(Record::getTTL)
                    .min(Long::compare)
                    .map(Duration::ofSeconds)
                    .orElse(NEGATIVE_TTL);
        }
    }

    /** The fully qualified names for a host, in the order of the system's search path. */
    List<Name> candidates(String host) {
        var name = name(host);
        if (name.isAbsolute()) {
            return List.of(name);
        }
        var full = new ArrayList<Name>();
        for (var domain : searchPath) {
            full.add(joined(name, domain));
        }
        full.add(name.labels() > ndots ? 0 : full.size(), joined(name, Name.root));
        return Collections.unmodifiableList(full);
    }

    private static Name name(String host) {
        try {
            return Name.fromString(host);
        } catch (TextParseException wrong) {
            throw new IllegalArgumentException(host + " cannot be a name in DNS", wrong);
        }
    }

    private static Name joined(Name name, Name domain) {
        try {
            return Name.concatenate(name, domain);
        } catch (NameTooLongException wrong) {
            throw new IllegalArgumentException(name + " is too long for a name in DNS", wrong);
        }
    }

    /**
     * Queries the records of a name.
     *
     * @param type one of {@link org.xbill.DNS.Type}
     * @throws Unreachable when no server sends a usable response
     * @throws Cancelled when the thread is interrupted
     */
    Answer query(Name name, int type) {
        var failures = new ArrayList<Failure>();
        return query(name, type, failures).orElseThrow(() -> unreachable(name, failures));
    }

    /**
     * Queries a name that may be in a foreign zone; empty when the servers refuse it.
     *
     * @throws Unreachable when a server fails for another reason
     */
    Optional<Answer> queryIfServed(Name name, int type) {
        var failures = new ArrayList<Failure>();
        var answer = query(name, type, failures);
        if (answer.isEmpty() && !failures.stream().allMatch(Failure::isRefusal)) {
            throw unreachable(name, failures);
        }
        return answer;
    }

    /** Why a query to one server failed. */
    private record Failure(String server, String reason) {

        private static Failure of(Server server, int rcode) {
            return new Failure(server.address(), "says " + Rcode.string(rcode));
        }

        boolean isRefusal() {
            return reason.equals("says " + Rcode.string(Rcode.REFUSED));
        }
    }

    private static Unreachable unreachable(Name name, List<Failure> failures) {
        return new Unreachable(
                "DNS cannot resolve "
                        + name
                        + ": "
                        + failures.stream()
                                .map(each -> each.server() + " " + each.reason())
                                .collect(Collectors.joining(", ")));
    }

    private Optional<Answer> query(Name name, int type, List<Failure> failures) {
        var query = Message.newQuery(Record.newRecord(name, type, DClass.IN));
        for (var server : servers) {
            var response = response(server, query, failures);
            if (response != null) {
                return Optional.of(answer(response, type));
            }
        }
        return Optional.empty();
    }

    /** Null when there is no usable response; the reason is then added to {@code failures}. */
    private static @Nullable Message response(
            Server server, Message query, List<Failure> failures) {
        try {
            var response = completeResponse(server, query);
            if (isAnswer(response)) {
                return response;
            }
            failures.add(Failure.of(server, response.getRcode()));
        } catch (ExecutionException unreachable) {
            failures.add(new Failure(server.address(), "does not respond"));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while waiting for DNS", stopped);
        }
        return null;
    }

    /**
     * Consul omits a varying set of nodes that do not fit into a datagram, without marking the
     * response as truncated. So a response that may be incomplete is requested again over TCP.
     */
    private static Message completeResponse(Server server, Message query)
            throws ExecutionException, InterruptedException {
        var response = send(server.client(), query);
        if (response.numBytes() <= SMALL_BYTES_MAX || response.numBytes() > DATAGRAM_BYTES_MAX) {
            return response;
        }
        try {
            return send(server.tcpClient(), query);
        } catch (ExecutionException noTcp) {
            return response;
        }
    }

    private static Message send(Resolver client, Message query)
            throws ExecutionException, InterruptedException {
        return client.sendAsync(query).toCompletableFuture().get();
    }

    /** Whether the response is definite: NOERROR or NXDOMAIN. */
    private static boolean isAnswer(Message response) {
        return response.getRcode() == Rcode.NOERROR || response.getRcode() == Rcode.NXDOMAIN;
    }

    private static Answer answer(Message response, int type) {
        var records =
                response.getSection(Section.ANSWER).stream()
                        .filter(record -> record.getType() == type)
                        .toList();
        return records.isEmpty()
                ? new Answer(records, List.of(), negativeTtl(response))
                : new Answer(
                        records,
                        response.getSection(Section.ADDITIONAL),
                        Answer.shortest(response.getSection(Section.ANSWER).stream()));
    }

    /** The TTL of a negative result, from the zone's SOA record (RFC 2308). */
    private static Duration negativeTtl(Message response) {
        return response.getSection(Section.AUTHORITY).stream()
                .filter(SOARecord.class::isInstance)
                .map(SOARecord.class::cast)
                .map(zone -> Duration.ofSeconds(Math.min(zone.getTTL(), zone.getMinimum())))
                .findFirst()
                .orElse(NEGATIVE_TTL);
    }
}
