package io.doudou.nats;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.doudou.broker.Incidents;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.option.Option;
import io.doudou.option.Setting;
import io.doudou.option.Settings;
import io.doudou.plugin.OwnAddress;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.nats.client.Connection;
import io.nats.client.ConnectionListener;
import io.nats.client.ErrorListener;
import io.nats.client.Message;
import io.nats.client.MessageHandler;
import io.nats.client.NUID;
import io.nats.client.Nats;
import io.nats.client.Options;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The connection to the NATS servers. It opens in the background, so that a program can start
 * before its servers, and is restored after a failure. The client library closes a connection for
 * good after two refused logins in a row; then this class opens a new one with the same
 * subscriptions. Thread-safe.
 */
final class ServerConnection implements AutoCloseable {

    private static final Logger LOG = System.getLogger(ServerConnection.class.getName());

    /**
     * How often to check whether the library has closed the connection. It reports that, too, but
     * maybe late.
     */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The addresses without credentials, for error messages. */
    private final String servers;

    private final Duration timeout;
    private final Ticker ticker;
    private final boolean isEncrypted;
    private final Settings settings;
    private final Options.Builder builder;
    private final Options options;
    private final Incidents incidents;
    private final Rights rights;
    private final Workers workers;
    private final Worker connecting;

    private final CopyOnWriteArrayList<Runnable> whenConnected = new CopyOnWriteArrayList<>();
    private final CopyOnWriteArrayList<Runnable> whenBroken = new CopyOnWriteArrayList<>();

    // Guarded by "this"; callers that need a connection wait on it.
    private final List<SubjectSubscription> subscriptions = new ArrayList<>();
    private volatile @Nullable Connection connection;
    private String failure = "not connected yet";

    /** The last error that the servers reported; empty after a successful login. */
    private String lastError = "";

    private volatile boolean connected;
    private boolean closed;

    /** The number of connections so far. Pending requests of earlier ones are lost. */
    private volatile int generation;

    /** As {@code connected}, but also kept up to date while this is being closed. */
    private boolean isFlushable;

    /** When the present connection began. */
    private volatile long beganNanos;

    /** The last connection that listeners were told of. Only the background task uses it. */
    private int notifiedGeneration;

    /**
     * Starts connecting in the background.
     *
     * @param fallbackOption the option with the addresses when {@code GDD_NATS_SERVERS} is not set
     * @param purpose the purpose of the connection, which the servers show in its name
     */
    static ServerConnection open(
            Settings settings, Option<String> fallbackOption, String purpose, Ticker ticker) {
        var link =
                new ServerConnection(
                        settings,
                        settings.get(NatsOptions.SERVERS, fallbackOption),
                        purpose,
                        ticker);
        link.connecting.start();
        link.workers.create("nats-resumption", link::notifyListeners).start();
        return link;
    }

    private ServerConnection(Settings settings, String servers, String purpose, Ticker ticker) {
        this.servers = Setting.withoutLogins(servers);
        this.timeout = settings.get(NatsOptions.CONNECT_TIMEOUT);
        this.ticker = ticker;
        this.isEncrypted = ClientOptions.isEncrypted(settings, servers);
        this.settings = settings;
        this.incidents = new Incidents("NATS", ticker);
        this.rights = new Rights(incidents, ticker);
        this.builder =
                ClientOptions.of(settings, servers, purpose)
                        .connectionListener(this::onEvent)
                        .errorListener(new Errors());
        this.options = builder.build();
        this.workers = new Workers(ticker);
        this.connecting = workers.create("nats-connection", this::connect);
    }

    /** The background tasks of this connection and of its users. */
    Workers workers() {
        return workers;
    }

    Incidents incidents() {
        return incidents;
    }

    Rights rights() {
        return rights;
    }

    /** The background tasks and the missing rights, for users that have no incidents. */
    List<WorkerStatus> statuses() {
        return Stream.concat(workers.statuses().stream(), rights.status().stream()).toList();
    }

    private void connect() throws InterruptedException {
        awaitClosed();
        open();
    }

