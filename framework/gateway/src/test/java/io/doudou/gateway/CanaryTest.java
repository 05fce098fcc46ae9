package io.doudou.gateway;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.app.Application;
import io.doudou.app.ApplicationOptions;
import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.gateway.routing.RoutingOptions;
import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule that a service has for its canary holds for the gateway, other services, events and
 * jobs.
 */
@Timeout(300)
@Tag("thorough")
class CanaryTest {

    private static final String RULE = "2.0 X-Canary:yes";

    @AutoClose private final LocalCluster cluster = new LocalCluster();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<String> runs = new CopyOnWriteArrayList<>();

    private Application stock(String version, String id) {
        var app =
                cluster.join(
                        Map.of(
                                "GDD_SERVICE_VERSION",
                                version,
                                "GDD_NODE_ID",
                                id,
                                "GDD_CANARY",
                                RULE,
                                "GDD_MANAGE_ENABLE",
                                "true",
                                "GDD_BROKER",
                                "http"));
        return app.serve(routes("stock", _ -> Response.of(version.equals("2.0") ? 202 : 201)))
                .subscribe("sales", _ -> received.add(version), SubscriptionOptions.queue("stock"))
                .job(
                        Job.of(
                                        "count",
                                        Schedule.every(Duration.ofMillis(100)),
                                        () -> runs.add(version))
                                .onOneNode());
    }

    private static Routes routes(String service, Handler handler) {
        return Routes.of(service, CanaryTest.class)
                .route(Route.of(service, "GET", "/" + service, handler).asPublic());
    }

    @Test
    void callsFollowTheRuleAsItChanges() throws Exception {
        var stable = stock("1.0", "b").start();
        var canary = stock("2.0", "a").start();
        var front = cluster.join(Map.of());
        var client = front.client("stock");
        front.serve(
                        routes(
                                "front",
                                _ ->
                                        Response.of(
                                                client.reply(
                                                                Call.of("stock", "GET", "/stock")
                                                                        .declared())
                                                        .status())))
                .start();
        var gateway = Gateway.on(cluster.join(Map.of())).start();

        for (var path : List.of("/stock", "/front")) {
            eventually(() -> statuses(gateway, path, "X-Canary", "yes").equals(Set.of(202)));
            eventually(() -> statuses(gateway, path).equals(Set.of(201)));
            assertThat(statuses(gateway, path, "X-Canary", "no")).containsExactly(201);
        }
        for (var step :
                List.of(
                        Map.entry("2.0 100%", Set.of(202)),
                        Map.entry("2.0 0%", Set.of(201)),
                        Map.entry("2.0 50%", Set.of(201, 202)))) {
            List.of(stable, canary).forEach(it -> it.set(ApplicationOptions.CANARY, step.getKey()));
            for (var path : List.of("/stock", "/front")) {
                eventually(
                        () -> statuses(gateway, path, "X-Canary", "yes").equals(step.getValue()));
            }
        }
        gateway.set(RoutingOptions.VERSIONS, "stock=2.0 100%");
        eventually(() -> statuses(gateway, "/stock").equals(Set.of(202)));
    }

    @Test
    void aCanaryThatHasMissedItsWithdrawalIsReported() throws Exception {
        var stable = stock("1.0", "b").start();
        var canary = stock("2.0", "a").start();

        stable.set(ApplicationOptions.CANARY, "2.0 0%");
        eventually(() -> health(stable).contains("but not on the canary"));
        canary.set(ApplicationOptions.CANARY, "2.0 0%");
        eventually(() -> !health(stable).contains("but not on the canary"));
    }

    private String health(Application node) throws Exception {
        return cluster.get(node, "/health").body();
    }

    private Set<Integer> statuses(Application gateway, String path, String... headers)
            throws Exception {
        var statuses = new HashSet<Integer>();
        for (int i = 0; i < 20; i++) {
            statuses.add(cluster.get(gateway, path, headers).statusCode());
        }
        return statuses;
    }

    @Test
    void aCanaryTakesOnlyItsOwnQueueUntilItIsAlone() throws Exception {
        var stable = stock("1.0", "b").start();
        var own = new CountDownLatch(1);
        try (var log = new LogLines(Application.class)) {
            stock("2.0", "a")
                    .subscribe("sales", _ -> own.countDown(), SubscriptionOptions.queue("new"))
                    .start();
            eventually(
                    () -> !log.with("leaves to the other nodes: stock of sales, count").isEmpty());
        }
        var publisher = cluster.join(Map.of("GDD_BROKER", "http")).start().broker();
        eventually(() -> publish(publisher) && own.getCount() == 0 && received.contains("1.0"));

        eventually(() -> nextOf(publisher).equals(Set.of("1.0")));
        assertThat(nextOf(publisher)).containsExactly("1.0");

        stable.close();
        eventually(() -> nextOf(publisher).equals(Set.of("2.0")));
    }

    /** The versions that take the next ten events and the next runs of the job. */
    private Set<String> nextOf(Broker publisher) {
        received.clear();
        runs.clear();
        eventually(() -> publish(publisher) && received.size() >= 10 && runs.size() >= 3);
        return Stream.concat(received.stream(), runs.stream()).collect(Collectors.toSet());
    }

    private static boolean publish(Broker publisher) {
        return catchThrowable(() -> publisher.publish("sales", Message.of("sold"))) == null;
    }
}
