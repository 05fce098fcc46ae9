package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.NodeKeys;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** No call is lost while a server keeps closing connections, although none may be retried. */
@Timeout(60)
@Tag("thorough")
class ReplacedConnectionsTest {

    private static final int CALLERS = 8;
    private static final int CALLS = 60;

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1", "HTTP/2"})
    void noCallIsLost(String protocol) throws Exception {
        var payments = new AtomicInteger();
        Handler pay =
                request -> {
                    payments.incrementAndGet();
                    return Response.noContent();
                };
        var routes =
                Routes.of("paysvc", ReplacedConnectionsTest.class)
                        .route(Route.of("PostPayment", "POST", "/payment", pay));
        try (var server = Application.with(server(protocol)).serve(routes).start();
                var caller = Application.with(caller(server.address()))) {
            var client = caller.client("paysvc");
            var completed = new AtomicInteger();
            Runnable paying =
                    () -> {
                        for (int n = 0; n < CALLS; n++) {
                            client.none(payment());
                            completed.incrementAndGet();
                        }
                    };
            var threads = Stream.generate(() -> Thread.startVirtualThread(paying)).limit(CALLERS);
            for (var thread : threads.toList()) {
                thread.join();
            }
            assertThat(completed).hasValue(CALLERS * CALLS);
            assertThat(payments).hasValue(CALLERS * CALLS);
        }
    }

    /** Not repeated by clients, unless the server cannot have seen it. */
    private static Call payment() {
        return Call.of("PostPayment", "POST", "/payment");
    }

    private static Settings server(String protocol) {
        var settings = new HashMap<String, String>();
        settings.put("GDD_HTTP_CONNECTION_AGE", "5ms");
        if (protocol.equals("HTTP/2")) {
            settings.putAll(NodeKeys.local().serverEnvironment());
        }
        return Local.settings(settings);
    }

    private static Settings caller(String address) {
        var trust = NodeKeys.local().certificate().toString();
        return Local.settings(Map.of("PAYSVC", address, "GDD_CLIENT_TRUST", trust));
    }
}