    /**
     * Waits until there is no connection, or the library has closed it. It restores broken ones
     * itself.
     */
    private synchronized void awaitClosed() throws InterruptedException {
        while (connection != null && connection.getStatus() != Connection.Status.CLOSED) {
            wait(POLL_INTERVAL.toMillis());
            if (connected) {
                rights.review(subscriptions);
            }
        }
    }

    private void open() throws InterruptedException {
        try {
            var opened = Nats.connect(currentOptions());
            if (!tryAdopt(opened)) {
                opened.close();
            } else if (generation > 1) {
                LOG.log(Level.INFO, "connected to NATS at {0} again", servers);
            }
        } catch (IOException unreachable) {
            // The message of the library has the addresses with their credentials.
            failed(Setting.withoutLogins(String.valueOf(unreachable.getMessage())));
            ticker.sleep(ClientOptions.RETRY_PAUSE);
        }
    }

    /** With the login that its files have now, because a token or password may be rotated. */
    private Options currentOptions() {
        try {
            ClientOptions.addLogin(builder, settings.withCurrentSecrets());
        } catch (IllegalArgumentException unreadable) {
            failed(String.valueOf(unreadable.getMessage()));
        }
        return builder.build();
    }

    /** Starts to use a new connection; false when this was closed in the meantime. */
    private synchronized boolean tryAdopt(Connection opened) {
        if (closed) {
            return false;
        }
        subscriptions.forEach(each -> each.subscribeOn(opened));
        connection = opened;
        connected = opened.getStatus() == Connection.Status.CONNECTED;
        isFlushable = connected;
        began();
        return true;
    }

    private synchronized void began() {
        connecting.recovered();
        lastError = "";
        generation++;
        beganNanos = ticker.nanos();
        notifyAll();
    }

    private synchronized void failed(String message) {
        connecting.hindered(message);
        if (!closed && !message.equals(failure)) {
            failure = message;
            LOG.log(Level.WARNING, "no connection to NATS at {0}: {1}", servers, message);
        }
    }

    @SuppressWarnings("deprecation") // The newer method has the same information.
    private void onEvent(Connection from, ConnectionListener.Events event) {
        switch (event) {
            case DISCONNECTED, CLOSED -> broken(from);
            // Not RECONNECTED: between the two events the library may lose the ping of a flush.
            case RESUBSCRIBED -> restored(from);
            default -> LOG.log(Level.DEBUG, "NATS at {0}: {1}", servers, event);
        }
    }

    private void broken(Connection from) {
        synchronized (this) {
            if (from != connection) {
                // A failed attempt, or a connection that was replaced.
                return;
            }
            if (connected && !closed) {
                LOG.log(Level.WARNING, "the connection to NATS at {0} was lost", servers);
            }
            connected = false;
            isFlushable = false;
            failure = "the connection was lost and has not been restored yet";
            connecting.hindered(failure);
            notifyAll();
        }
        rights.forgetSubscriptions(_ -> true);
        whenBroken.forEach(Runnable::run);
    }

    private void restored(Connection from) {
        synchronized (this) {
            if (from != connection) {
                return;
            }
            isFlushable = true;
            notifyAll();
            if (closed || connected) {
                return;
            }
            connected = true;
            began();
        }
        LOG.log(Level.INFO, "connected to NATS at {0} again", servers);
    }

    /** Calls the listeners; not on the library's thread, which they would block. */
    private void notifyListeners() throws InterruptedException {
        var next = awaitNext();
        try {
            whenConnected.forEach(Runnable::run);
            notifiedGeneration = next;
        } catch (ServiceException unreachable) {
            LOG.log(Level.DEBUG, "NATS went away again", unreachable);
            ticker.sleep(ClientOptions.RETRY_PAUSE);
        }
    }

    private synchronized int awaitNext() throws InterruptedException {
        while (!connected || generation == notifiedGeneration) {
            wait();
        }
        return generation;
    }

