package io.doudou.nsq;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Handover;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unreachable;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.option.Settings;
import io.doudou.task.Workers;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.Messaging;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Discovery, security, limits and the outbox, on real servers. */
@Tag("system")
@Timeout(300)
class NsqServersTest {

    private static final SubscriptionOptions BILLING = SubscriptionOptions.queue("billing");
    private static final int EVENTS = 10_000;

    @Test
    void oneAddressOfNsqlookupdFindsEachNsqdAlsoALaterOne() throws Exception {
        int tcp = FreePort.find();
        int http = FreePort.find();
        var announce = "--lookupd-tcp-address=127.0.0.1:" + tcp;
        try (var lookupd = new ServerProcess("nsqlookupd")) {
            lookupd.begin(
                    List.of(
                            RequiredTool.go("nsqlookupd").require().toString(),
                            "--tcp-address=127.0.0.1:" + tcp,
                            "--http-address=127.0.0.1:" + http,
                            "--broadcast-address=127.0.0.1"));
            lookupd.awaitPort(tcp);
            try (var first = new NsqServer(announce);
                    var broker =
                            NsqServer.open(
                                    Settings.none()
                                            .with(NsqOptions.LOOKUPD, "127.0.0.1:" + http))) {
                var got = Messaging.received(broker, "orders", BILLING);
                eventually(() -> Messaging.isPublished(broker, "orders", "1"));
                assertThat(got.take()).isEqualTo("1");
                assertThat(first.topics()).anyMatch(topic -> topic.has("billing"));

                var both =
                        Settings.none()
                                .with(NsqOptions.LOOKUPD, "127.0.0.1:" + http)
                                .with(
                                        NsqOptions.ADDRESS,
                                        first.address().replace("127.0.0.1", "localhost"));
                try (var workers = new Workers(Ticker.system());
                        var servers = servers(both, workers)) {
                    assertThat(servers.all()).as("a server with two names").hasSize(1);
                }

                try (var second = new NsqServer(announce);
                        var other = NsqServer.open(second.settings())) {
                    other.publish("orders", Message.of("2"));
                    assertThat(got.take()).isEqualTo("2");
                }
            }
        }
    }

    @Test
    void aPublisherGoesOnToTheNextServer() throws Exception {
        try (var server = new NsqServer();
                var broker =
                        NsqServer.open(
                                server.settings()
                                        .with(
                                                NsqOptions.ADDRESS,
                                                server.address(FreePort.find())
                                                        + ","
                                                        + server.address()))) {
            broker.publish("orders", Message.of("1"));
            assertThat(server.topics()).singleElement().matches(topic -> topic.depth() == 1);
        }
    }

    @Test
    void aPublisherTakesTheQueuesAlongToTheNextServer() throws Exception {
        try (var first = new NsqServer();
                var second = new NsqServer();
                var broker =
                        NsqServer.open(
                                first.settings()
                                        .with(
                                                NsqOptions.ADDRESS,
                                                first.address() + "," + second.address()))) {
            first.createChannel("orders", "billing");
            second.createChannel("orders", "stock");
            broker.publish("orders", Message.of("1"));

            first.stop();
            eventually(() -> Messaging.isPublished(broker, "orders", "2"));

            eventually(() -> second.topics().getFirst().depth() == 0);
            assertThat(second.topics().getFirst().backlog("billing")).isOne();
        }
    }

    @Test
    void aPublisherThatStartsOnANewServerGivesItTheQueuesOfTheOthers() {
        try (var fresh = new NsqServer();
                var old = new NsqServer();
                var broker =
                        NsqServer.open(
                                fresh.settings()
                                        .with(
                                                NsqOptions.ADDRESS,
                                                fresh.address() + "," + old.address()))) {
            old.createChannel("orders", "billing");
            old.createChannel("orders", Names.ALONE + "1");

            broker.publish("orders", Message.of("1"));

            assertThat(fresh.topics().getFirst().channels()).containsOnlyKeys("billing");
            eventually(() -> fresh.topics().getFirst().backlog("billing") == 1);
        }
    }

    @Test
    void anEphemeralChannelIsNoQueueForAnOutbox() {
        try (var server = new NsqServer();
                var broker = NsqServer.open(server.settings())) {
            server.createChannel("orders", "tail%23ephemeral");
            assertThat(server.topics().getFirst().has("tail#ephemeral")).isTrue();

            assertThat(broker.publishToQueues("orders", Message.of("1")))
                    .isEqualTo(Handover.NO_QUEUE);
            server.createChannel("orders", "billing");
            assertThat(broker.publishToQueues("orders", Message.of("1")))
                    .isEqualTo(Handover.QUEUED);
        }
    }

