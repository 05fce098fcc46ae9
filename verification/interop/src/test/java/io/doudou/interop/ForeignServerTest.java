package io.doudou.interop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.app.Clocked;
import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;
import io.doudou.stream.Source;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients from the {@code .proto} files in the resources under {@code foreign} call servers that
 * know nothing of Doudou: grpc-go with its defaults, and etcd.
 */
@Tag("system")
class ForeignServerTest {

    @TempDir private static Path folder;
    private static Class<?> calls;
    private static String go;

    /** The Go server ends with its input. */
    @AutoClose private static OutputStream goInput;

    private final SkippingTicker clock = new SkippingTicker();
    private final List<Application> applications = new ArrayList<>();

    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    static void start() throws Exception {
        var protos = Path.of("src/test/resources/foreign");
        ProtoBuild.generate(folder, protos, "desk.proto", "watch.proto");
        calls = ProtoBuild.compile(folder, "foreign").loadClass("desk.DeskCalls");
        var program = new GoBuild("grpcsuite").folder("grpcsuite").program().toString();
        var server = new ProcessBuilder(program, "desk").redirectErrorStream(true).start();
        goInput = server.getOutputStream();
        go = server.inputReader().readLine();
    }

    @AfterEach
    void end() {
        applications.forEach(Application::close);
    }

    private ServiceClient client(String address) {
        var settings = Settings.load(new String[0], Map.of("DESK", "grpc://" + address), folder);
        applications.add(Clocked.application(settings, clock));
        return applications.getLast().client("desk");
    }

    private static ForeignCalls calls(ServiceClient client) throws ReflectiveOperationException {
        return (ForeignCalls) calls.getConstructor(ServiceClient.class).newInstance(client);
    }

    private static void awaitRun(ForeignCalls desk, String text) {
        eventually(() -> desk.call("CountRuns", text).equals("1"));
    }

    @Test
    void aMethodIsNotRepeatedBecauseOfItsName() throws Exception {
        var desk = calls(client(go));

        assertThatThrownBy(() -> desk.call("PutEntry", "once"))
                .hasMessageContaining("did not confirm");

        assertThat(desk.call("CountRuns", "once")).isEqualTo("1");
    }

    @Test
    void aMethodIsRepeatedIfItsFileOrItsCallerAllowsIt() throws Exception {
        assertThat(calls(client(go)).call("SetTitle", "file")).isEqualTo("file");
        assertThat(calls(client(go).idempotent()).call("PutEntry", "caller")).isEqualTo("caller");
    }

    @Test
    void theSameHoldsForTheOpeningOfAStreamWhoseFirstReadThrowsTheRefusal() throws Exception {
        var desk = calls(client(go));
        try (var titles = desk.open("Titles", "titles");
                var entries = desk.open("GetEntries", "entries")) {
            assertThat(titles.next()).isEqualTo("titles");
            assertThatThrownBy(entries::next).isInstanceOf(Fault.class);
        }
        assertThat(desk.call("CountRuns", "entries")).isEqualTo("1");
    }

    @Test
    void aStreamIsOpenedBeforeItSends() throws Exception {
        var outgoing = new LinkedBlockingQueue<String>();
        try (var answers = calls(client(go)).chat(Source.from(sink -> sink.put(outgoing.take())))) {
            outgoing.add("hello");
            assertThat(answers.next()).isEqualTo("hello");
            assertThat(answers.next()).isNull();
        }
    }

    @Test
    void soIsAWatchOfEtcd() throws Exception {
        var keys = new LinkedBlockingQueue<String>();
        try (var etcd = ExternalServer.start(ExternalServer.Kind.ETCD)) {
            var client = calls(client(etcd.address().replace("http://", "")));
            try (var news = client.watch(Source.from(sink -> sink.put(keys.take())))) {
                keys.add("price");
                assertThat(news.next()).isTrue();
            }
        }
    }

    @Test
    void theFirstValueMayComeAfterTheTimeout() throws Exception {
        var desk = calls(client(go));
        try (var alarms = desk.open("Alarms", "late")) {
            clock.skip(Duration.ofSeconds(75));
            awaitRun(desk, "late");
            desk.call("Ring", "late");
            assertThat(alarms.next()).isEqualTo("late");
        }
    }

    @Test
    void closingBeforeTheFirstValueCancelsTheCall() throws Exception {
        var desk = calls(client(go));
        try (var _ = desk.open("Alarms", "closed")) {
            awaitRun(desk, "closed");
        }
        awaitRun(desk, "left closed");
    }

    @Test
    void soDoesTheDeadlineOfTheReader() throws Exception {
        var desk = calls(client(go));
        try (var alarms = desk.open("Alarms", "due")) {
            awaitRun(desk, "due");
            var scope = CallScope.NONE.within(Duration.ofMillis(50), clock);
            assertThatThrownBy(() -> scope.call(alarms::next)).isInstanceOf(Cancelled.class);
            awaitRun(desk, "left due");
        }
    }

    @Test
    void aStreamNoticesADeadConnection() throws Exception {
        try (var relay = new SilentRelay(URI.create("//" + go).getPort());
                var alarms = calls(client(relay.address())).open("Alarms", "dead")) {
            awaitRun(calls(client(go)), "dead");
            relay.fallSilent();

            assertThat(failureAsTimeFlies(alarms))
                    .hasMessageContaining("did not acknowledge a PING");
        }
    }

    /** For the server, whose clock is right, the PINGs come seconds apart. */
    @Test
    void aServersComplaintAboutPingsIsUnderstood() throws Exception {
        var desk = calls(client(go));
        String failure;
        do {
            // On a busy machine, an acknowledgement may be late by that clock.
            failure = failureAsTimeFlies(desk.open("Alarms", "pings")).getMessage();
        } while (failure.contains("did not acknowledge"));

        assertThat(failure).contains("too_many_pings");
    }

    private Throwable failureAsTimeFlies(Source<String> stream) {
        var next = CompletableFuture.supplyAsync(stream::next, Thread::startVirtualThread);
        eventually(() -> {
            clock.skip(Duration.ofMinutes(6));
            return next.isDone();
        });
        assertThat(next.exceptionNow()).isInstanceOf(Unknown.class);
        return next.exceptionNow();
    }

    /** The system's clock, plus what the test has skipped. */
    private static final class SkippingTicker implements Ticker {
        private final AtomicLong skippedNanos = new AtomicLong();

        void skip(Duration duration) {
            skippedNanos.addAndGet(duration.toNanos());
        }

        @Override
        public long nanos() {
            return Ticker.system().nanos() + skippedNanos.get();
        }

        @Override
        public Instant now() {
            return Ticker.system().now();
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
            Ticker.system().sleep(duration);
        }
    }
}
