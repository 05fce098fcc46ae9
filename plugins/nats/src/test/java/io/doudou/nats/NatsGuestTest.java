package io.doudou.nats;

import static io.doudou.nats.ManualRights.login;
import static io.doudou.nats.ManualRights.user;
import static io.doudou.nats.NatsServer.broker;
import static io.doudou.nats.NatsServer.transport;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Eventually.seen;
import static io.doudou.testkit.Messaging.isPublished;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Broker;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Malformed;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.task.WorkerStatus;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;
import io.nats.client.Connection;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.Source;
import io.nats.client.api.StreamConfiguration;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A server whose streams, consumers and users belong to an operator and to other programs. */
@Tag("system")
@Timeout(120)
class NatsGuestTest {

    private static final SubscriptionOptions BILLING = SubscriptionOptions.exactQueue("billing");
    private static final SubscriptionOptions QUEUE = SubscriptionOptions.queue("billing");
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Service USERS =
            Service.of("users", List.of(new Node("users-1", "http://127.0.0.1:6060", Map.of())));

    @AutoClose private static NatsServer server;

    // Each is changed by one test.
    private static String[] lateRights = {"publish to"};
    private static String password = "first";

    @AutoClose private Broker broker;
    @AutoClose private Connection operator;
    private JetStreamManagement management;

    @BeforeAll
    static void startServer() {
        server = NatsServer.start(configuration());
    }

    private static String configuration() {
        return """
        jetstream { store_dir: "%%s" }
        no_auth_user: operator
        accounts {
          SHOP { jetstream: enabled, users: [
            { user: operator, password: pw }
            { user: rotated, password: %s }
            { user: puller, password: pw, permissions: { publish: [
              "$JS.API.CONSUMER.INFO.ORDERS.billing", "$JS.ACK.ORDERS.billing.>",
              "$JS.API.CONSUMER.MSG.NEXT.ORDERS.billing"] } }
            %s%s%s%s%s] }
          SIZED { jetstream: { max_bytes_required: true }, users: [{ user: sized, password: pw }] }
        }
        """
                .formatted(
                        password,
                        user("publisher", "publish to"),
                        user(
                                "member",
                                "publish to",
                                "receive",
                                "keep",
                                "create",
                                "manage",
                                "subscribe without"),
                        user("registry", "be in the registry"),
                        user("transport", "make and take calls"),
                        user("late", lateRights));
    }

    @BeforeEach
    void connect() throws Exception {
        server.deleteAll();
        broker = broker(current());
        operator = server.connect();
        management = operator.jetStreamManagement();
    }

    private static Settings current() {
        return server.settings().with(Option.text("GDD_DEFAULTS", ""), "0.4.0");
    }

    @Test
    void eachSubjectOfAWideConsumerReachesOnlyItsOwnReceiver() throws Exception {
        addOrders("orders.>");
        publish("orders.cancelled", "c0");
        var placed = received(broker, "orders.placed", BILLING);
        var cancelled = received(broker, "orders.cancelled", BILLING);
        publish("orders.shipped", "s");
        publish("orders.placed", "1", "2", "3", "4", "5", "6");
        publish("orders.cancelled", "c1");

        eventually(() -> placed.size() + cancelled.size() >= 8);
        assertThat(placed).containsExactly("1", "2", "3", "4", "5", "6");
        assertThat(cancelled).containsExactly("c0", "c1");
        var shipped = broker.subscribe("orders.shipped", _ -> {}, BILLING);
        assertThat(shipped.deadLetters().orElseThrow().count()).isEqualTo(1);
    }

    @Test
    void withEarlierDefaultsAReceiverGetsTheSubjectsThatNoOtherTakes() throws Exception {
        addOrders("orders.>");
        publish("orders.shipped", "s");
        try (var old = broker(server.settings().with(Option.text("GDD_DEFAULTS", ""), "0.3.0"));
                var log = new LogLines(SubjectRules.class)) {
            assertThat(received(old, "orders.placed", BILLING).take()).isEqualTo("s");
            assertThat(log.with("gets other subjects too")).hasSize(1);
        }
    }

    @Test
    void aNewExactQueueTakesTwoTopicsOfOneStreamInAnyOrder() throws Exception {
        addStream("orders.>");
        try (var first = broker(current())) {
            received(first, "orders.placed", BILLING);
            received(first, "orders.cancelled", BILLING);
        }
        publish("orders.placed", "p");
        publish("orders.cancelled", "c");

        assertThat(received(broker, "orders.cancelled", BILLING).take()).isEqualTo("c");
        assertThat(received(broker, "orders.placed", BILLING).take()).isEqualTo("p");
    }

