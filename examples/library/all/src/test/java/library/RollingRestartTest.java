package library;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.data.Database;
import io.doudou.gateway.Gateway;
import io.doudou.option.Settings;
import io.doudou.testkit.Browser;
import io.doudou.testkit.FreePort;
import io.doudou.time.Ticker;

import library.catalog.CatalogServiceClient;
import library.catalog.NewBook;
import library.catalog.service.Catalog;
import library.loans.service.Loans;
import library.members.CardLogin;
import library.members.service.Members;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A reader borrows and returns books while every service and both gateways are replaced. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RollingRestartTest {

    /** Uses the page's own function for calls, and nothing is tried twice. */
    private static final String READER =
            """
            void (async () => {
              window.rounds = 0;
              window.failures = [];
              while (!window.isDone) {
                try {
                  if (!(await fetch('/')).ok) throw new Error('the page is missing');
                  const [book] = await call('GET', 'books');
                  const loan = await call('POST', 'loans', { bookId: book.id });
                  await call('POST', `loans/${loan.id}/return`);
                  await call('POST', 'members', { name: 'Guest', email: rounds + '@example.org' });
                } catch (failure) {
                  failures.push(`round ${rounds}: ${failure.message}`);
                }
                rounds++;
                await new Promise(next => setTimeout(next, 20));
              }
              window.hasEnded = true;
            })()
            """;

    private enum Part {
        CATALOG("/books"),
        MEMBERS("/reminders"),
        LOANS("/loans");

        final String path;

        Part(String path) {
            this.path = path;
        }
    }

    private final Balancer balancer = new Balancer();
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Integer> ports = List.of(FreePort.find(), FreePort.find());
    private final Map<Part, Application> nodes = new EnumMap<>(Part.class);
    private final Map<Integer, Application> gateways = new HashMap<>();
    private final Map<Application, String> seeds = new HashMap<>();

    /** Which gateway has reached which node, as their addresses. */
    private final Set<List<String>> reached = ConcurrentHashMap.newKeySet();

    private String card = "";

    @AfterEach
    void stop() {
        balancer.close();
        http.close();
        seeds.keySet().stream()
                .map(member -> Thread.ofVirtual().start(member::close))
                .toList()
                .forEach(closing -> eventually(() -> !closing.isAlive()));
    }

    @Test
    void noRequestFails(@TempDir Path profile) throws Exception {
        startLibrary();
        try (var browser = Browser.open(profile)) {
            signUp(browser, balancer.start(ports.getFirst(), ports.getLast()));
            browser.eval(READER);

            for (var part : Part.values()) {
                replace(part);
                awaitRounds(browser);
            }
            for (var port : ports) {
                replaceGateway(port, browser);
                awaitRounds(browser);
            }

            browser.eval("window.isDone = true");
            browser.await("window.hasEnded === true");
            assertThat(browser.eval("failures.join()")).isEmpty();
            assertThat(browser.problems()).isEmpty();
        }
    }

    private void startLibrary() throws Exception {
        for (var part : Part.values()) {
            nodes.put(part, start(part));
        }
        var catalog = CatalogServiceClient.of(nodes.get(Part.CATALOG));
        Caller.named("grace")
                .withRoles("librarian")
                .run(() -> catalog.addBook(new NewBook("Emma", "Jane Austen", 2)));
        for (var port : ports) {
            startGateway(port);
        }
        for (var node : nodes.values()) {
            awaitKnown(node);
        }
    }

    private void signUp(Browser browser, String front) throws Exception {
        browser.open(front + "/");
        browser.await("document.querySelectorAll('#books li').length === 1");
        browser.eval(
                "document.querySelector('[name=name]').value = 'Ada',"
                        + "document.querySelector('[name=email]').value = 'ada@example.org'");
        browser.click("#login button");
        browser.await("document.body.innerText.includes('Your loans')");
        card = browser.eval("localStorage.card");
    }

    /** The old node stops when all others know the new one, as after a minimum ready time. */
    private void replace(Part part) throws Exception {
        var node = start(part);
        awaitKnown(node);
        for (var gateway : gateways.values()) {
            eventually(() -> {
                assertThat(get(gateway, part.path).statusCode()).isEqualTo(200);
                return reached.contains(List.of(gateway.address(), node.address()));
            });
        }
        stop(nodes.put(part, node));
    }

    /** The balancer stops choosing a gateway as its readiness probe would tell it to. */
    private void replaceGateway(int port, Browser browser) throws Exception {
        var old = gateways.remove(port);
        balancer.takeOut(port);
        // In place of a stop delay: no request that was meant for it is still on its way.
        awaitRounds(browser);
        stop(old);
        startGateway(port);
        balancer.putBack(port);
    }

    private Application start(Part part) {
        var settings =
                Map.of("GDD_BROKER", "http", "GDD_MANAGE_ENABLE", "true", "GDD_STOP_DELAY", "3s");
        var node = CardLogin.add(join(settings));
        node.filter((request, next) -> {
            request.headers()
                    .first("Test-Gateway")
                    .ifPresent(gateway -> reached.add(List.of(gateway, node.address())));
            return next.handle(request);
        });
        var database = node.use(Database.of(node.settings()));
        return switch (part) {
            case CATALOG -> Catalog.open(node, database).start();
            case MEMBERS -> Members.open(node, database).start();
            case LOANS -> Loans.open(node, database, Ticker.system()).start();
        };
    }

    private void startGateway(int port) throws Exception {
        var gateway =
                Gateway.on(join(Map.of("GDD_PORT", "" + port, "GDD_GATEWAY_STATIC", "../web")));
        gateways.put(port, gateway.start());
        eventually(() -> get(gateway, "/health/ready").statusCode() == 200);
    }

    private Application join(Map<String, String> own) {
        var gossipPort = FreePort.find();
        var all = new HashMap<>(own);
        all.put("GDD_DB_URL", "jdbc:h2:mem:rolling");
        all.put("GDD_REGISTRY", "gossip");
        all.put("GDD_MEM_BIND", "127.0.0.1");
        all.put("GDD_MEM_PORT", "" + gossipPort);
        all.put("GDD_MEM_NAME", "node-" + gossipPort);
        all.put("GDD_MEM_SEED", String.join(",", seeds.values()));
        // A busy machine must make no node suspect, no service overloaded and no wait too long.
        for (var wait : List.of("MEM_JOIN", "CLIENT_CONNECT", "DB_CONNECTION", "HTTP_FIRST_BYTE")) {
            all.put("GDD_" + wait + "_TIMEOUT", "1m");
        }
        all.put("GDD_MEM_PROFILE", "wan");
        all.put("GDD_HTTP_LOAD_SHEDDING", "false");
        var member = Application.onFreePort(Settings.load(new String[0], all, Path.of("none")));
        seeds.put(member, "127.0.0.1:" + gossipPort);
        return member;
    }

    private void stop(Application member) {
        seeds.remove(member);
        member.close();
    }

    private void awaitKnown(Application node) throws Exception {
        for (var other : nodes.values()) {
            eventually(
                    () -> get(other, "/go-doudou/registry.json").body().contains(node.address()));
        }
    }

    private static void awaitRounds(Browser browser) throws Exception {
        browser.await("rounds >= " + browser.eval("rounds") + " + 3");
    }

    private HttpResponse<String> get(Application server, String path) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(server.address() + path))
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Test-Gateway", server.address())
                        .header("Authorization", "Card " + card);
        return http.send(request.build(), BodyHandlers.ofString());
    }
}
