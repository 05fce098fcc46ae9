package io.doudou.dns;

import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A real DNS server for the zone {@code svc.test}, whose records tests change while it runs. */
final class KnotServer implements AutoCloseable {

    private static final RequiredTool PROGRAM = new RequiredTool("knotd", "apt-get install knot");
    private static final Name ORIGIN = Name.fromConstantString("svc.test.");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final String CONFIGURATION =
            """
            server:
                listen: 127.0.0.1@%1$d
                rundir: %2$s
                udp-workers: 1
                tcp-workers: 1
                background-workers: 1
            database:
                storage: %2$s
            acl:
              - id: tests
                address: 127.0.0.1
                action: update
            zone:
              - domain: svc.test
                file: %2$s/zone
                acl: tests
                zonefile-sync: -1
            """;

    /** All TTLs are 0, so that neither records nor their absence are cached. */
    private static final String ZONE =
            """
            svc.test. 0 SOA ns.svc.test. admin.svc.test. 1 3600 600 86400 0
            svc.test. 0 NS ns.svc.test.
            ns.svc.test. 0 A 127.0.0.1
            """;

    private final Path program = PROGRAM.require();
    private final ServerProcess process = new ServerProcess("knot");
    private final int port = FreePort.find();
    private final Path configuration = process.folder().resolve("knot.conf");

    private KnotServer() {
        try {
            Files.writeString(configuration, CONFIGURATION.formatted(port, process.folder()));
            Files.writeString(process.folder().resolve("zone"), ZONE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts a server without services.
     *
     * @throws org.opentest4j.TestAbortedException when the program is missing
     */
    static KnotServer start() {
        var server = new KnotServer();
        server.begin();
        return server;
    }

    /** Starts the program again, which then has the records from before. */
    void begin() {
        process.begin(List.of(program.toString(), "-c", configuration.toString()));
        process.await(this::isReady);
    }

    private boolean isReady() {
        try {
            return resolver(Duration.ofMillis(200)).send(new Update(ORIGIN)).getRcode()
                    == Rcode.NOERROR;
        } catch (IOException notYet) {
            return false;
        }
    }

    Settings settings() {
        return Settings.none()
                .with(DnsOptions.ADDRESS, "127.0.0.1:" + port)
                .with(DnsOptions.URL, "http://{service}.svc.test.:6060")
                .with(DnsOptions.TIMEOUT, TIMEOUT)
                .with(DnsOptions.REFRESH, Duration.ofMillis(20));
    }

    /** Adds the nodes of a service, as Kubernetes does for a headless Service. */
    void add(Service service) {
        send(update -> {
            for (var node : service.nodes()) {
                var host = host(service, node);
                update.replace(host, Type.A, 0, URI.create(node.address()).getHost());
                update.add(inZone(service.name()), Type.SRV, 0, target(node, host));
            }
        });
    }

    void remove(Service service) {
        send(update -> {
            for (var node : service.nodes()) {
                var host = host(service, node);
                update.delete(host);
                update.delete(inZone(service.name()), Type.SRV, target(node, host));
            }
        });
    }

    private static Name host(Service service, Node node) {
        return inZone(node.id() + "." + service.name());
    }

    /** The data of the SRV record of a node. */
    private static String target(Node node, Name host) {
        return "0 1 " + URI.create(node.address()).getPort() + " " + host;
    }

    /** Adds a record to a name of the zone. */
    void add(String name, int type, String data) {
        add(name, type, data, 0);
    }

    /** Adds a record; its TTL in seconds then applies to all records of that name and type. */
    void add(String name, int type, String data, long timeToLive) {
        send(update -> update.add(inZone(name), type, timeToLive, data));
    }

    /** Removes all records of a name. */
    void remove(String name) {
        send(update -> update.delete(inZone(name)));
    }

    private interface Change {
        void addTo(Update update) throws IOException;
    }

    private void send(Change change) {
        var update = new Update(ORIGIN);
        try {
            change.addTo(update);
            var rcode = resolver(TIMEOUT).send(update).getRcode();
            if (rcode != Rcode.NOERROR) {
                throw new AssertionError("knotd says " + Rcode.string(rcode));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SimpleResolver resolver(Duration timeout) {
        var resolver = new SimpleResolver(new InetSocketAddress("127.0.0.1", port));
        resolver.setTCP(true);
        // Else it shares the registry's connection, where two messages can have the same random id.
        resolver.setLocalAddress(new InetSocketAddress("127.0.0.1", 0));
        resolver.setTimeout(timeout);
        return resolver;
    }

    private static Name inZone(String name) {
        return Name.fromConstantString(name + "." + ORIGIN);
    }

    /** Ends the program as {@code kill -9} does. */
    void kill() {
        process.kill();
    }

    @Override
    public void close() {
        process.close();
    }
}
