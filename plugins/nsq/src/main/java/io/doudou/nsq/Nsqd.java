package io.doudou.nsq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Incidents;
import io.doudou.broker.Need;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.nsq.address.Address;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.option.Settings;
import io.doudou.plugin.FailoverClient;
import io.doudou.plugin.Trust;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** One nsqd: publishes to it, and asks it for its topics. Connects at first use. Thread-safe. */
final class Nsqd implements AutoCloseable {

    private static final String STATS =
            "/stats?format=json&include_clients=false&include_mem=false";

    /** How long a publisher relies on what the server has told of a topic. */
    private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

    private static final int RECENT_MAX = 1000;

    private final Address address;
    private final Dialer dialer;
    private final Incidents incidents;
    private final Ticker ticker;
    private final Http http;
    private final Map<String, Recent> recent = new ConcurrentHashMap<>();
    private final ReentrantLock connecting = new ReentrantLock();
    private volatile @Nullable Connection publishing;
    private volatile Optional<Address> announced = Optional.empty();
    private volatile boolean isClosed;

    private record Recent(TopicStats stats, long nanos) {}

    Nsqd(Address address, Dialer dialer, Incidents incidents, Settings settings, Ticker ticker) {
        this.address = address;
        this.dialer = dialer;
        this.incidents = incidents;
        this.ticker = ticker;
        this.http =
                new Http("nsqd", "http://" + address.host() + ":" + address.httpPort(), settings);
    }

    Dialer dialer() {
        return dialer;
    }

    Connection connect() throws IOException {
        return dialer.open(address);
    }

    /**
     * Publishes as {@link Broker#publish} does.
     *
     * @throws IllegalArgumentException when the message is too large for this server
     */
    void publish(String topic, byte[] body, Duration timeout) {
        var right = Need.right("publish", "the topic " + topic);
        try {
            send(connection(right, timeout), Wire.command("PUB " + topic, body), timeout);
            incidents.met(right);
        } catch (Refusal refusal) {
            if (refusal.isOfSize()) {
                throw new IllegalArgumentException(
                        "%s refuses a message of %s: %s; raise its --max-msg-size"
                                .formatted(this, topic, refusal.getMessage()),
                        refusal);
            }
            throw failure(refusal, right);
        } catch (Connection.NotExecuted unsent) {
            throw failure(unsent, right);
        } catch (IOException | TimeoutException lost) {
            var reason = lost instanceof IOException ? lost.getMessage() : "timed out";
            throw new Unknown(
                    "%s did not confirm a message of %s (%s)".formatted(this, topic, reason), lost);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while publishing to " + topic, stopped);
        }
    }

    /** One caller's short deadline is no reason to end the connection of all. */
    private void send(Connection connection, byte[] command, Duration timeout)
            throws IOException, InterruptedException, TimeoutException {
        try {
            connection.request(command, timeout);
        } catch (TimeoutException late) {
            if (timeout.compareTo(dialer.timeout()) >= 0) {
                connection.close();
            }
            throw late;
        }
    }

    private Connection connection(Need right, Duration timeout) throws InterruptedException {
        var known = publishing;
        if (known != null && known.isOpen()) {
            return known;
        }
        if (!connecting.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new Unreachable(this + " does not respond");
        }
        try {
            return reconnect();
        } catch (IOException failure) {
            throw failure(failure, right);
        } finally {
            connecting.unlock();
        }
    }

    private Connection reconnect() throws IOException {
        var connection = publishing;
        if (connection == null || !connection.isOpen()) {
            connection = connect().start(_ -> {});
            publishing = connection;
        }
        if (isClosed) {
            connection.close();
        }
        return connection;
    }

    /** The exception for a command that had no effect, and that needs this right. */
    Unreachable failure(IOException cause, Need right) {
        if (cause instanceof Refusal refusal) {
            var text = "%s refuses: %s%s".formatted(this, refusal.getMessage(), refusal.remedy());
            return refusal.isUnauthorized()
                    ? new Unreachable(
                            text + "; " + right, incidents.unmet(right, refusal).getCause())
                    : new Unreachable(text, refusal);
        }
        var hint = Trust.hint(cause, NsqOptions.TRUST, NsqOptions.TLS_CERTIFICATE);
        return new Unreachable(
                "%s cannot be reached (%s)%s"
                        .formatted(
                                this,
                                cause.getMessage(),
                                hint.isEmpty()
                                        ? "; start it, or check GDD_NSQ_ADDRESS or GDD_NSQ_LOOKUPD"
                                        : hint),
                cause);
    }

    List<TopicStats> topics() {
        return topics(STATS);
    }

    Optional<TopicStats> topic(String name) {
        return topics(STATS + "&topic=" + name).stream().findFirst();
    }

    private List<TopicStats> topics(String path) {
        return http.get(path).objects("topics").stream().map(TopicStats::of).toList();
    }

    long backlog(String topic, String channel) {
        return topic(topic).map(it -> it.backlog(channel)).orElse(0L);
    }

    /** Whether the topic exists and passes a test; a yes may be a second old. */
    boolean has(String topic, Predicate<TopicStats> test) {
        var known = recent.get(topic);
        if (known != null
                && ticker.nanos() - known.nanos() < FRESH_NANOS
                && test.test(known.stats())) {
            return true;
        }
        if (recent.size() >= RECENT_MAX) {
            recent.clear();
        }
        var stats = topic(topic);
        stats.ifPresent(it -> recent.put(topic, new Recent(it, ticker.nanos())));
        return stats.filter(test).isPresent();
    }

    /** The address under which nsqlookupd lists it; empty until it has responded once. */
    Optional<Address> announced() {
        try {
            announced = Optional.of(addressIn(http.get("/info")));
        } catch (Unreachable away) {
            // The last answer holds.
        }
        return announced;
    }

    /** How many messages of each topic and channel it keeps only in memory. */
    String memoryQueueSize() {
        return new String(http.send("GET", "/config/mem_queue_size"), UTF_8).strip();
    }

    void createChannel(String topic, String channel) {
        http.send("POST", "/topic/create?topic=" + topic);
        http.send("POST", "/channel/create?topic=" + topic + "&channel=" + channel);
        recent.remove(topic);
    }

    void deleteChannel(String topic, String channel) {
        http.send(
                "POST",
                "/channel/delete?topic="
                        + FailoverClient.encoded(topic)
                        + "&channel="
                        + FailoverClient.encoded(channel));
    }

    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(publishing).ifPresent(Connection::close);
        http.close();
    }

    @Override
    public String toString() {
        return "nsqd at " + address;
    }

    /** The address by which an nsqd describes itself, to nsqlookupd and at {@code /info}. */
    static Address addressIn(Json server) {
        var host = server.text("broadcast_address");
        return new Address(
                host.contains(":") ? "[" + host + "]" : host,
                (int) server.number("tcp_port"),
                (int) server.number("http_port"));
    }
}