    @Test
    void otherJsonIsNotTakenForTheEnvelopeOfGoMicro() throws Exception {
        var got = received(broker, "orders", QUEUE);
        for (var json :
                List.of(
                        "{\"Header\":{\"Id\":\"7\"},\"Lines\":[1,2]}",
                        "{\"Body\":\"Call\",\"To\":\"123\"}",
                        "{\"Body\":\"Call\"}",
                        "{\"Header\":{},\"Body\":\"Call\",\"To\":\"123\"}")) {
            publish("orders", json);
            assertThat(got.take()).isEqualTo(json);
        }
        publish("orders", "{\"Header\":{\"A\":\"\\\",}\",\"B\":\"\"}, \"Body\":\"e30=\"}\n");
        assertThat(got.take()).isEqualTo("{}");
    }

    @Test
    void aDeletedConsumerContinuesAtItsOldestUnreadMessage() throws Exception {
        addStream("orders");
        var got = received(broker, "orders", BILLING);
        publish("orders", "before");
        assertThat(got.take()).isEqualTo("before");
        eventually(() -> management.getConsumerInfo("ORDERS", "billing").getNumWaiting() > 0);
        management.deleteConsumer("ORDERS", "billing");
        publish("orders", "1", "2", "3");

        eventually(() -> got.size() >= 3);
        assertThat(got).containsExactly("1", "2", "3");
        assertThat(gaps(broker)).isEmpty();
    }

    @Test
    void messagesThatAStreamDropsWithADeletedConsumerAreAGap() throws Exception {
        var mayEnd = new CountDownLatch(1);
        broker.subscribe("orders", _ -> mayEnd.await(), QUEUE.waiting(1));
        publish("orders", "1", "2", "3", "4", "5");
        management.deleteConsumer("doudou-orders", "queue-billing");
        server.kill();
        server.begin();

        eventually(() -> !gaps(broker).isEmpty());
        mayEnd.countDown();
        assertThat(failures(incidents(broker).statuses())).contains("its consumer was deleted");
    }

    @Test
    void messagesThatAreTrimmedBehindASlowReceiverAreCounted() throws Exception {
        management.addStream(stream("orders").maxMessages(3).build());
        var mayEnd = new CountDownLatch(1);
        var got = new LinkedBlockingQueue<String>();
        broker.subscribe(
                "orders",
                each -> {
                    mayEnd.await();
                    got.add(each.message().text());
                },
                BILLING.waiting(1));
        publish(
                "orders",
                IntStream.range(0, 20).mapToObj(Integer::toString).toArray(String[]::new));
        mayEnd.countDown();

        eventually(() -> got.contains("19"));
        assertThat(gaps(broker).getFirst().missed()).isEqualTo(20 - got.size());
    }

    @Test
    void aLimitPerSubjectIsAGapOnlyWhenUnreadMessagesMayBeGone() throws Exception {
        management.addStream(stream("orders.>").maxMessagesPerSubject(2).build());
        publish("orders.other", "stays");
        broker.subscribe("orders.placed", _ -> {}, BILLING).close();
        publish("orders.placed", "1", "2");
        assertThat(gapsAfterRestart("1", "2")).isEmpty();
        publish("orders.other", "a");
        publish("orders.placed", "3", "4");
        assertThat(gapsAfterRestart("3", "4")).isEmpty();
        publish("orders.busy", "a", "b", "c");
        publish("orders.placed", "5");
        assertThat(gapsAfterRestart("5")).isEmpty();

        publish("orders.placed", "6", "7", "8");
        assertThat(gapsAfterRestart("7", "8")).contains("may have missed", "max_msgs_per_subject");
    }

    private String gapsAfterRestart(String... expected) throws Exception {
        try (var restarted = broker(current())) {
            var got = received(restarted, "orders.placed", BILLING);
            eventually(() -> got.size() >= expected.length);
            eventually(
                    () -> management.getConsumerInfo("ORDERS", "billing").getNumAckPending() == 0);
            assertThat(got).containsExactly(expected);
            return failures(incidents(restarted).statuses());
        }
    }

    @Test
    void aNewConsumerSaysHowManyStoredMessagesItSkips() throws Exception {
        addStream("orders.>");
        publish("orders.placed", "1", "2", "3");
        publish("orders.other", "o");
        try (var log = new LogLines(PullConsumer.class)) {
            received(broker, "orders.cancelled", QUEUE);
            received(broker, "orders.placed", SubscriptionOptions.defaults());
            received(broker, "orders.placed", SubscriptionOptions.queue("audit").fromBeginning());
            received(broker, "orders.placed", BILLING);

            assertThat(log.with("skips"))
                    .singleElement()
                    .asString()
                    .contains("billing", "3 stored messages", "fromBeginning()");
        }
    }

