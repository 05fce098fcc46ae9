package io.doudou.app;

import static io.doudou.http.Codecs.INT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.codec.Scalar;
import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.http.Call;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.NodeKeys;
import io.doudou.http.Opened;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.StuckHandler;
import io.doudou.service.Download;
import io.doudou.service.Upload;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Between two programs with TLS: HTTP/2, and one connection for all calls. */
@Tag("thorough")
class SecureCallsTest {

    private static final int CONCURRENT_CALLS = 20;
    private static final byte[] LARGE = new byte[3 << 20];

    private static final CyclicBarrier BARRIER = new CyclicBarrier(CONCURRENT_CALLS);
    private static final StuckHandler STUCK = new StuckHandler();

    @AutoClose private static final Opened OPENED = new Opened();
    private static ServiceClient client;

    @BeforeAll
    static void start() throws Exception {
        Arrays.fill(LARGE, (byte) 'x');
        var keys = NodeKeys.local();

        var node = OPENED.add(Local.application(keys.serverEnvironment())).serve(routes()).start();
        var calling =
                Map.of(
                        "TWOSVC",
                        node.address(),
                        "GDD_CLIENT_TRUST",
                        keys.certificate().toString(),
                        "GDD_CLIENT_CONNECTIONS",
                        "1",
                        "GDD_CLIENT_RETRIES",
                        "0");
        client = OPENED.add(Local.application(calling)).client("twosvc");
    }

    private static Routes routes() {
        return Routes.of("twosvc", SecureCallsTest.class)
                .route(Route.of("Meet", "POST", "/meet", SecureCallsTest::meet))
                .route(Route.of("GetFault", "GET", "/fault", SecureCallsTest::fault))
                .route(Route.of("GetNever", "GET", "/never", STUCK))
                .route(
                        Route.of("Send", "POST", "/send", SecureCallsTest::send)
                                .consuming(MediaType.MULTIPART))
                .route(
                        Route.of("GetFile", "GET", "/file", SecureCallsTest::file)
                                .producing(MediaType.OCTETS));
    }

    private static Response meet(Request request) throws Exception {
        BARRIER.await(20, TimeUnit.SECONDS);
        return Response.json(INT, Input.of(request).query("n").required(Scalar.INT));
    }

    private static Response fault(Request request) {
        throw new Fault(409, "user.taken", "The name is taken.");
    }

    private static Response send(Request request) throws IOException {
        try (var content = Input.of(request).file("file").open()) {
            var bytes = content.readAllBytes();
            return Response.json(INT, Arrays.equals(bytes, LARGE) ? bytes.length : -1);
        }
    }

    private static Response file(Request request) {
        var content = new ByteArrayInputStream(LARGE);
        return Response.download(
                new Download("large", "application/octet-stream", OptionalLong.empty(), content));
    }

    @Test
    void callsShareOneConnectionWithoutWaitingForEachOther() throws Exception {
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            var calls = new ArrayList<Future<Integer>>();
            for (int i = 0; i < CONCURRENT_CALLS; i++) {
                var call = Call.of("Meet", "POST", "/meet").query("n", Scalar.INT, i);
                calls.add(executor.submit(() -> client.json(call, INT)));
            }
            for (int i = 0; i < CONCURRENT_CALLS; i++) {
                assertThat(calls.get(i).get(20, TimeUnit.SECONDS)).isEqualTo(i);
            }
        }
    }

    @Test
    void largeBodiesGoBothWays() throws IOException {
        var upload =
                Call.of("Send", "POST", "/send")
                        .file("file", Upload.of("large", "application/octet-stream", LARGE));
        assertThat(client.json(upload, INT)).isEqualTo(LARGE.length);
        try (var file = client.download(Call.of("GetFile", "GET", "/file"))) {
            assertThat(file.stream().readAllBytes()).isEqualTo(LARGE);
        }
    }

    @Test
    void closingAStreamEarlyKeepsTheConnectionUsable() throws IOException {
        for (int i = 0; i < 5; i++) {
            try (var file = client.download(Call.of("GetFile", "GET", "/file"))) {
                assertThat(file.stream().read()).isEqualTo('x');
            }
        }
        assertThatThrownBy(() -> client.none(Call.of("GetFault", "GET", "/fault")))
                .isInstanceOf(Fault.class)
                .hasMessageContaining("The name is taken.");
    }

    @Test
    void anAbandonedCallIsCancelledOnTheServer() throws Exception {
        var call = Call.of("GetNever", "GET", "/never");
        var failure = new FutureTask<>(() -> catchThrowable(() -> client.none(call)));
        var callerThread = Thread.startVirtualThread(failure);
        STUCK.awaitEntry();
        callerThread.interrupt();
        STUCK.awaitInterrupt();
        assertThat(failure.get()).isNotInstanceOf(Unknown.class);
    }
}
