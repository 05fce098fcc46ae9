package io.doudou.data.context;

import static io.doudou.testkit.Eventually.eventually;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.schema.Tables;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.fault.Cancelled;
import io.doudou.option.Settings;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** A node whose methods all run the code of a test, for the user ada of the tenant acme. */
final class TillNode implements Till, AutoCloseable {

    static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

    final Application app;
    final Database database;
    private final Code code;

    interface Code {
        void run(TillNode node, int number) throws InterruptedException;
    }

    TillNode(String url, Map<String, String> environment, Code code) {
        this.code = code;
        var settings = Settings.load(new String[0], environment, Path.of("no-such-folder"));
        app = Application.onFreePort(settings.with(DatabaseOptions.URL, url));
        database = app.use(Database.of(app.settings()));
        Tables.update(database, Posting.class);
        app.use(Inbox.of(database));
        app.authenticate(_ -> Optional.of(Caller.named("ada").withTenant(Tenant.of("acme"))));
        app.serve(TillRoutes.of(this)).start();
    }

    @Override
    public void once(int number) {
        write(number);
    }

    @Override
    public int read(int number) {
        write(number);
        return number;
    }

    @Override
    public void write(int number) {
        try {
            code.run(this, number);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted", stopped);
        }
    }

    void store(long id) {
        PostingDao.of(database).insert(new Posting(id, 0));
    }

    List<Long> stored() {
        return PostingDao.of(database).selectAll().stream().map(Posting::id).sorted().toList();
    }

    /** A client of the service at the address in the setting {@code BANK}. */
    Till bank() {
        return TillClient.of(app.client("bank"));
    }

    /** Sends a request whose key follows from its number, and leaves the connection open. */
    Socket send(String route, int number, String... headers) throws IOException {
        var socket = new Socket("127.0.0.1", URI.create(app.address()).getPort());
        socket.setSoTimeout((int) Bounded.SECONDS * 1000);
        var head =
                """
                %s?number=%d HTTP/1.1
                Host: localhost
                Idempotency-Key: 0123456789abcdef-%<d
                traceparent: 00-%s-00f067aa0ba902b7-01
                Content-Length: 0
                %s
                """
                        .formatted(route, number, TRACE, String.join("\n", headers));
        socket.getOutputStream()
                .write((head.strip() + "\n\n").replace("\n", "\r\n").getBytes(UTF_8));
        return socket;
    }

    static int status(Socket request) throws IOException {
        try (request) {
            var line =
                    new String(request.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8);
            return Integer.parseInt(line.split(" ")[1]);
        }
    }

    static void awaitLeaving() {
        eventually(CallScope.current()::hasCallerLeft);
    }

    static void awaitInterrupt() throws InterruptedException {
        Bounded.await(new CountDownLatch(1));
    }

    @Override
    public void close() {
        app.close();
    }
}
