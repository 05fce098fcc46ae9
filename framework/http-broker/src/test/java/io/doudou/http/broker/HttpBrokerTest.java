package io.doudou.http.broker;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.http.PausedTicker;
import io.doudou.http.client.RawNode;
import io.doudou.http.client.RefusingPort;
import io.doudou.http.topic.Form;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;

/** Tests the specifics of the HTTP broker: its wire formats, and processes that die. */
@Timeout(60)
class HttpBrokerTest {

    private static final Message MESSAGE = Message.of("7").with("X-Color", "red");

    private final Registry registry = Registry.inMemory();
    private final HttpClient client = HttpClient.newHttpClient();
    private final LinkedBlockingQueue<Delivery> received = new LinkedBlockingQueue<>();
    private final LinkedBlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private HttpBrokerProcess here;
    private HttpBrokerProcess there;

    @BeforeEach
    void open() throws IOException {
        // It retries for some seconds, which do not pass while the clock stands still.
        here = new HttpBrokerProcess(registry, new PausedTicker());
        there = new HttpBrokerProcess(registry);
    }

    @AfterEach
    void close() {
        here.close();
        there.close();
        client.close();
        registry.close();
    }

    /** Both processes have the same seed, as one whose earlier numbers were observed would. */
    @Test
    void theIdThatADeliveryNeedsDoesNotFollowFromOtherRandomNumbers() {
        here.subscribe("orders", received::add, SubscriptionOptions.queue("a"));
        there.subscribe("orders", received::add, SubscriptionOptions.queue("a"));

        assertThat(here.broker.localSubscriptions("orders"))
                .doesNotContainAnyElementsOf(there.broker.localSubscriptions("orders"));
    }

    @ParameterizedTest
    @EnumSource
    void aSubscriptionIsRegisteredInEachWireFormat(Form form) {
        here.subscribe("orders", received::add, SubscriptionOptions.defaults());
        here.subscribe("orders", received::add, SubscriptionOptions.queue("billing"));
        var versions = registry.lookup(form.service("orders"));
        assertThat(versions).extracting(Service::version).contains("ff.http.broadcast", "billing");
        var node = versions.getFirst().nodes().getFirst();
        assertThat(node.id()).startsWith("broker-");
        assertThat("http://" + node.address()).isEqualTo(here.address());
        assertThat(node.metadata())
                .containsOnly(
                        Map.entry("broker", "http"),
                        Map.entry("topic", "orders"),
                        Map.entry("secure", "false"));
    }

    @Test
    void aTopicThatIsTooLongForANameIsKnownInTheOtherForms() throws Exception {
        var topic = "o".repeat(255);
        here.subscribe(topic, received::add, SubscriptionOptions.defaults());
        here.publish(topic, MESSAGE);
        assertThat(received.take().topic()).isEqualTo(topic);
        assertThat(registry.list()).containsExactly("go.micro.http.broker", "micro.http.broker");
    }

    @Test
    void nothingIsLeftOfASubscriptionThatCannotBeAnnounced() {
        registry.close();
        assertThatThrownBy(() ->
                        here.subscribe("orders", received::add, SubscriptionOptions.defaults()))
                .isInstanceOf(IllegalStateException.class);
        assertThat(here.broker.localSubscriptions("orders")).isEmpty();
    }

