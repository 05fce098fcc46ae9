package io.doudou.gateway;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.client.RemoteServices;
import io.doudou.http.Call;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.stream.Stream;

/** The gateway and a program without a server call members of a gossip cluster that differ. */
class UnequalMembersTest {

    @AutoClose private final LocalCluster cluster = new LocalCluster();

    @Test
    void aProgramThatOnlyCallsFindsTheMemberWithTheMethod() {
        var old = cluster.join(Map.of()).serve(routes(200, "/users/{name}")).start();
        cluster.join(Map.of()).serve(routes(201, "/users/count")).start();
        var seed = "--mem-seed=127.0.0.1:" + old.settings().text("GDD_MEM_PORT").orElseThrow();
        try (var services =
                RemoteServices.from(
                        "--mode=micro",
                        "--mem-bind=127.0.0.1",
                        "--mem-name=caller",
                        "--mem-profile=wan",
                        seed)) {
            var client = services.client("usersvc");
            eventually(() -> catchThrowable(() -> count(client)) == null);
            assertThat(Stream.generate(() -> count(client)).limit(10)).containsOnly(201);
        }
    }

    @Test
    void theGatewayLeavesAMemberThatIsOutOfService() throws Exception {
        cluster.join(Map.of("GDD_NODE_METADATA", "doudou-serving=false"))
                .serve(routes(200, "/users"))
                .start();
        var gateway = Gateway.on(cluster.join(Map.of())).start();
        cluster.await(gateway, "/users", 200);

        cluster.join(Map.of()).serve(routes(201, "/users")).start();
        cluster.await(gateway, "/users", 201);
        for (int i = 0; i < 10; i++) {
            assertThat(cluster.get(gateway, "/users").statusCode()).isEqualTo(201);
        }
    }

    private static int count(ServiceClient client) {
        return client.reply(Call.of("Count", "GET", "/users/count").declared()).status();
    }

    private static Routes routes(int status, String path) {
        return Routes.of("usersvc", UnequalMembersTest.class)
                .route(Route.of("Users", "GET", path, _ -> Response.of(status)).asPublic());
    }
}
