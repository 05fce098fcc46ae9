package shop.ledger;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.fault.ServiceException;
import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import shop.ledger.LedgerService.Payment;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A call passes three services of two nodes each. One node of each is killed, before and after a
 * commit.
 */
@Tag("system")
@Timeout(900)
class OnceChainTest {

    private static final List<String> SERVICES = List.of("checkout", "bank", "ledger");

    /** A busy machine must make no wait too long, and no node seem dead or overloaded. */
    private static final List<String> PATIENT =
            List.of(
                    "GDD_CLIENT_CONNECT_TIMEOUT=1m",
                    "GDD_CLIENT_TIMEOUT=5m",
                    "GDD_HTTP_REQUEST_TIMEOUT=5m",
                    "GDD_HTTP_LOAD_SHEDDING=false",
                    "GDD_DB_CONNECTION_TIMEOUT=1m",
                    "GDD_HTTP_FIRST_BYTE_TIMEOUT=1m",
                    "GDD_HOST=127.0.0.1");

    @AutoClose private static final DatabaseServer POSTGRES = DatabaseServer.postgres();

    private final String url = POSTGRES.newDatabase();
    @AutoClose private final Database database = Database.at(url);
    @AutoClose private final NameServer names = new NameServer();
    private final List<ServerProcess> nodes = new ArrayList<>();

    OnceChainTest() throws IOException {}

    @Test
    void withGossip() throws Exception {
        int seed = FreePort.find();
        var common =
                List.of(
                        "GDD_REGISTRY=gossip",
                        "GDD_MEM_PROFILE=wan",
                        "GDD_MEM_BIND=127.0.0.1",
                        "GDD_MEM_HOST=127.0.0.1",
                        "GDD_MEM_SEED=127.0.0.1:" + seed);
        suffer(with(common, "GDD_MEM_PORT=" + seed), with(common, "GDD_MEM_PORT=0"));
    }

    @Test
    void withDns() throws Exception {
        suffer(names.settings(), names.settings());
    }

    private void suffer(List<String> ofCaller, List<String> ofNodes) throws Exception {
        var flags = Stream.concat(ofCaller.stream(), PATIENT.stream()).map(LedgerCluster::flag);
        try (var caller =
                Application.from(Stream.concat(flags, Stream.of("--port=0")).toArray(String[]::new))
                        .start()) {
            for (var service : SERVICES) {
                database.jooq()
                        .execute("create table " + service + " (id bigserial, number bigint)");
                start(service, ofNodes);
                start(service, ofNodes);
            }
            nodes.forEach(it -> it.await(() -> it.log().contains("listening on")));
            var checkout = LedgerServiceClient.of(caller.client("checkout"));
            eventually(Duration.ofMinutes(3), () -> hasReachedAllNodes(checkout));
            var writers = new Writers(checkout);
            try (writers) {
                for (int i = 0; i < nodes.size(); i += 2) {
                    kill(nodes.get(i));
                    writers.awaitRound();
                }
            }

            assertThat(writers.failures()).isEmpty();
            for (var service : SERVICES) {
                assertThat(
                                database.jooq()
                                        .fetch(
                                                "select number from "
                                                        + service
                                                        + " where number > 0")
                                        .getValues(0, Long.class))
                        .as(service)
                        .containsExactlyInAnyOrderElementsOf(writers.receipts().keySet());
            }
        }
    }

    private void start(String service, List<String> settings) {
        var node = new ServerProcess(service);
        int port = FreePort.find();
        var command =
                with(
                        List.of("env"),
                        "GDD_PORT=" + port,
                        "GDD_DEFAULTS=0.5.0",
                        "GDD_DB_URL=" + url,
                        "GDD_MEM_NAME=" + service + port);
        command.addAll(PATIENT);
        command.addAll(settings);
        command.addAll(OnceSystemTest.java(ChainLink.class));
        command.add(node.folder().toString());
        SERVICES.stream().skip(SERVICES.indexOf(service)).limit(2).forEach(command::add);
        nodes.add(node);
        names.add(service, port);
        node.begin(command);
    }

    /** So the nodes that will stay are known to their callers. */
    private boolean hasReachedAllNodes(LedgerService checkout) {
        try {
            checkout.postPayment(new Payment(0));
        } catch (ServiceException notYet) {
            return false;
        }
        return nodes.stream().allMatch(it -> Files.exists(it.folder().resolve("reached")));
    }

    private static void kill(ServerProcess node) throws IOException {
        Files.createFile(node.folder().resolve("hang"));
        node.await(() ->
                Stream.of("uncommitted", "committed")
                        .map(node.folder()::resolve)
                        .allMatch(Files::exists));
        node.kill();
    }

    private static List<String> with(List<String> list, String... more) {
        return new ArrayList<>(Stream.concat(list.stream(), Stream.of(more)).toList());
    }

    @AfterEach
    void stopNodes() throws IOException {
        for (var node : nodes) {
            System.out.println(node.log());
            node.close();
        }
    }
}
