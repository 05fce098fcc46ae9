package io.doudou.installed;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.kube.ControlPlane;
import io.doudou.cli.kube.Kubelet;
import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One scenario in the four ways to run a system. Its code is in the resource folder {@code
 * scenario}, and each new feature adds to it. {@code -Dseed} repeats an order of starts, and {@code
 * -Dtest=ShopScenarioTest#asOneProcess} chooses one way.
 */
@Tag("system")
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class ShopScenarioTest {

    static final Path SOURCES = Path.of("src/test/resources/scenario").toAbsolutePath();

    private static final long SEED = Long.getLong("seed", System.nanoTime());
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final Pattern GATEWAY =
            Pattern.compile("(?m)^ +(?:front door|gateway) +(http://\\S+)");
    private static final Pattern CLASS_PATH =
            Pattern.compile("surefire.test.class.path\" value=\"(.*?)\"");

    @TempDir private static Path home;
    private static InstalledRelease user;
    private static Path shop;
    private static String testOutput;

    /** The run of the shop's tests also compiles the scenario for the other ways. */
    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    static void extendAndTestTheShop() throws Exception {
        System.out.println("seed " + SEED);
        user = InstalledRelease.in(home);
        shop = home.resolve("shop");
        var copy = "git archive --prefix=shop/ HEAD:examples/shop | tar -xC \"$0\"";
        user.run(ReleaseZip.SOURCE_TREE, "sh", "-ec", copy, home.toString());
        var pom = Files.readString(shop.resolve("pom.xml"));
        var parent = "<version>" + ReleaseZip.current().version() + "</version><relativePath />";
        Files.writeString(
                shop.resolve("pom.xml"),
                pom.replaceFirst("(?s)<version>.*?</relativePath>", parent));
        user.run(shop, "sh", "-e", SOURCES.resolve("create.sh").toString(), SOURCES.toString());
        // Each of these builds the shop, so it needs the time limit of a program for itself.
        user.doudou(shop, "ddl", "migration", "start");
        user.doudou(shop, "svc", "contract");
        for (var file : List.of("shipping/.env", "shipping/.env.example")) {
            Files.writeString(shop.resolve(file), "PACKING_DELAY=1s\n", StandardOpenOption.APPEND);
        }
        testOutput =
                user.run(
                        shop.resolve("shipping"),
                        "mvn",
                        "-B",
                        "test",
                        "-Dtest=ScenarioTest",
                        "-Dsurefire.failIfNoSpecifiedTests=false",
                        "-DargLine=-XX:TieredStopAtLevel=1",
                        "-Dseed=" + SEED);
    }

    @Test
    void inATestSystem() {
        assertThat(testOutput)
                .containsPattern("Tests run: 1, .* in shop.shipping.service.ScenarioTest")
                .contains("(PostgreSQL 18")
                .doesNotContain("jdbc:h2");
    }

    @Test
    void underDoudouRun() throws Exception {
        var command = new ArrayList<>(List.of("env"));
        command.addAll(DeployedShop.PATIENT);
        command.addAll(user.command("run", shop.toString(), "--port=0"));
        try (var run = new ServerProcess("shop")) {
            run.begin(command);
            try {
                eventually(START_TIMEOUT, () -> GATEWAY.matcher(run.log()).find());
                var gateway = GATEWAY.matcher(run.log()).results().findFirst().orElseThrow();
                user.run(home, scenario(gateway.group(1)).toArray(String[]::new));
            } finally {
                run.signal("TERM");
                run.awaitEnd();
                System.out.println(run.log());
            }
        }
    }

    @Test
    void asOneProcess() throws Exception {
        try (var database = DatabaseServer.postgres();
                var process = new ServerProcess("shop")) {
            int port = FreePort.find();
            packAsOneProcess(database, port);
            Files.copy(shop.resolve("target/settings/shop.env"), process.folder().resolve(".env"));
            process.begin(
                    List.of(
                            "env",
                            "-i",
                            "-C",
                            process.folder().toString(),
                            "PATH=/usr/bin:/bin",
                            "JAVA_HOME=" + System.getProperty("java.home"),
                            "JAVA_OPTS=-XX:TieredStopAtLevel=1",
                            shop.resolve("target/shop/bin/shop").toString()));
            try {
                process.awaitPort(port);
                var gateway = "http://127.0.0.1:" + port;
                user.run(home, scenario(gateway).toArray(String[]::new));
                assertThat(user.run(home, "curl", "-sSf", "--noproxy", "*", gateway + "/"))
                        .isEqualTo(Files.readString(shop.resolve("gateway/public/index.html")));
            } finally {
                process.signal("TERM");
                process.awaitEnd();
                System.out.println(process.log());
            }
        }
    }

    /** As the last chapter does it, with a profile that the other ways do not read. */
    private static void packAsOneProcess(DatabaseServer database, int port) throws Exception {
        Files.write(shop.resolve(".env.small"), DeployedShop.PATIENT);
        Files.writeString(
                shop.resolve("gateway/.env.small"),
                "GDD_PORT=%d\nGDD_MANAGE_PORT=%d\n".formatted(port, FreePort.find()));
        for (var service : List.of("accounts", "catalog", "orders", "payments", "shipping")) {
            Files.writeString(
                    shop.resolve(service, ".env.small"), "GDD_DB_URL=" + database.newDatabase());
        }
        var commands =
                "doudou svc pack --one-process --no-cache; doudou svc settings --one-process";
        System.out.println(user.run(shop, "env", "GDD_ENV=small", "sh", "-ec", commands));
    }

    @Test
    void deployed(@TempDir Path folder, @TempDir Path clusterFolder) throws Exception {
        try (var production = new DeployedShop(user, shop, folder)) {
            try (var cluster = new ControlPlane(clusterFolder)) {
                production.deploy(cluster);
                try (var kubelet = new Kubelet(cluster)) {
                    assertThat(
                                    List.of(
                                            "accounts",
                                            "catalog",
                                            "gateway",
                                            "orders",
                                            "payments",
                                            "shipping"))
                            .filteredOn(it -> kubelet.admits("default", it, "catalog"))
                            .containsExactly("catalog", "gateway", "orders");
                }
                var versions = "jsonpath={.items[*].metadata.uid} {.items[*].data}";
                var before = cluster.kubectl("get", "pod,secret", "-o", versions);
                production.rollOut(cluster, "orders");
                assertThat(cluster.kubectl("get", "pod,secret", "-o", versions)).isEqualTo(before);
                var pods = cluster.kubectl("get", "pod", "-o", versions);
                changeALiveSetting(production, cluster);
                assertThat(cluster.kubectl("get", "pod", "-o", versions)).isEqualTo(pods);
                production.readPods(
                        cluster.kubectl("get", "pod,svc,cm,secret,podmonitor", "-o", "json"));
            }
            production.start(new Random(SEED));

            var gateway = production.pod("gateway").url("https", "http");
            var scenario =
                    scenario(
                            gateway.replaceFirst("//.*:", "//gateway:"),
                            "GDD_CLIENT_TRUST=" + production.certificate(),
                            "JDK_JAVA_OPTIONS=-Djdk.net.hosts.file=" + production.hosts());
            var _ = production.network().run(scenario).successfulOutput();

            assertThat(production.curl(gateway + "/neighbours-of-shipping").output())
                    .as("the address of the client behind the gateway")
                    .containsIgnoringCase("Client: " + PodNetwork.MACHINE + "\r");
            assertOneConsole(production);
            assertThat(production.pod("orders").variables().get("OTEL_RESOURCE_ATTRIBUTES"))
                    .contains("service.name=orders", "service.instance.id=orders-0");
            new Incidents(
                            production,
                            shop.resolve("monitoring"),
                            Files.createDirectory(folder.resolve("prometheus")))
                    .stage();
        }
    }

    private static void changeALiveSetting(DeployedShop production, ControlPlane cluster)
            throws Exception {
        production.set(cluster, "orders", "GDD_RATE_CALLER=999/s");
        production.rollOut(cluster, "orders");
        assertThat(
                        cluster.kubectl(
                                "get",
                                "cm",
                                "orders-live",
                                "-o",
                                "jsonpath={.data.GDD_RATE_CALLER}"))
                .isEqualTo("999/s");
    }

    /** The password of one service opens the console of another, which shows a third. */
    private static void assertOneConsole(DeployedShop production) throws Exception {
        var login = "admin:" + production.pod("orders").variables().get("GDD_MANAGE_PASS");
        var console = production.pod("catalog").url("https", "manage");
        var page =
                production.curl("-u", login, console + "/go-doudou/api/settings?service=shipping");
        assertThat(page.output()).contains("PACKING_DELAY");
        assertThat(
                        production
                                .curl(
                                        "-u",
                                        login,
                                        console + "/go-doudou/api/settings?service=orders")
                                .output())
                .contains("999/s");
    }

    /** The command that plays the scenario through a gateway. */
    private static List<String> scenario(String gateway, String... variables) throws IOException {
        var report = "shipping/target/surefire-reports/TEST-shop.shipping.service.ScenarioTest.xml";
        var classPath =
                CLASS_PATH
                        .matcher(Files.readString(shop.resolve(report)))
                        .results()
                        .findFirst()
                        .orElseThrow();
        var command = new ArrayList<>(List.of("env", "GDD_LOGIN_DEFAULT=anyone"));
        command.addAll(List.of(variables));
        Stream.of("ACCOUNTS", "CATALOG", "ORDERS", "SHIPPING")
                .forEach(it -> command.add(it + "=" + gateway));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath.group(1),
                        "shop.shipping.service.Scenario"));
        return command;
    }
}
