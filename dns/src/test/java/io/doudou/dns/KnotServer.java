package io.doudou.dns;

import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.time.Ticker;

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
import java.util.Comparator;
import java.util.concurrent.TimeUnit;

/** A real DNS server for the zone {@code svc.test}, whose records tests change while it runs. */
final class KnotServer implements AutoCloseable {

    private static final RequiredTool PROGRAM = new RequiredTool("knotd", "apt-get install knot");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long READY_SECONDS = 60;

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

    private final Path folder;
    private final int port;
    private Process process;

    private KnotServer(Path folder, int port) {
        this.folder = folder;
        this.port = port;
    }

    /**
     * Starts a server without services.
     *
     * @throws org.opentest4j.TestAbortedException when the program is missing
     */
    static KnotServer start() {
        PROGRAM.require();
        try {
            var folder = Files.createTempDirectory("doudou-knot");
            var server = new KnotServer(folder, FreePort.find());
            Files.writeString(
                    folder.resolve("knot.conf"), CONFIGURATION.formatted(server.port, folder));
            Files.writeString(folder.resolve("zone"), ZONE);
            server.begin();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the program again, which then has the records from before. */
    void begin() {
        try {
            process =
                    new ProcessBuilder(
                                    PROGRAM.require().toString(),
                                    "-c",
                                    folder.resolve("knot.conf").toString())
                            .redirectErrorStream(true)
                            .redirectOutput(folder.resolve("log").toFile())
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var end = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
        while (!isReady()) {
            if (System.nanoTime() - end > 0 || !process.isAlive()) {
                throw new AssertionError("knotd does not start; see " + folder.resolve("log"));
            }
        }
    }

    private boolean isReady() {
        try {
            Ticker.system().sleep(Duration.ofMillis(20));
            return resolver(Duration.ofMillis(200)).send(new Update(name("svc.test."))).getRcode()
                    == Rcode.NOERROR;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for knotd", e);
        }
    }

    Settings settings() {
        return Settings.none()
                .with(DnsOptions.ADDRESS, "127.0.0.1:" + port)
                .with(DnsOptions.URL, "http://{service}.svc.test.:6060")
                .with(DnsOptions.TIMEOUT, Duration.ofMillis(500))
                .with(DnsOptions.REFRESH, Duration.ofMillis(20));
    }

    /** Adds the nodes of a service, as Kubernetes does for a headless Service. */
    void add(Service service) {
        var update = new Update(name("svc.test."));
        for (var node : service.nodes()) {
            var url = URI.create(node.address());
            var host = host(service, node);
            replace(update, host, Type.A, url.getHost());
            add(update, service.name(), Type.SRV, "0 1 " + url.getPort() + " " + host);
        }
        send(update);
    }

    void remove(Service service) {
        var update = new Update(name("svc.test."));
        for (var node : service.nodes()) {
            var url = URI.create(node.address());
            var host = host(service, node);
            update.delete(name(host));
            delete(update, service.name(), Type.SRV, "0 1 " + url.getPort() + " " + host);
        }
        send(update);
    }

    private static String host(Service service, Node node) {
        return node.id() + "." + service.name() + ".svc.test.";
    }

    /** Adds a record to a name of the zone. */
    void add(String name, int type, String data) {
        add(name, type, data, 0);
    }

    /** Adds a record; its TTL in seconds then applies to all records of that name and type. */
    void add(String name, int type, String data, long timeToLive) {
        var update = new Update(name("svc.test."));
        try {
            update.add(name(name + ".svc.test."), type, timeToLive, data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        send(update);
    }

    /** Removes all records of a name. */
    void remove(String name) {
        var update = new Update(name("svc.test."));
        update.delete(name(name + ".svc.test."));
        send(update);
    }

    private static void add(Update update, String name, int type, String data) {
        try {
            update.add(name(name + ".svc.test."), type, 0, data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void replace(Update update, String name, int type, String data) {
        try {
            update.replace(name(name), type, 0, data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Update update, String name, int type, String data) {
        try {
            update.delete(name(name + ".svc.test."), type, data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void send(Update update) {
        try {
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
        resolver.setTimeout(timeout);
        return resolver;
    }

    private static Name name(String text) {
        return Name.fromConstantString(text);
    }

    /** Ends the program as {@code kill -9} does. */
    void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    @Override
    public void close() {
        kill();
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