    @Test
    void anOperatorsStreamIsAwaitedAndNotReplaced() throws Exception {
        addStream("orders");
        var got = received(broker, "orders", BILLING);
        eventually(() -> management.getConsumerInfo("ORDERS", "billing").getNumWaiting() > 0);
        management.deleteStream("ORDERS");

        eventually(() -> failures(broker.workers()).contains("the stream ORDERS"));
        addStream("orders");
        publish("orders", "1");
        assertThat(got.take()).isEqualTo("1");
        eventually(() -> !failures(broker.workers()).contains("the stream ORDERS"));
    }

    @Test
    void aSubscriptionDuringAnOutageBeginsAtItsOwnTime() throws Exception {
        addStream("orders");
        publish("orders", "old");
        try (var link = new CuttableLink(server).refusing();
                var cutOff = broker(link.settings())) {
            var got = received(cutOff, "orders", BILLING);
            publish("orders", "new");
            link.admit();

            assertThat(got.take()).isEqualTo("new");
        }
    }

    @Test
    void aConsumerOnASourcedStreamIsContinuedOnceTheStreamIsNamed() throws Exception {
        addStream("orders");
        var source = Source.builder().name("ORDERS").build();
        management.addStream(StreamConfiguration.builder().name("ALL").sources(source).build());
        management.addOrUpdateConsumer("ALL", billing());
        publish("orders", "waiting");
        eventually(() -> management.getStreamInfo("ALL").getStreamState().getMsgCount() == 1);

        assertThatThrownBy(() -> received(broker, "orders", BILLING))
                .hasMessageContaining("GDD_NATS_STREAMS=orders=ALL");
        try (var named = broker(current().with(NatsOptions.STREAMS, "paid=PAID, orders=ALL"))) {
            assertThat(received(named, "orders", BILLING).take()).isEqualTo("waiting");
        }
        assertThat(management.getConsumerNames("ORDERS")).isEmpty();
    }

    @Test
    void aUserWhoMayOnlyPublishPublishes() throws Exception {
        var got = received(broker, "orders", QUEUE);
        try (var publisher = broker(login(current(), "publisher"))) {
            publisher.publish("orders", Message.of("1"));
            publisher.publishToQueues("orders", Message.of("2"));

            assertThat(List.of(got.take(), got.take())).containsExactly("1", "2");
            assertThat(incidents(publisher).statuses()).isEmpty();
            assertThatThrownBy(() -> publisher.publish("paid", Message.of("3")))
                    .hasMessageContaining("lacks the right publish on the subject paid");
            assertThatThrownBy(() -> received(publisher, "orders", QUEUE))
                    .hasMessageContainingAll("$JS.API.STREAM.NAMES", "GDD_NATS_STREAMS");
        }
    }

    @Test
    void aUserWhoMayOnlyPullOneConsumerReceives() throws Exception {
        addOrders("orders");
        publish("orders", "1");
        var settings = login(current(), "puller").with(NatsOptions.STREAMS, ">=ORDERS");
        try (var puller = broker(settings)) {
            assertThat(received(puller, "orders", BILLING).take()).isEqualTo("1");
            eventually(
                    () -> management.getConsumerInfo("ORDERS", "billing").getNumAckPending() == 0);
        }
    }

    @Test
    void theListedRightsSufficeForDeadLettersAndSubscriptionsWithoutAQueue() throws Exception {
        try (var member = broker(login(current(), "member"))) {
            var isFirst = new AtomicBoolean(true);
            var billing =
                    member.subscribe(
                            "orders",
                            _ -> {
                                if (isFirst.getAndSet(false)) {
                                    throw new Malformed("on purpose");
                                }
                            },
                            QUEUE);
            var alone = member.subscribe("orders", _ -> {}, SubscriptionOptions.defaults());
            member.publish("orders", Message.of("1"));
            var dead = billing.deadLetters().orElseThrow();
            eventually(() -> dead.count() == 1);
            dead.replay(_ -> true);
            alone.close();

            assertThat(dead.count()).isZero();
            assertThat(management.getConsumerNames("doudou-orders"))
                    .containsExactly("queue-billing");
            assertThat(incidents(member).statuses()).isEmpty();
        }
    }

    @Test
    void anAccountThatDemandsASizeGetsIt() throws Exception {
        var sized = login(current(), "sized");
        try (var without = broker(sized);
                var with = broker(sized.with(NatsOptions.STREAM_MEBIBYTES_MAX, 1))) {
            assertThatThrownBy(() -> received(without, "orders", QUEUE))
                    .hasMessageContaining("GDD_NATS_STREAM_MEBIBYTES_MAX");
            var got = received(with, "orders", QUEUE);
            with.publish("orders", Message.of("1"));
            assertThat(got.take()).isEqualTo("1");
        }
    }

