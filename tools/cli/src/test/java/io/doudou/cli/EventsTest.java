package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.login.ConsoleToken;
import io.doudou.cli.run.NodeAddresses;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** {@code doudou events} against a running service. */
@Timeout(120)
class EventsTest {

    private final List<String> billed = new CopyOnWriteArrayList<>();
    private final List<String> stocked = new CopyOnWriteArrayList<>();
    private volatile boolean isMended;
    private volatile boolean isDown;
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private Application shop = shop(Map.of());

    @TempDir Path folder;

    private Application shop(Map<String, String> more) {
        var environment = new HashMap<>(more);
        environment.putIfAbsent("GDD_MANAGE_ENABLE", "true");
        return Application.onFreePort(Settings.load(new String[0], environment, Path.of("target")))
                .subscribe("orders", this::bill, SubscriptionOptions.queue("billing"))
                .subscribe(
                        "orders",
                        each -> stocked.add(each.message().text()),
                        SubscriptionOptions.defaults())
                .start();
    }

    private void bill(Delivery delivery) throws InterruptedException {
        var text = delivery.message().text();
        if (isDown) {
            throw new Unreachable("the database is down");
        }
        if (!isMended || text.equals("hopeless")) {
            throw new Malformed("no price for " + text);
        }
        gate.await();
        billed.add(text);
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void anOperatorListsShowsReplaysAndDeletesTheDeadLettersOfOneQueue() {
        fail("tea", "hopeless", "milk");
        assertThat(events().output().lines())
                .containsExactly(
                        "Queue    Topic   Backlog  Dead letters",
                        "billing  orders  0        3",
                        ":orders  orders  0        0");
        var listed = events("list", "billing").output().lines().toList();
        assertThat(listed)
                .hasSize(5)
                .last()
                .asString()
                .contains("after the later events of its key");
        assertThat(listed.get(1)).contains("key-tea", "no price for tea");
        assertThat(events("show", "billing", listed.get(1).substring(0, 12)).output())
                .contains("Dead-Queue: billing", "Message-Key: key-tea")
                .endsWith("tea" + System.lineSeparator());

        isMended = true;
        var replay = events("replay", "billing", "--all");
        assertThat(replay.output())
                .contains("2 handled", "1 failed again", "no price for hopeless");
        assertThat(replay.status()).isEqualTo(1);
        assertThat(billed).containsExactly("tea", "milk");
        assertThat(stocked).containsExactly("tea", "hopeless", "milk");

        assertThat(events("delete", "billing", listed.get(2).substring(0, 12)).output())
                .contains("1 deleted");
        assertThat(events("list", "billing").output()).contains("No dead letters.");
    }

    @Test
    void aReplayThatTakesLongGoesOnInTheNodeAndIsNotBegunTwice() throws Exception {
        fail("tea");
        isMended = true;
        gate = new CountDownLatch(1);
        var path = "/go-doudou/dead-letters/replay?queue=billing&all=true";
        assertThat(send("PUT", path).body()).contains("\"done\":false");
        assertThat(events("delete", "billing", "--all").output()).contains("are being changed");
        gate.countDown();
        eventually(() -> billed.contains("tea"));
    }

    @Test
    void aFailingReceiverShowsInTheListInHealthAndInMetrics() throws Exception {
        isDown = true;
        shop.broker().publish("orders", Message.of("tea"));
        eventually(() -> events().output().contains("billing of orders fails since"));
        assertThat(send("GET", "/health").body())
                .contains("receiver-orders-billing", "the database is down");
        assertThat(send("GET", "/go-doudou/prometheus").body())
                .containsPattern(
                        "doudou_event_failures_total\\{queue=\"billing\",topic=\"orders\"} [1-9]");
        isMended = true;
        isDown = false;
    }

    @Test
    void theTextOfAMessageCannotCommandTheTerminal() {
        fail("\u001b[2Jgone");
        var id = events("list", "billing").output().lines().toList().get(1).substring(0, 12);
        assertThat(events("show", "billing", id).output())
                .contains("?[2Jgone")
                .doesNotContain("\u001b");
    }

    @Test
    void mistakesAreNamedAndChangeNothing() {
        fail("tea");
        assertThat(events("delete", "billing").output()).contains("or --all");
        assertThat(events("delete", "biling", "--all").output()).contains("billing of orders");
        assertThat(events("delete", "billing", "nothing").output())
                .contains("no dead letter nothing");
        assertThat(events("list", "billing", "--json").output()).contains("no price for tea");
    }

    @Test
    void withoutALoginDeadLettersAreNotServedThroughAProxy() throws Exception {
        var path = "/go-doudou/dead-letters?queue=billing";
        assertThat(send("GET", path).statusCode()).isEqualTo(200);
        assertThat(send("GET", path, "X-Forwarded-For", "203.0.113.7").statusCode()).isEqualTo(403);
    }

    @Test
    void portAndLoginAreThoseOfTheProject() throws Exception {
        shop.close();
        shop = shop(Map.of("GDD_MANAGE_USER", "ann", "GDD_MANAGE_PASS", "secret"));
        assertThat(events().output()).contains("refuses the login");
        var port = URI.create(shop.address()).getPort();
        Files.writeString(
                folder.resolve(".env"),
                "GDD_MANAGE_USER=ann\nGDD_MANAGE_PASS=secret\nGDD_PORT=" + port);
        assertThat(CommandRun.succeeding(folder, "events")).contains("billing");
        Files.writeString(folder.resolve("password"), "secret\n");
        Files.writeString(
                folder.resolve(".env"),
                "GDD_MANAGE_USER=ann\nGDD_MANAGE_PASS_FILE=password\nGDD_PORT=" + port);
        assertThat(CommandRun.succeeding(folder, "events")).contains("billing");
    }

    @Test
    void aNodeWithoutManagementPagesSaysWhatToSet() {
        shop.close();
        shop = shop(Map.of("GDD_MANAGE_ENABLE", "false"));
        assertThat(events().output()).contains("GDD_MANAGE_ENABLE=true");
    }

    @Test
    void underDoudouRunAFolderAsksItsServiceAndTheRootAsksAll() throws Exception {
        fail("tea");
        try (var idle = withoutQueues()) {
            announce(node("idle", idle.address()), node("shop", shop.address()), node("down", ""));

            assertThat(in("shop", "events")).contains("billing").doesNotContain("Node");
            assertThat(in("shop-api", "events", "list", "billing")).contains("no price for tea");
            assertThat(in("idle", "events")).contains("No queue");
            assertThat(in("down", "events")).contains("down is not listening");
            assertThat(in("", "events").lines())
                    .contains(
                            "Node  Queue    Topic   Backlog  Dead letters",
                            "shop  billing  orders  0        1")
                    .anyMatch(line -> line.contains("without the queues of down"));
            assertThat(in("", "events", "list", "biling")).contains("no running service has");
            isMended = true;
            assertThat(in("", "events", "replay", "billing", "--all")).contains("1 handled");
        }
    }

    @Test
    void underDoudouRunAQueueOfSeveralNodesIsNotChangedUntilOneIsChosen() throws Exception {
        fail("tea");
        try (var other = shop(Map.of("GDD_ROUTE_ROOT_PATH", "/other"))) {
            announce(node("shop", shop.address()), node("other", other.address()));
            Files.writeString(folder.resolve("other/.env"), "GDD_ROUTE_ROOT_PATH=/other");

            assertThat(in("", "events", "delete", "billing", "--all"))
                    .contains("--node " + shop.address() + "  shop")
                    .contains("--node " + other.address() + "/other  other");
            assertThat(events("list", "billing").output()).contains("no price for tea");
        }
    }

    private Application withoutQueues() {
        var settings = Settings.load(new String[0], Map.of("GDD_MANAGE_ENABLE", "true"), folder);
        return Application.onFreePort(settings).start();
    }

    private NodeAddresses.Entry node(String name, String address) throws IOException {
        var home = Files.createDirectories(folder.resolve(name)).toRealPath();
        return new NodeAddresses.Entry(name, home, address);
    }

    private void announce(NodeAddresses.Entry... nodes) {
        NodeAddresses.announce(folder, List.of(nodes));
    }

    private String in(String subfolder, String... words) throws IOException {
        var place = Files.createDirectories(folder.resolve(subfolder));
        return CommandRun.of(new ProjectShell(), place, words).output();
    }

    private void fail(String... texts) {
        for (var text : texts) {
            shop.broker()
                    .publish(
                            "orders",
                            Message.of(text).with(Message.KEY, Message.clean("key-" + text)));
        }
        var counts = "\"backlog\":0,\"deadLetters\":";
        eventually(() -> {
            var queues = events("--json").output();
            return queues.contains(counts + texts.length) && queues.contains(counts + 0);
        });
    }

    private CommandRun events(String... arguments) {
        var all =
                Stream.of(List.of("events"), List.of(arguments), List.of("--node", shop.address()));
        var words = all.flatMap(List::stream).toArray(String[]::new);
        return CommandRun.of(new ProjectShell(), folder, Map.of(), Ticker.system(), words);
    }

    private HttpResponse<String> send(String method, String path, String... headers)
            throws Exception {
        var request = HttpRequest.newBuilder(URI.create(shop.address() + path));
        request.header(ConsoleToken.HEADER, ConsoleToken.ofUser());
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (var client = HttpClient.newHttpClient()) {
            request.method(method, HttpRequest.BodyPublishers.noBody());
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
