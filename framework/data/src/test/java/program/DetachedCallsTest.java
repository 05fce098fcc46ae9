package program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.doudou.app.Application;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Parallel;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** A task without a context cannot write through a service of its own application either. */
@Isolated("counts the lines of a logger that all tests share")
class DetachedCallsTest {

    private static final String REFUSAL = "in a service that such a task calls";
    private static final CallScope REQUEST = CallScope.named("r1").with(Caller.UNKNOWN);

    @AutoClose private Database database;
    @AutoClose private final Application app = Application.onFreePort(Settings.none());
    @AutoClose private final ExecutorService pool = Executors.newFixedThreadPool(1);
    private final ServiceClient ofProgram = app.client("books");
    private final AtomicLong ids = new AtomicLong();
    private PostingDao postings;

    private void start(String defaults) {
        database = Databases.withDefaults(defaults, Databases.create(Dialect.H2));
        Tables.update(database, Posting.class);
        postings = PostingDao.of(database);
        var write = route("write", () -> postings.insert(new Posting(ids.incrementAndGet(), 0)));
        var read = route("read", postings::countAll);
        app.serve(Routes.of("books", getClass()).route(write).route(read)).start();
    }

    private static Route route(String name, Runnable method) {
        return Route.of(
                name,
                "POST",
                "/" + name,
                _ -> {
                    method.run();
                    return Response.noContent();
                });
    }

    private static Runnable call(ServiceClient client, String name) {
        return () -> client.none(Call.of(name, "POST", "/" + name));
    }

    private static void inRequest(Runnable task, Executor threads) {
        Bounded.joined(REQUEST.call(() -> runAsync(task, threads)));
    }

    @Test
    void theServiceMayReadButNotWrite() {
        start("0.7.0");
        var write = call(ofProgram, "write");
        var ofHandler = REQUEST.call(() -> call(app.client("books"), "write"));

        try (var log = new LogLines(Database.class)) {
            inRequest(call(ofProgram, "read"), pool);
            assertThatThrownBy(() -> inRequest(write, pool)).hasCauseInstanceOf(Fault.class);
            assertThatThrownBy(() -> inRequest(ofHandler, ForkJoinPool.commonPool()))
                    .hasCauseInstanceOf(Fault.class);
            assertThat(log.with(REFUSAL)).isNotEmpty().allMatch(it -> it.startsWith("SEVERE"));
        }
        assertThat(postings.countAll()).isZero();
    }

    @Test
    void itWritesForATaskWithAContextForTheProgramAndForATest() {
        start("0.7.0");
        var write = call(ofProgram, "write");

        write.run();
        inRequest(write, Parallel.on(pool));
        inRequest(() -> Caller.PROGRAM.run(write), pool);
        Bounded.joined(runAsync(call(app.client("books"), "write")));

        assertThat(postings.countAll()).isEqualTo(4);
    }

    @Test
    void aClientThatTheTaskOrAStartActionCreatesIsOfTheProgram() {
        var late = new AtomicReference<Runnable>();
        app.afterStart(() -> late.set(call(app.client("books"), "write")));
        start("0.7.0");
        Runnable creating = () -> call(app.client("books"), "write").run();

        assertThatThrownBy(() -> inRequest(late.get(), pool)).hasCauseInstanceOf(Fault.class);
        assertThatThrownBy(() -> inRequest(creating, pool)).hasCauseInstanceOf(Fault.class);
        assertThat(postings.countAll()).isZero();
    }

    @Test
    void aPoolOfStartupAndALateClientAreRefusedToo() {
        start("0.8.0");
        Bounded.joined(runAsync(call(ofProgram, "read"), pool));
        var late = call(clientOfMain(), "write");

        assertThatThrownBy(() -> inRequest(call(ofProgram, "write"), pool))
                .hasCauseInstanceOf(Fault.class);
        assertThatThrownBy(() -> inRequest(late, ForkJoinPool.commonPool()))
                .hasCauseInstanceOf(Fault.class);
        assertThat(postings.countAll()).isZero();

        late.run();
        Bounded.joined(runAsync(call(app.client("books"), "write"), pool));
        assertThat(postings.countAll()).isEqualTo(2);
    }

    /** Created on a thread that runs no test. */
    private ServiceClient clientOfMain() {
        return Bounded.joined(supplyAsync(() -> app.client("books"), Thread::startVirtualThread));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void earlierDefaultsWarnOfThem(boolean isLate) {
        start("0.7.0");
        Bounded.joined(runAsync(call(ofProgram, "read"), pool));

        try (var log = new LogLines(Database.class)) {
            inRequest(
                    call(isLate ? clientOfMain() : ofProgram, "write"),
                    isLate ? ForkJoinPool.commonPool() : pool);
            assertThat(log.with(REFUSAL)).singleElement().asString().matches("WARNING .*0.8.0.*");
        }
        assertThat(postings.countAll()).isOne();
    }

    @Test
    void theDefaultsOfTheLastReleaseOnlyWarn() {
        start("0.6.0");

        try (var log = new LogLines(Database.class)) {
            inRequest(call(ofProgram, "write"), pool);
            assertThat(log.with(REFUSAL)).singleElement().asString().startsWith("WARNING");
        }
        assertThat(postings.countAll()).isOne();
    }
}
