package io.doudou.cli;

import static io.doudou.cli.ShopVersions.BILLING;
import static io.doudou.cli.ShopVersions.ORDERS;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Message;
import io.doudou.cli.kube.ProjectManifests;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.shell.Program;
import io.doudou.codec.tree.TreeParser;
import io.doudou.contract.Contract;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code doudou svc can-deploy} with real projects, running nodes and git. */
@Tag("thorough")
class CanDeployTest {
    @TempDir private static Path folder;
    @AutoClose private static ShopVersions shop;
    private static Path orders;
    private static Path billing;

    @BeforeAll
    static void startCluster() throws Exception {
        shop = new ShopVersions(folder);
        orders = shop.project(ORDERS);
        billing = shop.project(BILLING);
        shop.start(orders, Map.of());
        shop.start(billing, Map.of());
        var broker = shop.start(billing, Map.of()).broker();
        for (int i = 0; i < 3; i++) {
            broker.publish("sales", Message.of("{\"price\":1}"));
        }
        eventually(() -> shop.canDeploy(orders).output().contains("3 running nodes"));
    }

    @Test
    void theSameVersionAndAHarmlessChangeAreSafe() throws IOException {
        assertAnswer(
                shop.canDeploy(billing), 0, "Yes: nothing breaks", "scheduled tasks, dead letters");
        assertAnswer(
                shop.canDeploy(
                        shop.project(
                                ORDERS,
                                "long cents",
                                "long cents, java.util.Optional<String> note")),
                0,
                "Yes");
    }

    @Test
    void aRenamedComponentNamesTheCallersThatReadIt() throws IOException {
        var renamed = shop.project(ORDERS, "cents", "amount");

        assertAnswer(
                shop.canDeploy(renamed),
                4,
                "billing 1.4 (2 nodes) reads Order.cents",
                "@JsonName(\"cents\")");
        var json = TreeParser.lenient().parse(shop.canDeploy(renamed, "--json").output());
        assertThat(json.at("verdict").text()).isEqualTo("breaks");
        assertThat(json.at("findings").elements())
                .map(it -> it.at("verdict").text() + " " + it.at("name").text())
                .containsExactly("breaks Order.cents", "unknown Order.cents");
    }

    @Test
    void aBreakWithoutAVisibleCallerIsUnknown() throws IOException {
        assertAnswer(
                shop.canDeploy(shop.project(BILLING, "getTotal", "getSum")),
                5,
                "browsers",
                "getTotal");
    }

    @Test
    void aCallerCannotGoBeforeTheServiceThatItNeeds() throws IOException {
        assertAnswer(
                shop.canDeploy(shop.project(BILLING, "getOrder", "getPurchase")),
                4,
                "getPurchase, which orders 1.4 (1 node) lacks",
                "Deploy orders first");
    }

    @Test
    void aCallerMayBeBuiltWithANewMethodThatItDoesNotCall() throws IOException {
        assertAnswer(
                shop.canDeploy(shop.project(BILLING, "(long id);", "(long id); long getCount();")),
                0,
                "Yes");
    }

    @Test
    void aChangedEventNamesSubscribersPublishersAndWaitingEvents() throws IOException {
        assertAnswer(
                shop.canDeploy(shop.project(ORDERS, "price", "amount")),
                4,
                "billing 1.4 (2 nodes) reads Sale.price");
        assertAnswer(
                shop.canDeploy(shop.project(BILLING, "price", "amount")),
                4,
                "orders 1.4 (1 node) publishes Sale.price",
                "3 events wait in sales/mailer");
    }

    @Test
    void aNewKindOfEventGoesToTheSubscribersFirst() throws IOException {
        var kind = "@Topic(value = \"sales\", kind = \"void\") void voided(Sale sale); @Topic";
        assertAnswer(
                shop.canDeploy(shop.project(ORDERS, "@Topic", kind)),
                4,
                "billing 1.4 (2 nodes) reads sales;kind=void, which is a new kind");

        var wiring = BILLING.replace("SalesTopics.of(", "SalesTopics.onSold(");
        assertAnswer(shop.canDeploy(shop.project(wiring, "@Topic", kind)), 0, "Yes");
    }