    /** Subscribes on the present connection, if there is one, and on all later ones. */
    synchronized SubjectSubscription listen(
            SubjectSubscription.Interest interest, MessageHandler handler) {
        var listening = new SubjectSubscription(interest, handler);
        if (connection != null && connection.getStatus() != Connection.Status.CLOSED) {
            listening.subscribeOn(connection);
        }
        subscriptions.add(listening);
        return listening;
    }

    /** Removes an ended subscription. */
    synchronized void forget(SubjectSubscription ended) {
        subscriptions.remove(ended);
        rights.forgetSubscriptions(subject ->
                ended.has(subject) && subscriptions.stream().noneMatch(each -> each.has(subject)));
    }

    /** A new unique subject for responses. */
    String inbox() {
        return options.getInboxPrefix() + NUID.nextGlobal();
    }

    /** Adds an action that runs after each new connection. */
    void whenConnected(Runnable action) {
        whenConnected.add(action);
    }

    /** Removes an action of {@link #whenConnected}. */
    void forget(Runnable action) {
        whenConnected.remove(action);
    }

    /** Adds an action that runs when a connection breaks; it must not block. */
    void whenBroken(Runnable action) {
        whenBroken.add(action);
    }

    int generation() {
        return generation;
    }

    /** Whether the connection was restored less than this long ago. */
    boolean isRestoredWithin(Duration maxDuration) {
        return connected && generation > 1 && ticker.nanos() - beganNanos < maxDuration.toNanos();
    }

    /** The local address on the route to a server; empty when both are on one machine. */
    Optional<String> localAddress() {
        return options.getServers().stream()
                .flatMap(server -> OwnAddress.seenBy(server.getHost(), server.getPort()).stream())
                .map(OwnAddress::text)
                .findFirst();
    }

    synchronized boolean isConnected() {
        return connected;
    }

    /** Runs an action with the connection, if there is one now. Never waits for one. */
    void ifConnected(Consumer<Connection> action) {
        var present = isConnected() ? connection : null;
        if (present != null) {
            action.accept(present);
        }
    }

    /** Whether the servers can be reached and refuse the login. */
    synchronized boolean isRefused() {
        return !connected && isAuthError();
    }

    private boolean isAuthError() {
        return lastError.toLowerCase(Locale.ROOT).startsWith("auth");
    }

    /**
     * The connection; waits for one, within the configured time.
     *
     * @throws Unreachable when there is none, with the reason
     * @throws Cancelled when the thread is interrupted
     */
    Connection connection() {
        return connection(timeout);
    }

    Connection connection(Duration maxDuration) {
        // Every message needs it, so publishers do not wait for each other here.
        var isUsable = connected;
        var present = connection;
        return isUsable && present != null ? present : awaitConnection(maxDuration);
    }

    private synchronized Connection awaitConnection(Duration maxDuration) {
        var end = ticker.nanos() + Math.min(maxDuration.toNanos(), timeout.toNanos());
        while (!connected && !closed) {
            var left = TimeUnit.NANOSECONDS.toMillis(end - ticker.nanos());
            if (left <= 0) {
                throw new Unreachable(
                        "no connection to NATS at " + servers + ": " + failure + remedy());
            }
            try {
                wait(left);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new Cancelled("interrupted while waiting for NATS", stopped);
            }
        }
        if (closed || connection == null) {
            throw new IllegalStateException("the connection to NATS is closed");
        }
        return connection;
    }