    @Test
    void theListedRightsSufficeForRegistryAndCalls() throws Exception {
        try (var one = registry("registry");
                var other = registry("registry");
                var node = transport(login(current(), "transport"));
                var caller = transport(login(current(), "transport"));
                var echo = node.listen("", request -> request)) {
            one.register(USERS);
            eventually(() -> other.list().contains("users"));
            assertThat(caller.call(echo.address(), Message.of("1"), LONG).text()).isEqualTo("1");
            assertThat(List.of(one.workers(), other.workers(), node.workers(), caller.workers()))
                    .allSatisfy(all -> assertThat(failures(all)).doesNotContain("lacks the right"));
        }
    }

    @Test
    void aRegistryOrTransportShowsAMissingRightUntilItIsGranted() throws Exception {
        try (var late = registry("late");
                var other = registry("registry");
                var node = transport(login(current(), "late"));
                var _ = node.listen("", request -> request)) {
            late.register(USERS);
            eventually(() ->
                    failures(late.workers()).contains("publish on the subject micro.nats.watch"));
            eventually(
                    () -> failures(node.workers()).contains("subscribe on the subject doudou.>"));
            lateRights = new String[] {"be in the registry", "make and take calls"};
            server.reload(configuration());

            eventually(() -> !failures(late.workers()).contains("lacks the right"));
            eventually(() -> !failures(node.workers()).contains("lacks the right"));
            try (var watch = other.watch("users")) {
                seen(watch, 1);
            }
        }
    }

    @Test
    void aPasswordInAFileIsReadAgain(@TempDir Path folder) throws Exception {
        var file = Files.writeString(folder.resolve("password"), "outdated");
        var variables = Map.of("GDD_NATS_PASSWORD_FILE", file.toString());
        var settings =
                Settings.load(new String[0], variables, folder)
                        .with(NatsOptions.SERVERS, server.url())
                        .with(NatsOptions.USER, "rotated");
        try (var rotated = broker(settings)) {
            eventually(() -> failures(rotated.workers()).contains("uthorization"));
            Files.writeString(file, "first");
            eventually(() -> isPublished(rotated, "orders", "1"));
            Files.writeString(file, "second");
            password = "second";
            server.configure(configuration());
            server.kill();
            server.begin();
            eventually(() -> isPublished(rotated, "orders", "2"));
        }
    }

    @Test
    void whatWouldHaveNoEffectIsRefused() {
        assertThatThrownBy(() -> received(broker, "orders.*", QUEUE))
                .hasMessageContaining("wildcard");
        assertThatThrownBy(() -> broker.publish("orders", Message.of("").with("Nats-Msg-Id", "7")))
                .hasMessageContaining("Nats-Msg-Id");
        try (var guest = broker(current().with(PluginOptions.BROKER_CREATE, false))) {
            assertThatThrownBy(() -> received(guest, "orders", SubscriptionOptions.defaults()))
                    .hasMessageContaining("give it a queue");
        }
    }

    @Test
    void aChineseKeyLeavesOtherHeadersReadable() throws Exception {
        var message = Message.of("{}").with(Message.CONTENT_TYPE, "application/json");
        addStream("orders");
        broker.publish("orders", message.with(Message.KEY, "\u8336"));

        assertThat(management.getMessage("ORDERS", 1).getHeaders().getFirst(Message.CONTENT_TYPE))
                .isEqualTo("application/json");
    }

    private static NatsRegistry registry(String user) {
        return new NatsRegistry(login(current(), user), Ticker.system());
    }

    private static Incidents incidents(Broker of) {
        return of.incidents().orElseThrow();
    }

    private static List<Incidents.Gaps> gaps(Broker of) {
        return incidents(of).gaps();
    }

    private static String failures(List<WorkerStatus> statuses) {
        return statuses.stream()
                .filter(each -> each.failingSince().isPresent())
                .flatMap(each -> each.lastFailure().stream())
                .collect(Collectors.joining("; "));
    }

    private static StreamConfiguration.Builder stream(String subjects) {
        return StreamConfiguration.builder().name("ORDERS").subjects(subjects);
    }

    private static ConsumerConfiguration billing() {
        return ConsumerConfiguration.builder()
                .durable("billing")
                .ackPolicy(AckPolicy.Explicit)
                .build();
    }

    private void addStream(String subjects) throws Exception {
        management.addStream(stream(subjects).build());
    }

    private void addOrders(String subjects) throws Exception {
        addStream(subjects);
        management.addOrUpdateConsumer("ORDERS", billing());
    }

    private void publish(String subject, String... texts) throws Exception {
        for (var text : texts) {
            operator.jetStream().publish(subject, text.getBytes(UTF_8));
        }
    }
}