    @Test
    void aReceiverOfOneMethodSubscribesToOnlyThatTopic() throws IOException {
        var other = "@Topic(\"refunds\") void refunded(Sale sale); @Topic";
        var wiring = BILLING.replace("SalesTopics.of(", "SalesTopics.onRefunded(");

        assertAnswer(
                shop.canDeploy(
                        shop.project(
                                wiring.replace("publish(\"sales\", it)", "hashCode()"),
                                "@Topic",
                                other)),
                4,
                "3 events would be left in sales/mailer");
    }

    @Test
    void aRenamedTopicNamesItsSubscribersAndTheEventsThatWouldBeLeft() throws IOException {
        assertAnswer(
                shop.canDeploy(shop.project(ORDERS, "sales", "deals")),
                4,
                "billing 1.4 (2 nodes) subscribes to sales");
        assertAnswer(
                shop.canDeploy(shop.project(BILLING, "sales", "deals")),
                4,
                "3 events would be left in sales/mailer");
    }

    @Test
    void aNodeThatDoesNotTellIsUnknownAndARenamedQueueIsNamed() throws Exception {
        try (var other = new ShopVersions(folder)) {
            other.start(billing, Map.of("GDD_MANAGE_ENABLE", "false"));
            other.start(billing, Map.of());
            other.start(other.project(BILLING, "mailer", "sender"), Map.of());
            other.start(orders, Map.of());
            eventually(() -> other.canDeploy(orders).output().contains("3 running nodes"));

            assertAnswer(
                    other.canDeploy(orders),
                    5,
                    "does not tell its contracts",
                    "sales/sender",
                    "each event is handled twice");
        }
    }

    @Test
    void aGatewayThatHasForwardedCallsMakesNoVerdictUnknown() throws Exception {
        var service =
                shop.project(ORDERS, "public interface Orders", "@Public public interface Orders");
        try (var other = new ShopVersions(folder);
                var client = HttpClient.newHttpClient()) {
            other.start(service, Map.of());
            var gateway =
                    other.start(other.project("io.doudou.gateway.Gateway.on(app);"), Map.of());
            var request =
                    HttpRequest.newBuilder(URI.create(gateway.address() + "/order?id=1")).build();
            eventually(() ->
                    client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                                    .join()
                                    .statusCode()
                            != 404);
            other.start(service, Map.of());
            eventually(() -> other.canDeploy(service).output().contains("3 running nodes"));

            assertAnswer(other.canDeploy(service), 0, "Yes");
        }
    }

    @Test
    void aProgramMayLagBehindTheHarmlessChangesOfOthers() throws Exception {
        try (var other = new ShopVersions(folder)) {
            other.start(
                    other.project(
                            ORDERS, "long price", "long price, java.util.Optional<String> note"),
                    Map.of());
            other.start(
                    other.project(BILLING, "(long id);", "(long id); long getCount();"), Map.of());
            eventually(() -> other.canDeploy(billing).output().contains("2 running nodes"));

            assertAnswer(other.canDeploy(billing), 0, "Yes");
            // A rollback takes the note away again, which every reader understands.
            assertAnswer(
                    other.canDeploy(orders), 0, "in Orders.getCount already", "may use Sale.note");
        }
    }

    @Test
    void aCallerMayTakeANewerResultButNotANewerRequestThanItsServiceHas() throws IOException {
        var result = shop.project(BILLING, "long cents", "long cents, java.util.OptionalInt zone");
        assertAnswer(shop.canDeploy(result), 0, "Yes", "not seen changes of meaning");

        var request = shop.project(BILLING);
        ShopVersions.write(
                request,
                BILLING.replace("(7)", "(7, java.util.OptionalInt.of(1))"),
                "(long id);",
                "(long id, java.util.OptionalInt sort);");
        assertAnswer(shop.canDeploy(request), 4, "getOrder.sort", "Deploy orders first");
    }

    @Test
    void aDeprecatedValueOfARequestLeavesItsCallersBeforeItsService() throws Exception {
        var dryRun = "(long id, @Deprecated @Default(\"false\") boolean dryRun);";
        var service = shop.project(ORDERS);
        ShopVersions.write(
                service,
                ORDERS.replace("id ->", "(id, _) ->") + "OrdersClient.of(app);",
                "(long id);",
                dryRun);
        try (var other = new ShopVersions(folder)) {
            other.start(service, Map.of());
            other.start(
                    other.project(BILLING.replace("(7)", "(7, true)"), "(long id);", dryRun),
                    Map.of());
            eventually(() -> other.canDeploy(billing).output().contains("2 running nodes"));

            assertAnswer(other.canDeploy(billing), 0, "Yes");
            assertAnswer(
                    other.canDeploy(orders),
                    4,
                    "billing 1.4 (1 node) uses getOrder.dryRun, which was removed",
                    "orders 1.4 (1 node) uses getOrder.dryRun",
                    "Deploy the callers without it first");
        }
    }