    /**
     * Publishes a message without waiting for a connection. Works on interrupted threads, too,
     * which the library would refuse.
     *
     * @throws Unreachable when there is no connection
     */
    void publishNow(Message message) {
        var isInterrupted = Thread.interrupted();
        try {
            var present = connection(Duration.ZERO);
            rights.publishes(message.getSubject());
            present.publish(message);
        } catch (IllegalStateException refused) {
            throw new Unreachable("NATS refuses the message: " + refused.getMessage(), refused);
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Replies to a message of JetStream on the present connection, even when the message came on an
     * earlier one. While the connection is broken the library buffers the reply.
     *
     * @throws Unreachable when there is no connection
     */
    void reply(Message to, Reply reply) {
        Connection current;
        synchronized (this) {
            current = connection;
        }
        if (current == null) {
            throw new Unreachable("there is no connection to NATS");
        }
        try {
            rights.publishes(to.getReplyTo());
            current.publish(to.getReplyTo(), reply.text.getBytes(US_ASCII));
        } catch (IllegalStateException refused) {
            throw new Unreachable("NATS refuses the reply: " + refused.getMessage(), refused);
        }
    }

    /** Replies to a message of JetStream. */
    enum Reply {
        /** The message was processed. */
        ACKNOWLEDGED("+ACK"),
        /** The message should be delivered again at once. */
        RETURNED("-NAK"),
        /** Processing takes longer, so the message must not be delivered again yet. */
        IN_PROGRESS("+WPI");

        private final String text;

        Reply(String text) {
            this.text = text;
        }
    }

    private String remedy() {
        if (isAuthError()) {
            return " (%s): see GDD_NATS_USER, GDD_NATS_TOKEN or GDD_NATS_CREDENTIALS"
                    .formatted(lastError);
        }
        return isEncrypted
                ? "; see GDD_NATS_TRUST, and GDD_NATS_TLS_CERTIFICATE if it asks for a client"
                        + " certificate"
                : "";
    }

    private synchronized boolean recordError(String next) {
        var isNew = !next.equals(lastError);
        lastError = next;
        return isNew;
    }

    /**
     * Checks that a message with its headers is not larger than the server allows. Does not wait
     * for a connection, because only the caller knows how long it may.
     *
     * @throws Unreachable when there is no connection
     */
    void requireSize(Message message) {
        var maxPayload = connection(Duration.ZERO).getMaxPayload();
        var headers = message.getHeaders();
        var size = message.getData().length + (headers == null ? 0 : headers.serializedLength());
        if (maxPayload > 0 && size > maxPayload) {
            throw new IllegalArgumentException(
                    "the message has %s bytes, but NATS at %s takes %s: raise its max_payload"
                            .formatted(size, servers, maxPayload));
        }
    }

    /** Closes the connection; pending requests fail. Further calls do nothing. */
    @Override
    public void close() {
        Connection last;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            connected = false;
            last = connection;
            notifyAll();
        }
        workers.close();
        if (last != null) {
            try {
                // Sends buffered messages, such as acknowledgements, before the end.
                last.flush(awaitFlushable());
            } catch (TimeoutException unreachable) {
                LOG.log(
                        Level.DEBUG,
                        "NATS did not confirm the last messages before closing",
                        unreachable);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            closeQuietly(last);
        }
    }

    /** Waits while the connection is being restored; returns the time that is left. */
    private synchronized Duration awaitFlushable() throws InterruptedException, TimeoutException {
        var end = Ticker.system().nanos() + timeout.toNanos();
        for (var left = timeout.toNanos(); left > 0; left = end - Ticker.system().nanos()) {
            if (isFlushable
                    || connection == null
                    || connection.getStatus() == Connection.Status.CLOSED) {
                return Duration.ofNanos(left);
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        throw new TimeoutException("the connection was not restored in time");
    }

    private static void closeQuietly(Connection last) {
        var isInterrupted = Thread.interrupted();
        try {
            last.close();
        } catch (InterruptedException stopped) {
            isInterrupted = true;
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Logs the errors that the library reports. */
    private final class Errors implements ErrorListener {
        @Override
        public void errorOccurred(Connection from, String error) {
            var level = !rights.report(error) && recordError(error) ? Level.WARNING : Level.DEBUG;
            LOG.log(level, "NATS at {0} reports: {1}", servers, error);
        }

        @Override
        public void exceptionOccurred(Connection from, Exception failure) {
            LOG.log(Level.DEBUG, "NATS at " + servers, failure);
        }

        @Override
        public void slowConsumerDetected(Connection from, io.nats.client.Consumer slow) {
            LOG.log(
                    Level.WARNING,
                    "messages arrive faster than they are processed: NATS has dropped {0} so far",
                    slow.getDroppedCount());
        }
    }
}