    @Test
    void tlsAndASecretLetInOnlyWhoHasBoth(@TempDir Path folder) throws Exception {
        var own = Certificate.make(folder, "ip:127.0.0.1");
        try (var authorizer = new Authorizer(".*");
                var server =
                        new NsqServer(
                                authorizer.argument(),
                                "--tls-required=true",
                                "--tls-cert=" + own.certificate(),
                                "--tls-key=" + own.key())) {
            var right =
                    server.settings()
                            .with(NsqOptions.TLS, true)
                            .with(NsqOptions.TRUST, own.certificate().toString())
                            .with(NsqOptions.SECRET, Authorizer.SECRET);
            try (var broker = NsqServer.open(right)) {
                var got = Messaging.received(broker, "orders", BILLING);
                broker.publish("orders", Message.of("1"));
                assertThat(got.take()).isEqualTo("1");
            }
            assertRefused(right.with(NsqOptions.SECRET, "guess"), "GDD_NSQ_SECRET");
            assertRefused(right.with(NsqOptions.SECRET, ""), "GDD_NSQ_SECRET");
            assertRefused(right.with(NsqOptions.TLS, false), "GDD_NSQ_TLS=true");
            assertRefused(right.with(NsqOptions.TRUST, ""), "GDD_NSQ_TRUST");
        }
    }

    @Test
    void tlsIsNeverGivenUpNorAnotherHostsCertificateTaken(@TempDir Path folder) throws Exception {
        var other = Certificate.make(folder, "dns:elsewhere.example");
        try (var plain = new NsqServer();
                var misnamed =
                        new NsqServer(
                                "--tls-cert=" + other.certificate(), "--tls-key=" + other.key())) {
            assertRefused(plain.settings().with(NsqOptions.TLS, true), "has no certificate");
            assertRefused(
                    misnamed.settings()
                            .with(NsqOptions.TLS, true)
                            .with(NsqOptions.TRUST, other.certificate().toString()),
                    "GDD_NSQ_TRUST");
        }
    }

