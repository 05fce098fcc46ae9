package front;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.gateway.Gateway;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.JavaLauncher;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** An idempotent call survives when the process that has it is killed. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class KilledPartsTest {

    private static final String EMMA = "{\"id\":7,\"title\":\"Emma\"}";

    /** By default, nginx sends an idempotent request again when its connection breaks. */
    private static final String BALANCER =
            """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log stderr;
            events {}
            http {
                access_log off;
                client_body_temp_path body;
                proxy_temp_path proxy;
                fastcgi_temp_path fastcgi;
                uwsgi_temp_path uwsgi;
                scgi_temp_path scgi;
                upstream gateways { server 127.0.0.1:%d; server %s backup; }
                server { listen 127.0.0.1:%d; location / { proxy_pass http://gateways; } }
            }
            """;

    @AutoClose private final Cluster cluster = new Cluster();
    @AutoClose private final ServerProcess doomed = new ServerProcess("doomed");
    @AutoClose private final ServerProcess nginx = new ServerProcess("nginx");

    @Test
    void theGatewaySendsTheCallOfAKilledNodeToAnother() {
        var front = Gateway.on(cluster.join()).start().address();
        cluster.join().serve(ShelfServiceRoutes.of(new Shelves("Emma", () -> {}))).start();
        eventually(() -> cluster.get(front + "/books/7").statusCode() == 200);
        start(Shelves.class, FreePort.find());

        var calls = new ArrayList<>(List.of(cluster.begin(front + "/books/7")));
        eventually(() -> {
            var isDone = calls.getLast().isDone();
            var isHeld = doomed.log().contains(Shelves.HOLDING);
            if (isDone && !isHeld) {
                calls.add(cluster.begin(front + "/books/7"));
            }
            return isHeld;
        });
        doomed.kill();

        assertThat(calls)
                .allSatisfy(call ->
                        assertThat(call.orTimeout(1, TimeUnit.MINUTES).join().body())
                                .isEqualTo(EMMA));
    }

    @Test
    void aBalancerSendsTheCallOfAKilledGatewayToAnother() throws IOException {
        var isKilling = new AtomicBoolean();
        var calls = new AtomicInteger();
        Runnable onCall =
                () -> {
                    calls.incrementAndGet();
                    if (isKilling.getAndSet(false)) {
                        doomed.kill();
                    }
                };
        cluster.join().serve(ShelfServiceRoutes.of(new Shelves("Emma", onCall))).start();
        var survivor = Gateway.on(cluster.join()).start().address();
        var port = FreePort.find();
        start(FrontDoor.class, port);
        for (var gateway : List.of(survivor, "http://127.0.0.1:" + port)) {
            eventually(() -> cluster.get(gateway + "/books/7").statusCode() == 200);
        }
        var front = balancer(port, survivor);
        calls.set(0);
        isKilling.set(true);

        assertThat(cluster.get(front + "/books/7").body()).isEqualTo(EMMA);
        assertThat(calls).hasValue(2);
    }

    private void start(Class<?> main, int port) {
        var command = new ArrayList<>(JavaLauncher.plainCommand(main.getName()));
        command.addAll(cluster.arguments(port));
        doomed.begin(command);
        doomed.awaitPort(port);
    }

    private String balancer(int first, String second) throws IOException {
        var port = FreePort.find();
        var text = BALANCER.formatted(first, URI.create(second).getAuthority(), port);
        var file = Files.writeString(nginx.folder().resolve("nginx.conf"), text);
        var program = RequiredTool.debian("nginx").require();
        nginx.begin(List.of("" + program, "-p", "" + nginx.folder(), "-c", "" + file));
        nginx.awaitPort(port);
        return "http://127.0.0.1:" + port;
    }
}
