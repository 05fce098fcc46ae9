package io.doudou.data;

import io.doudou.data.WatchedConnection.Wait;
import io.doudou.data.socket.WatchedSocket;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.doudou.warning.WarnOnce;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.net.SocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/*
 * A client cannot tell a long statement from a connection that has fallen silent, so a read timeout
 * either cuts off the one or waits too long for the other. But the server can tell. When a socket
 * has waited for some seconds, a new connection asks what its backend is doing. The wait is in vain
 * if the backend is gone or waits for its client too, if another primary has taken the address, or
 * if nothing there responds. In doubt, the wait goes on. Statements cost no additional round trip.
 */
/** Closes the connections that wait for a response which will not come. Thread-safe. */
final class SilenceWatch {

    private static final Logger LOG = System.getLogger(SilenceWatch.class.getName());

    private static final Duration TICK = Duration.ofSeconds(1);

    /** The server is asked after a wait of this length, and then at this interval. */
    private static final int SUSPECT_SECONDS = 4;

    /** The least wait behind a pooler, where the evidence is weaker. */
    private static final int PATIENT_SECONDS = 30;

    /** A response may be on its way, so a wait must seem to be in vain this often in a row. */
    private static final int STRIKES = 3;

    private static final int QUESTION_MILLIS = 5_000;

    private final DriverSource driver;
    private final DriverLimits limits;
    private final Runnable renewPool;
    private final Ticker ticker;
    private final Worker sampler;
    private final Worker inquirer;

    private final Map<Connection, WatchedConnection> connections = new ConcurrentHashMap<>();

    private final Orphans orphans;
    private final AtomicLong opened = new AtomicLong();
    private final WarnOnce warning = new WarnOnce();

    // Used by the inquirer only.
    private int secondsSinceQuestion;
    private Optional<String> questionFailure = Optional.empty();

    SilenceWatch(
            DriverSource driver,
            Orphans orphans,
            Runnable renewPool,
            Workers workers,
            Ticker ticker) {
        this.orphans = orphans;
        this.driver = driver;
        this.limits = driver.limits();
        this.renewPool = renewPool;
        this.ticker = ticker;
        this.sampler = workers.create("database-waits", this::sample);
        this.inquirer = workers.create("database-silence", this::inquire);
    }

