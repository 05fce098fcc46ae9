package io.doudou.management.console;

import static io.doudou.management.console.Nodes.column;
import static io.doudou.management.console.Nodes.row;
import static io.doudou.management.console.Nodes.send;
import static io.doudou.management.console.Nodes.service;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.call.login.ConsoleToken;
import io.doudou.codec.tree.Json;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;

/** The console of a node without a cluster. */
@Timeout(300)
class SingleNodeTest {

    @AutoClose private final Nodes nodes = new Nodes();

    @Test
    void theProbesOfClientsAreNoTraces() throws Exception {
        var node = nodes.alone().serve(service("shop")).start();

        assertThat(send(node, "OPTIONS *").status()).isEqualTo(204);
        assertThat(send(node, "GET /nothing").status()).isEqualTo(404);

        eventually(() -> column(api(node, "traces"), "traces", "status").contains("404"));
        assertThat(column(api(node, "traces"), "traces", "status")).containsExactly("404");
    }

    @Test
    void aServiceThatDoesNotRecordHasNoFiguresInPlaceOfZeros() throws Exception {
        var node = nodes.alone("GDD_MANAGE_RECORD=false").serve(service("shop")).start();

        send(node, "GET /shop");

        var shop = row(api(node, "map"), "vertices", "name", "shop");
        assertThat(shop.members()).containsKey("health").doesNotContainKeys("calls", "foreign");
    }

    private static Json api(Application node, String path) throws IOException {
        var token = ConsoleToken.HEADER + ": " + ConsoleToken.ofUser();
        return send(node, "GET /go-doudou/api/" + path, token).json();
    }
}
