package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.login.ConsoleToken;
import io.doudou.cli.project.FileTree;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** {@code doudou run} in a folder with two projects of {@code svc init}; one calls the other. */
@Timeout(900)
@Tag("thorough")
class RunFolderTest {

    private static final String USERS = "user-service";
    private static final String ORDERS = "order-service";

    /** Returns the name of the first user, or ends its process. */
    private static final String ORDERS_MAIN =
            """
            package orderservice.service;

            import io.doudou.app.Application;
            import io.doudou.service.Service;
            import userservice.UserServiceClient;

            @io.doudou.service.Public
            @Service("ordersvc")
            interface Buyers {
                /** Names the buyer. */
                @io.doudou.service.Tool
                String getBuyer(boolean crash);
            }

            class Main {
                void main(String[] args) {
                    var app = Application.from(args);
                    var users = UserServiceClient.of(app);
                    Buyers buyers = crash -> {
                        if (crash) {
                            Runtime.getRuntime().halt(7);
                        }
                        var title = app.settings().text("TITLE").orElse("buyer");
                        return title + " " + users.getUser(1).name();
                    };
                    app.serve(BuyersRoutes.of(buyers)).run();
                }
            }
            """;

    private static final String BUYER = "/buyer?crash=false";

    private Path folder;
    private Path users;
    private Path orders;

    @BeforeEach
    void create(@TempDir Path temporary) throws IOException {
        folder = temporary.toRealPath();
        CommandRun.succeeding(folder, "svc", "init", USERS);
        CommandRun.succeeding(folder, "svc", "init", ORDERS);
        users = source(USERS, "service", "userservice/service/UserServiceImpl.java");
        orders = source(ORDERS, "service", "orderservice/service/Main.java");
        FileTree.write(orders, ORDERS_MAIN);
        save(
                folder.resolve(ORDERS + "/service/pom.xml"),
                "<dependencies>",
                """
                <dependencies><dependency>
                  <groupId>userservice</groupId>
                  <artifactId>user-service-api</artifactId>
                  <version>0.1.0-SNAPSHOT</version>
                </dependency>
                """);
        ProjectShell.listLibraries(folder.resolve(USERS));
        ProjectShell.listLibraries(folder.resolve(ORDERS));
        Files.write(
                folder.resolve(ORDERS + "/service/target/doudou/libraries"),
                List.of("   a:api:jar:1:compile:" + folder.resolve(USERS + "/api/target/classes")),
                StandardOpenOption.APPEND);
    }

    @Test
    void aSaveReloadsItsServiceAndABrokenOneLeavesTheOtherRunning() throws Exception {
        FileTree.write(folder.resolve("web/index.html"), "<h1>Shop</h1>");
        try (var run = new RunningFolder(folder)) {
            run.awaitResponse("front door", BUYER, "buyer Ada Lovelace");
            run.awaitResponse("front door", "/", "<h1>Shop</h1>");
            assertThat(run.get("front door", "/user?id=1")).doesNotContain("Ada");
            run.awaitTool(
                    run.address("front door") + "/mcp",
                    "ordersvc_getBuyer",
                    "{\"crash\":false}",
                    "buyer Ada");
            run.awaitTool(run.address("agents"), "console_traces", "{}", "GET /buyer");
            assertThat(run.output()).doesNotContain("Maven");
            run.awaitResponse("console", "api/map", "service:usersvc");
            assertThat(run.address("agents")).endsWith("/mcp?token=" + ConsoleToken.ofUser());
            assertThat(run.address("console")).endsWith("/#token=" + ConsoleToken.ofUser());
            assertThat(run.get("console", "api/traces")).startsWith("403");
            assertThat(
                            CommandRun.of(
                                            new ProjectShell(),
                                            folder.resolve(USERS),
                                            Map.of(),
                                            Ticker.system(),
                                            "trace")
                                    .output())
                    .contains("GET /buyer");
            assertThat(CommandRun.succeeding(folder.resolve(USERS), "events")).contains("No queue");
            assertThat(CommandRun.succeeding(folder, "events", "--json").strip())
                    .isEqualTo("{\"queues\":[]}");

            save(users, "Ada Lovelace", "Ada King");
            run.awaitResponse(ORDERS, BUYER, "buyer Ada King");
            run.awaitLine("user-service  | doudou: new code is live");
            assertThat(run.output()).doesNotContain("order-service | doudou: new code is live");

            save(users, "\"Ada King\"", "Ada King");
            run.awaitLine("user-service does not compile; its previous code stays live");
            run.awaitResponse(ORDERS, BUYER, "buyer Ada King");

            run.get(ORDERS, "/buyer?crash=true");
            run.awaitLine("order-service | doudou: the process ended with status 7");
            run.awaitResponse(USERS, "/user?id=1", "Ada King");

            save(users, "Ada King", "\"Ada Byron\"");
            run.awaitResponse(ORDERS, BUYER, "buyer Ada Byron");

            var services = run.children();
            assertThat(services).hasSize(2);
            assertThat(run.stop()).isZero();
            assertThat(services).noneMatch(ProcessHandle::isAlive);
        }
    }

    @Test
    void oneProcessRunsAllNodesAndEndsWhenTheCommandIsKilled() throws Exception {
        Files.createDirectory(folder.resolve(".git"));
        var stopped = folder.resolve("stopped");
        var onStop = "app.beforeStop(new java.io.File(\"stopped\")::mkdir).serve(";
        save(orders, "app.serve(", onStop);
        save(users, "\"Ada Lovelace\"", "Ada Lovelace");
        try (var run = new RunningFolder(folder, "--one-process", "--nodes", USERS + "=2")) {
            run.awaitLine("user-service does not compile; it starts when a save fixes that");
            run.awaitResponse(ORDERS, "/health/live", "");

            save(users, "Ada Lovelace", "\"Ada King\"");
            run.awaitResponse(USERS + "#1", "/user?id=1", "Ada King");
            run.awaitResponse(USERS + "#2", "/user?id=1", "Ada King");
            run.awaitResponse(ORDERS, BUYER, "buyer Ada King");
            assertThat(run.children()).hasSize(1);

            FileTree.write(folder.resolve(".env"), "TITLE=patron");
            run.awaitResponse(ORDERS, BUYER, "patron Ada King");

            FileTree.delete(stopped);
            run.kill();
            eventually(() -> Files.exists(stopped));
            eventually(() -> run.get(ORDERS, BUYER).contains("ConnectException"));
        }
    }

    private Path source(String project, String module, String path) {
        return folder.resolve(project).resolve(module).resolve("src/main/java").resolve(path);
    }

    /** Replaces a text atomically, so that no half file is compiled. */
    private static void save(Path file, String old, String replacement) throws IOException {
        var text = Files.readString(file);
        assertThat(text).contains(old);
        var next = file.resolveSibling("saved.tmp");
        Files.writeString(next, text.replace(old, replacement));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