    /** Watches a new connection until it is closed. */
    void add(DriverSource.Login login) {
        if (login.socket().isPresent()) {
            var socket = login.socket().get();
            // The pool would test each of its idle connections for seconds.
            socket.afterTimeout(renewPool);
            socket.afterAbandon(() -> login.backend().ifPresent(orphans::add));
            keepAlive(socket);
            connections.put(
                    login.connection(),
                    new WatchedConnection(opened.incrementAndGet(), socket, login.backend()));
            sampler.start();
            inquirer.start();
        }
        boolean isWatched =
                login.socket().isPresent()
                        && login.backend()
                                .filter(it -> !it.isShared() || it.engine().seesBehindPooler())
                                .isPresent();
        if (!isWatched && !limits.hasReadLimit() && warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "with this socket factory, proxy or server, a database connection that falls"
                        + " silent may wait forever: set socketTimeout in the URL, above the time"
                        + " of your longest statement");
        }
    }

    private void keepAlive(WatchedSocket socket) {
        try {
            if (!limits.mentions("tcpKeepAlive") && !limits.mentions("tcpKeepIdle")) {
                socket.keepAlive();
            }
        } catch (IOException | UnsupportedOperationException failure) {
            LOG.log(Level.DEBUG, "TCP keepalive could not be configured", failure);
        }
    }

    /** Ends the waits of a borrowed connection soon after this time, until the result is run. */
    Runnable limit(Connection borrowed, Duration time) {
        try {
            var watched = connections.get(ConnectionPool.driverConnection(borrowed));
            if (watched == null) {
                return () -> {};
            }
            watched.setDeadline(ticker.nanos() + TimeUnit.NANOSECONDS.convert(time));
            return () -> watched.setDeadline(null);
        } catch (SQLException failure) {
            throw Failures.inTransaction(failure);
        }
    }

    private void sample() throws InterruptedException {
        ticker.sleep(TICK);
        connections.values().removeIf(each -> each.socket().isClosed());
        for (var each : connections.values()) {
            each.sample(ticker.nanos());
            if (each.cutIfOverdue()) {
                renewPool.run();
                each.backend().ifPresent(orphans::add);
            }
        }
    }

    private void inquire() throws InterruptedException {
        ticker.sleep(TICK);
        var waits = suspects();
        secondsSinceQuestion = Math.min(secondsSinceQuestion + 1, SUSPECT_SECONDS);
        boolean isDue = secondsSinceQuestion == SUSPECT_SECONDS;
        if ((isDue && orphans.count() > 0)
                || waits.stream().anyMatch(it -> isDue || it.strikes() > 0)) {
            secondsSinceQuestion = 0;
            ask(waits);
        }
        report(suspects());
    }

    private void report(List<Wait> waits) {
        if (waits.stream().anyMatch(it -> it.strikes() > 0)) {
            inquirer.hindered("a connection to the database has fallen silent");
        } else if (!waits.isEmpty() && questionFailure.isPresent()) {
            inquirer.hindered(
                    "cannot ask the database about a long wait: " + questionFailure.get());
        } else {
            inquirer.recovered();
        }
    }

    private List<Wait> suspects() {
        return connections.values().stream()
                .map(WatchedConnection::currentWait)
                .filter(wait -> wait.seconds() >= SUSPECT_SECONDS && !limits.hasReadLimit())
                .filter(wait -> !wait.connection().socket().isClosed())
                .filter(wait -> !wait.connection().socket().awaitsNotifications())
                .toList();
    }

    private void ask(List<Wait> waits) {
        long transfers = transfers();
        try (var probe = driver.logIn()) {
            probe.connection().setNetworkTimeout(Runnable::run, QUESTION_MILLIS);
            var hosts = new HashMap<SocketAddress, Boolean>();
            for (var wait : waits) {
                judge(wait, isInVain(wait, probe, hosts), "the server is not working for it");
            }
            questionFailure = Optional.empty();
            orphans.review(probe.connection());
        } catch (SQLException failure) {
            // A refusal, as for too many connections, says nothing about those that are open.
            boolean isDead = failure instanceof DriverSource.NoResponse && transfers == transfers();
            waits.forEach(wait -> judge(wait, isDead, "the server responds to no login"));
            questionFailure = Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    private long transfers() {
        return connections.values().stream().mapToLong(each -> each.socket().transfers()).sum();
    }

    private boolean isInVain(Wait wait, DriverSource.Login probe, Map<SocketAddress, Boolean> hosts)
            throws SQLException {
        var own = wait.connection().backend().orElse(null);
        var asked = probe.backend().orElse(null);
        if (own == null || asked == null) {
            return false;
        }
        if (!own.server().equals(asked.server())) {
            // Replicas often share an address.
            return !own.isReadOnly()
                    && !asked.isReadOnly()
                    && !isBalanced(own.server())
                    && !hosts.computeIfAbsent(
                            wait.connection().socket().getRemoteSocketAddress(),
                            host -> listensElsewhere(host, probe));
        }
        // A pooler may keep a statement in its queue.
        return own.user().equals(asked.user())
                && (!own.isShared() || wait.seconds() >= PATIENT_SECONDS)
                && !own.mayBeWorking(probe.connection());
    }

    /** Whether the address has led to this server after it has led to another. */
    private boolean isBalanced(String server) {
        long firstOther =
                connections.values().stream()
                        .filter(each -> !each.leadsTo(server))
                        .mapToLong(WatchedConnection::number)
                        .min()
                        .orElse(Long.MAX_VALUE);
        return connections.values().stream()
                .anyMatch(each -> each.leadsTo(server) && each.number() > firstOther);
    }

    /** Whether the URL leads to several hosts, and this one is still there. */
    private static boolean listensElsewhere(SocketAddress host, DriverSource.Login probe) {
        if (probe.socket().filter(it -> host.equals(it.getRemoteSocketAddress())).isPresent()) {
            return false;
        }
        try (var attempt = new Socket()) {
            attempt.connect(host, (int) TICK.toMillis());
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    private void judge(Wait wait, boolean seemsInVain, String evidence) {
        var connection = wait.connection();
        if (connection.judge(wait, seemsInVain) >= STRIKES) {
            var reason =
                    "a database connection was closed after %s s of silence, because %s"
                            .formatted(connection.currentWait().seconds(), evidence);
            LOG.log(Level.WARNING, reason);
            renewPool.run();
            connection.socket().cut(reason);
            connection.backend().ifPresent(orphans::add);
        }
    }
}