    private static void assertRefused(Settings settings, String advice) {
        try (var broker = NsqServer.open(settings)) {
            assertThatThrownBy(() -> broker.publish("orders", Message.of("1")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining(advice);
        }
    }

    @Test
    void whatNsqCannotDoIsRefusedWithItsRemedy() {
        try (var server = new NsqServer();
                var broker = NsqServer.open(server.settings())) {
            assertThatThrownBy(() -> broker.subscribe("orders", _ -> {}, BILLING.fromBeginning()))
                    .hasMessageContaining("keeps no earlier events");
            assertThatThrownBy(() -> broker.publish("orders\nPUB other", Message.of("1")))
                    .hasMessageContaining("choose a name");
            assertThatThrownBy(() ->
                            broker.publish("orders", Message.of(new byte[Message.BODY_BYTES_MAX])))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("--max-msg-size");

            broker.publish("orders", Message.of("1"));
            assertThat(server.topics()).singleElement().matches(topic -> topic.depth() == 1);
        }
    }

    @Test
    void plainProgramsOfGoNsqSendAndReceiveBodies(@TempDir Path folder) throws Exception {
        try (var server = new NsqServer();
                var tail = new ServerProcess("nsq_tail");
                var broker =
                        NsqServer.open(server.settings().with(NsqOptions.PLAIN_TOPICS, "bills"))) {
            var address = "--nsqd-tcp-address=127.0.0.1:" + server.port();
            var got = Messaging.received(broker, "orders", BILLING);
            var input = Files.writeString(folder.resolve("orders"), "{\"id\":7}\n");
            var sender =
                    new ProcessBuilder(
                                    RequiredTool.go("to_nsq").require().toString(),
                                    address,
                                    "--topic=orders")
                            .redirectInput(input.toFile())
                            .start();
            assertThat(sender.waitFor()).isZero();
            assertThat(got.take()).isEqualTo("{\"id\":7}");

            broker.publish("bills", Message.of("{\"cents\":450}"));
            tail.begin(
                    List.of(
                            RequiredTool.go("nsq_tail").require().toString(),
                            address,
                            "--topic=bills"));
            eventually(() -> tail.log().lines().anyMatch("{\"cents\":450}"::equals));
        }
    }

    /** The server looks for late messages of a new channel only after five seconds. */
    @Test
    void aSlowReceiverKeepsItsMessageBeyondTheTakeoverTime() throws Exception {
        try (var server = new NsqServer();
                var slow =
                        NsqServer.open(
                                server.settings()
                                        .with(NsqOptions.TAKEOVER, Duration.ofSeconds(3)))) {
            var deliveries = new AtomicInteger();
            var others = new CountDownLatch(1);
            var first =
                    slow.subscribe(
                            "orders",
                            _ -> {
                                deliveries.incrementAndGet();
                                var _ = others.await(7, TimeUnit.SECONDS);
                            },
                            BILLING);
            slow.publish("orders", Message.of("1"));
            eventually(() -> deliveries.get() == 1);
            slow.subscribe("orders", _ -> others.countDown(), BILLING);

            eventually(() -> first.backlog().orElseThrow() == 0);
            assertThat(others.getCount()).isOne();
            assertThat(deliveries).hasValue(1);
        }
    }

    @Test
    void aScanSeesMoreDeadLettersThanOneConnectionMayHold() {
        try (var server = new NsqServer("--max-rdy-count=20");
                var broker = NsqServer.open(server.settings())) {
            var letters =
                    broker.subscribe(
                                    "orders",
                                    _ -> {
                                        throw new Malformed("on purpose");
                                    },
                                    BILLING)
                            .deadLetters()
                            .orElseThrow();
            IntStream.range(0, 50)
                    .forEach(number -> broker.publish("orders", Message.of("" + number)));
            eventually(() -> letters.count() == 50);

            assertThat(letters.find(_ -> true, 100))
                    .map(Message::text)
                    .hasSize(50)
                    .doesNotHaveDuplicates();
            assertThat(letters.delete(letter -> letter.text().endsWith("0"))).isEqualTo(5);
            assertThat(letters.count()).isEqualTo(45);
            assertThat(server.topics()).noneMatch(topic -> topic.name().equals("orders.dead"));
        }
    }

    @Test
    void onlyTheChannelOfACrashedSubscriptionIsSwept() {
        try (var server = new NsqServer();
                var broker = NsqServer.open(server.settings());
                var workers = new Workers(Ticker.system());
                var servers = servers(server.settings(), workers)) {
            broker.subscribe("orders", _ -> {}, SubscriptionOptions.defaults());
            server.createChannel("orders", "billing");
            server.createChannel("orders", Names.ALONE + "crashed");
            var orphans = new Orphans(servers);

            orphans.sweep();
            assertThat(server.topics()).anyMatch(topic -> topic.channels().size() == 3);
            orphans.sweep();
            assertThat(server.topics())
                    .anyMatch(topic ->
                            topic.channels().size() == 2
                                    && topic.has("billing")
                                    && !topic.has(Names.ALONE + "crashed"));
        }
    }

    private static Servers servers(Settings settings, Workers workers) {
        var ticker = Ticker.system();
        return new Servers(
                settings,
                address ->
                        new Nsqd(
                                address,
                                new Dialer(settings),
                                new Incidents("NSQ", ticker),
                                settings,
                                ticker),
                ticker,
                new Random(1),
                workers);
    }

    @Test
    void allEventsOfAnOutboxAreHandledWhileTheServerRestarts() throws Exception {
        try (var server = new NsqServer();
                var broker = NsqServer.open(server.settings());
                var database = Database.at("jdbc:h2:mem:nsq");
                var outbox = Outbox.of(database, broker)) {
            assertThat(broker.publishToQueues("orders", Message.of("early")))
                    .isEqualTo(Handover.NO_QUEUE);
            var got = Messaging.receivedSet(broker, "orders", BILLING);
            database.transaction(() ->
                    IntStream.range(0, EVENTS)
                            .forEach(number -> outbox.publish("orders", Message.of("" + number))));

            eventually(() -> got.size() > EVENTS / 10);
            server.restart();
            assertThat(got).as("the restart came in time").hasSizeLessThan(EVENTS);

            eventually(Duration.ofMinutes(3), () -> got.size() == EVENTS);
            assertThat(broker.incidents().orElseThrow().gaps()).isEmpty();
        }
    }
}