    @Test
    void aClosedSubscriptionIsDeregisteredInEachWireFormat() {
        var subscription = here.subscribe("orders", received::add, SubscriptionOptions.defaults());
        subscription.close();
        for (var form : Form.values()) {
            assertThat(registry.lookup(form.service("orders"))).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPostInEachFormReachesTheReceiver(Form form) throws Exception {
        here.subscribe("orders", received::add, SubscriptionOptions.defaults());
        var id = here.broker.localSubscriptions("orders").iterator().next();
        var response = post(form.path() + "?id=" + id, form.body("orders", MESSAGE));
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEmpty();
        var message = received.take().message();
        assertThat(message.text()).isEqualTo("7");
        assertThat(message.header()).containsOnlyKeys("X-Color");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/_sub?id=x | {\"Header\":{\":topic\":\"a\"}} | 404 | there is no subscriber x",
                "/_sub?id=x | {\"Header\":{}} | 500 | Topic not found",
                "/_sub?id=x | { | 500 | message must be",
                "/_sub | {} | 500 | the post names no subscriber"
            })
    void aFailedDeliveryGetsAnErrorInTheFormatOfGoMicro(
            String target, String body, int status, String detail) throws Exception {
        var response = post(target, body.getBytes(UTF_8));
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body())
                .startsWith("{\"id\":\"go.micro.broker\",\"code\":" + status + ",\"detail\":\"")
                .contains(detail);
    }

    @Test
    void aReceiverThatFailsIsSeenInTheResponse() throws Exception {
        here.subscribe(
                "orders",
                delivery -> {
                    throw new IllegalStateException("no");
                },
                SubscriptionOptions.defaults().attempts(1));
        var id = here.broker.localSubscriptions("orders").iterator().next();
        var response = post("/_sub?id=" + id, Form.FIRST.body("orders", MESSAGE));
        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(response.body()).contains("dead letter");
    }

    @Test
    void aMessageGoesToAnotherQueueMemberWhenItsReceiverDies() throws Exception {
        var dying = new CountDownLatch(1);
        var options = SubscriptionOptions.queue("billing").drain(Duration.ZERO);
        there.subscribe(
                "orders",
                delivery -> {
                    dying.countDown();
                    new CountDownLatch(1).await();
                },
                options);
        awaitKnown(here, there);
        var publishing = Thread.ofVirtual().start(() -> here.publish("orders", MESSAGE));
        dying.await();
        here.subscribe("orders", received::add, options);
        awaitKnown(here, here);
        there.kill();
        assertThat(received.take().message().text()).isEqualTo("7");
        publishing.join();
    }

    @Test
    void aDeadSubscriberBlocksNoPublisher() throws Exception {
        try (var refusing = new RefusingPort()) {
            announce("gone", "ff.http.broadcast", refusing.address());
            here.subscribe("orders", received::add, SubscriptionOptions.defaults());
            awaitKnown(here, here);
            here.publish("orders", MESSAGE);
            assertThat(received.take().message().text()).isEqualTo("7");
        }
    }

    @Test
    void aQueueOfWhichNoMemberCanBeReachedIsAFailure() throws Exception {
        var ticker = new ManualTicker();
        try (var refusing = new RefusingPort();
                var publisher = new HttpBrokerProcess(registry, ticker)) {
            announce("gone", "billing", refusing.address());
            var publishing = new FutureTask<>(() -> published(publisher));
            Thread.ofVirtual().start(publishing);
            eventually(() -> {
                ticker.advance(Duration.ofMillis(200));
                return publishing.isDone();
            });
            assertThatThrownBy(publishing::get).hasCauseInstanceOf(Unreachable.class);
        }
    }

    @Test
    void messagesForAQueueWithoutMembersWaitForTheNextOne() throws Exception {
        var billing =
                there.subscribe("orders", received::add, SubscriptionOptions.queue("billing"));
        awaitKnown(here, there);
        here.publish("orders", MESSAGE);
        billing.close();
        eventually(() -> here.broker.registeredSubscriptions("orders").isEmpty());
        here.publish("orders", Message.of("8"));
        here.publish("orders", Message.of("9"));
        there.subscribe("orders", received::add, SubscriptionOptions.queue("billing"));
        for (var text : List.of("7", "8", "9")) {
            assertThat(received.take().message().text()).isEqualTo(text);
        }
    }

    @Test
    void messagesForADeadProcessGoToTheNextMemberOfItsQueue() throws Exception {
        var requested = new CountDownLatch(1);
        try (var suspended = RawNode.silent(requested)) {
            announce("suspended", "billing", suspended.address());
            var publishing = Thread.ofVirtual().start(() -> here.publish("orders", MESSAGE));
            requested.await();
            announce("suspended", "billing", suspended.address(), "dead");
            publishing.join();
            there.subscribe("orders", received::add, SubscriptionOptions.queue("billing"));
            assertThat(received.take().message().text()).isEqualTo("7");
        }
    }

    @Test
    void aBusySubscriberIsRetried() throws Exception {
        try (var node =
                responding("503 Service Unavailable", "503 Service Unavailable", "200 OK")) {
            announce("slow", "ff.http.broadcast", node.address());
            here.publish("orders", MESSAGE);
            assertThat(requests).hasSize(3);
            assertThat(requests.take()).startsWith("POST /?id=slow HTTP/1.1");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 413, 502, 503})
    void aSubscriberThatKeepsRefusingIsNotDeadAndHasNotTakenTheMessage(int refusal)
            throws Exception {
        try (var node = responding(refusal + " X", refusal + " X", refusal + " X", "200 X")) {
            announce("refusing", "ff.http.broadcast", node.address());
            here.publish("orders", MESSAGE);
            assertThat(requests).hasSize(4);
        }
    }

    /** A subscriber that responds with these statuses in turn, and records the requests. */
    private RawNode responding(String... statuses) throws IOException {
        return new RawNode(line -> {
            for (var status : statuses) {
                requests.add(line.request().requestLine());
                line.send("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n");
            }
        });
    }

    @Test
    void aSubscriberThatDisconnectsBeforeItsAckIsRetried() throws Exception {
        var done = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
        try (var node =
                new RawNode(line -> {
                    requests.add(line.request().requestLine());
                    if (requests.size() > 2) {
                        line.send(done);
                    }
                })) {
            announce("dying", "ff.http.broadcast", node.address());
            here.publish("orders", MESSAGE);
            assertThat(requests).hasSize(3);
        }
    }

    @Test
    void aSubscriberThatNeverAcknowledgesBlocksOnlyUntilTheDeadline() throws Exception {
        var ticker = new ManualTicker();
        var limit = Duration.ofSeconds(30);
        var requested = new CountDownLatch(1);
        try (var node = RawNode.silent(requested);
                var publisher = new HttpBrokerProcess(registry, ticker)) {
            announce("hanging", "ff.http.broadcast", node.address());
            here.subscribe("orders", received::add, SubscriptionOptions.defaults());
            var scope = CallScope.NONE.within(limit, ticker);
            var publishing = new FutureTask<>(() -> scope.call(() -> published(publisher)));
            Thread.ofVirtual().start(publishing);
            assertThat(received.take().message().text()).isEqualTo("7");
            requested.await();
            ticker.advance(limit);
            assertThatThrownBy(publishing::get).hasCauseInstanceOf(ServiceException.class);
        }
    }

    private static boolean published(HttpBrokerProcess publisher) {
        publisher.publish("orders", MESSAGE);
        return true;
    }

    private void announce(String id, String version, String address) {
        announce(id, version, address, "alive");
    }

    private void announce(String id, String version, String address, String status) {
        var metadata =
                Map.of("broker", "http", "topic", "orders", "secure", "false", "status", status);
        var node = new Node(id, address.replace("http://", ""), metadata);
        registry.register(
                new Service("micro.http.broker", version, Map.of(), List.of(), List.of(node)));
    }

    private static void awaitKnown(HttpBrokerProcess publishing, HttpBrokerProcess subscribing) {
        var own = subscribing.broker.localSubscriptions("orders");
        eventually(() -> publishing.broker.registeredSubscriptions("orders").containsAll(own));
    }

    private HttpResponse<String> post(String target, byte[] body) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(here.address() + target))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                        .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
