package io.doudou.installed;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A clone of the shop that the first commands of the manual's page on systems create. */
@Tag("system")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class InstalledSystemTest {

    private static final int POM_LINES_MAX = 250;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final String ADA = "{\"name\": \"ada\", \"password\": \"analytical engine\"}";
    private static final Pattern FRONT_DOOR =
            Pattern.compile("(?m)^ +(?:front door|gateway) +(http://\\S+)");

    /** A busy machine must make no node suspect, no service overloaded and no wait too long. */
    private static final List<String> PATIENT =
            List.of(
                    "env",
                    "GDD_MEM_PROFILE=wan",
                    "GDD_HTTP_LOAD_SHEDDING=false",
                    "GDD_LOGIN_TIMEOUT=1m",
                    "GDD_CLIENT_CONNECT_TIMEOUT=1m",
                    "GDD_DB_CONNECTION_TIMEOUT=1m");

    @TempDir private static Path home;
    private static InstalledRelease release;

    @AutoClose
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final List<ServerProcess> processes = new ArrayList<>();
    private Path clone;
    private String gateway;

    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    static void followTheManual() throws Exception {
        release = InstalledRelease.in(home);
        var page = Files.readString(ReleaseZip.SOURCE_TREE.resolve("docs/guides/system.md"));
        release.run(home, "sh", "-ec", page.split("```(sh)?")[1]);
        var shop = home.resolve("shop");
        letOrdersCallTheCatalog(shop.resolve("orders/src/main/java/shop/orders/service/Main.java"));
        // The contract records whom a service calls.
        release.doudou(shop, "svc", "contract");
        release.run(
                shop,
                "sh",
                "-ec",
                "git add . && git -c user.name=Ada -c user.email=ada@example.com commit -qm First");
    }

    /** A request with a header is answered by the catalog, which needs the caller's token too. */
    private static void letOrdersCallTheCatalog(Path main) throws IOException {
        var filter =
"""
var catalog = shop.catalog.CatalogClient.of(app);
app.filter((request, next) -> request.headers().first("Product").isEmpty() ? next.handle(request)
        : io.doudou.http.Response.content("text/plain", catalog.getProduct(2).name()));
""";
        Files.writeString(
                main, Files.readString(main).replace("return app", filter + "return app"));
    }

    @BeforeEach
    void cloneTheShop() throws Exception {
        clone = Files.createTempDirectory(home, "clone");
        release.run(home, "git", "clone", "-q", "shop", clone.toString());
    }

    @AfterEach
    void stopPrograms() {
        for (var process : processes) {
            System.out.println(process.log());
            process.close();
        }
    }

    @Test
    void mavenTestsOneServiceAndAll() throws Exception {
        var verify = "mvn -B verify -DargLine=-XX:TieredStopAtLevel=1";

        var one = release.run(clone.resolve("orders"), verify.split(" "));
        assertThat(one).contains("OrdersTest").doesNotContain("CatalogTest");
        var all = release.run(clone, verify.split(" "));
        assertThat(all)
                .contains(
                        "CatalogTest",
                        "OrdersTest",
                        "PaymentsTest",
                        "ShippingTest",
                        "AccountsTest");
    }

    @Test
    void itRunsOnH2BehindItsLogin() throws Exception {
        var run = start(release.command("run", clone.toString(), "--port=0", "--one-process"));
        try {
            eventually(START_TIMEOUT, () -> FRONT_DOOR.matcher(run.log()).find());
            gateway = FRONT_DOOR.matcher(run.log()).results().findFirst().orElseThrow().group(1);

            assertThat(askOrdersForAProduct(logIn()).body()).isEqualTo("Second");
            assertThat(run.log()).doesNotContain("use https");
        } finally {
            run.signal("TERM");
            run.awaitEnd();
        }
    }

    @Test
    void itIsPackedAndRunsOnPostgresWithoutExampleRows() throws Exception {
        release.doudou(clone, "add", "postgresql");
        assertThat(release.run(clone, "sh", "-c", "cat pom.xml */pom.xml").lines().count())
                .isLessThanOrEqualTo(POM_LINES_MAX);
        release.doudou(clone, "svc", "pack", "--no-cache");
        assertThat(clone.resolve("payments/target/payments/bin/payments")).isExecutable();
        assertThat(clone.resolve("shipping/target/shipping/app/orders-api.jar")).exists();

        try (var postgres = DatabaseServer.postgres()) {
            startPacked(postgres);
            var response = askOrdersForAProduct(logIn());

            assertThat(response.statusCode()).isEqualTo(404);
            assertThat(response.body()).contains("product.unknown");
        }
    }

    /** With the generated settings, but on free ports. */
    private void startPacked(DatabaseServer postgres) throws IOException {
        var services = List.of("catalog", "orders", "accounts", "gateway");
        var ports = new HashMap<String, String>();
        for (var folder : Stream.concat(Stream.of("."), services.stream()).toList()) {
            var file = clone.resolve(folder, ".env");
            var text =
                    Pattern.compile("\\b(606\\d|56199)\\b")
                            .matcher(Files.readString(file))
                            .replaceAll(port ->
                                    ports.computeIfAbsent(port.group(), _ -> "" + FreePort.find()));
            Files.writeString(
                    file,
                    Pattern.compile("(?<=GDD_DB_URL=).+")
                            .matcher(text)
                            .replaceAll(_ -> postgres.newDatabase()));
        }
        for (var name : services) {
            var node =
                    start(
                            List.of(
                                    "JAVA_HOME=" + System.getProperty("java.home"),
                                    "JAVA_OPTS=-XX:TieredStopAtLevel=1",
                                    "sh",
                                    "-c",
                                    "cd \"$0/$1\" && exec target/$1/bin/$1",
                                    clone.toString(),
                                    name));
            eventually(START_TIMEOUT, () -> node.log().contains("listening on"));
        }
        gateway = "http://127.0.0.1:" + ports.get("6060");
    }

    private ServerProcess start(List<String> command) {
        var process = new ServerProcess("shop");
        processes.add(process);
        process.begin(Stream.concat(PATIENT.stream(), command.stream()).toList());
        return process;
    }

    private String logIn() throws Exception {
        for (var path : List.of("/product?id=1", "/order?id=1")) {
            eventually(() -> send(request(path)).statusCode() == 401);
        }
        eventually(() -> post("/login", "{}").statusCode() == 400);
        assertThat(post("/accounts", ADA).statusCode()).isBetween(200, 204);
        assertThat(post("/accounts", ADA).statusCode()).isEqualTo(409);
        return post("/login", ADA).body().replaceFirst("\\{\"token\":\"(.*)\"}", "$1");
    }

    private HttpResponse<String> askOrdersForAProduct(String token) throws Exception {
        var request =
                request("/order?id=1")
                        .headers("Authorization", "Bearer " + token, "Product", "yes");
        // The gateway may learn of the catalog before the orders do.
        eventually(() -> send(request).statusCode() != 503);
        return send(request);
    }

    private HttpResponse<String> post(String path, String json) throws Exception {
        return send(
                request(path)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(gateway + path)).timeout(Duration.ofMinutes(1));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), BodyHandlers.ofString());
    }
}