    @Test
    void aWaiverThatNamesNoFindingIsReported() {
        assertAnswer(
                shop.canDeploy(billing, "--despite", "typo"), 0, "--despite typo waives nothing");
    }

    @Test
    void aWeakerRuleBreaksAndAStricterOneNamesTheCallersUntilEachIsWaived() throws IOException {
        var changed =
                shop.project(ORDERS, "Order getOrder", "@Public @Authenticated Order getOrder");

        assertAnswer(
                shop.canDeploy(changed),
                4,
                "Orders.getOrder.public is new",
                "billing 1.4 (2 nodes) may be refused by Orders.getOrder.access");
        assertAnswer(
                shop.canDeploy(changed, "--despite", "Orders.getOrder.access"),
                4,
                "waived: billing");
        assertAnswer(
                shop.canDeploy(
                        changed, "--despite", "Orders.getOrder.access", "Orders.getOrder.public"),
                0,
                "Yes");
    }

    @Test
    void aRenamedQueueIsNoticedBeforeItRuns() throws IOException {
        assertAnswer(
                shop.canDeploy(shop.project(BILLING, "mailer", "sender")),
                4,
                "serves sales/mailer with 3 waiting events, and this program does not");
    }

    @Test
    void aWiderColumnAndTheRollbackOfANullableOneAreSafeButARenamedOneIsNot() throws Exception {
        try (var other = new ShopVersions(folder)) {
            other.start(
                    other.project(
                            ORDERS,
                            "payer",
                            "payer, @org.jspecify.annotations.Nullable String note"),
                    Map.of());

            assertAnswer(
                    other.canDeploy(other.project(ORDERS, "length = 9", "length = 99")),
                    0,
                    "payment.note, which was removed",
                    "payment.payer, which changed its limits");
            assertAnswer(
                    other.canDeploy(other.project(ORDERS, "payer", "buyer")),
                    4,
                    "stores payment.payer");
        }
    }

    @Test
    void aNodeWithContractsOfTheFirstFormatIsAskedAndOneWithHttpAloneHasNoProcedures()
            throws Exception {
        var earlier = shop.project(ORDERS, "Order getOrder", "@Get(\"/order\") Order findOrder");
        try (var other = new ShopVersions(folder)) {
            var resource = other.load(earlier).resolve(Contract.FOLDER + "shop.Orders");
            Files.writeString(
                    resource, Contract.read(resource).inFormat(Contract.FIRST_FORMAT).text());
            other.start(earlier, Map.of("GDD_PROTOCOLS", "http"));

            assertAnswer(other.canDeploy(orders), 0, "changes of the access rules of orders 1.4");
        }
    }

    @Test
    void aMergedHotfixIsSafeAgainstARevisionOfAServiceWithHttpAlone() throws IOException {
        var project = shop.project(ORDERS, "long cents", "long cents, java.util.OptionalInt fix");
        git(project, "init");
        release(project);
        commit(project);
        var file = project.resolve("src/main/resources/" + Contract.FILE);
        Files.writeString(file, Files.readString(file).replace("fix int? #2", "fix int? #3"));
        assertAnswer(run(project, "--against", "HEAD"), 4, "changed its number in protobuf");

        Files.writeString(file, Contract.read(file).withHttpOnly(true).text());
        assertAnswer(run(project, "--against", "HEAD"), 0, "Yes");
    }

    @Test
    void contractsNeedTheLogin() {
        assertAnswer(run(orders, "--node", shop.address()), 1, "refuses the login");
    }

    @Test
    void aGitRevisionIsComparedByItsContractFile() throws IOException {
        var project = shop.project(ORDERS);
        git(project, "init");
        commit(project);
        assertAnswer(run(project, "--against", "HEAD"), 5, "no released contract");
        release(project);
        commit(project);
        assertAnswer(run(project, "--against", "HEAD"), 0, "Yes");

        ShopVersions.write(project, ORDERS, "cents", "amount");
        Files.delete(project.resolve("src/main/resources/" + Contract.FILE));

        assertAnswer(run(project, "--against", "HEAD"), 4, "Order.cents");
        assertAnswer(run(project, "--against", "v9"), 1, "cannot read the revision 'v9'");
        assertAnswer(run(project, "--against", "HEAD", "--node", shop.address()), 2, "choose one");
    }

    @Test
    void deployAsksAPodAndStopsAtABreak() throws IOException {
        var project = shop.project(ORDERS, "cents", "amount");
        release(project);
        Files.writeString(project.resolve(".env"), "GDD_SERVICE_NAME=orders\n");
        ProjectManifests.write(project, "orders", "registry.example/orders:v2");
        var password = Base64.getEncoder().encodeToString("correct horse".getBytes(UTF_8));
        var kubectl =
                new FakeKubectl(project.resolveSibling("bin"))
                        .stub("config view", "{\"current-context\": \"shop\"}")
                        .stub("annotate --local", "{\"kind\": \"Deployment\"},")
                        .stub("get pods", "{\"items\": [{\"metadata\": {\"name\": \"orders-0\"}}]}")
                        .stub("get configmap", "{\"data\": {\"GDD_MANAGE_USER\": \"ada\"}}")
                        .stub(
                                "get secret",
                                "{\"data\": {\"GDD_MANAGE_PASS\": \"%s\"}}".formatted(password))
                        .stubFailure("get -f", 1, "the deployment has begun");
        var forwarding =
                "Forwarding from 127.0.0.1:%s -> 6061\n"
                        .formatted(URI.create(shop.address()).getPort());
        kubectl.stub("port-forward", forwarding, forwarding, forwarding)
                .stubFailure("port-forward", 1, "forbidden");

        assertAnswer(
                CommandRun.of(kubectl.shell(), project, "svc", "deploy"),
                4,
                "reads Order.cents",
                "nothing was deployed");
        assertAnswer(
                CommandRun.of(kubectl.shell(), project, "svc", "deploy", "--despite-breaks"),
                1,
                "reads Order.cents",
                "has begun");
        assertAnswer(
                CommandRun.of(
                        kubectl.shell(), project, "svc", "deploy", "--despite", "Order.cents"),
                1,
                "waived: billing",
                "has begun");
        assertAnswer(
                CommandRun.of(kubectl.shell(), project, "svc", "deploy"),
                1,
                "it is unknown",
                "forbidden",
                "has begun");
    }

    @Test
    @Tag("timing")
    void fiftyNodesAnswerWithinTwoSeconds() throws Exception {
        try (var large = new ShopVersions(folder)) {
            // Without a key, each node first stretches its password, here all on the same cores.
            var key = Map.of("GDD_MANAGE_KEY", "a key for fifty nodes");
            for (int i = 0; i < 50; i++) {
                large.start(i % 2 == 0 ? orders : billing, key);
            }

            long begin = System.nanoTime();
            var answer = large.canDeploy(orders);
            var elapsed = Duration.ofNanos(System.nanoTime() - begin);

            assertAnswer(answer, 0, "50 running nodes");
            assertThat(elapsed).isLessThan(Duration.ofSeconds(2));
        }
    }

    private static void assertAnswer(CommandRun run, int status, String... texts) {
        assertThat(run.output()).contains(texts);
        assertThat(run.status()).as(run.output()).isEqualTo(status);
    }

    private static CommandRun run(Path project, String... options) {
        var words = Stream.concat(Stream.of("svc", "can-deploy"), Stream.of(options));
        return CommandRun.of(new ProjectShell(), project, words.toArray(String[]::new));
    }

    private static void release(Path project) throws IOException {
        var module = ShopVersions.build(project).module();
        FileTree.write(
                module.resources().resolve(Contract.FILE),
                Contract.compiled(module.classes()).text().getBytes(UTF_8));
    }

    private static void commit(Path project) {
        git(project, "add", "src");
        git(
                project,
                "-c",
                "user.name=Ada",
                "-c",
                "user.email=ada@example.com",
                "commit",
                "--no-gpg-sign",
                "-m",
                "Release");
    }

    private static void git(Path project, String... arguments) {
        var outcome = new ProjectShell().run(Program.in(project, "git").with(List.of(arguments)));
        assertThat(outcome.status()).as("%s", outcome.lines()).isZero();
    }
}
