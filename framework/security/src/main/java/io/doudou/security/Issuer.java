package io.doudou.security;

import static java.util.Objects.requireNonNull;

import com.nimbusds.jose.jwk.JWKSet;

import io.doudou.fault.Fault;
import io.doudou.health.Check;
import io.doudou.health.Resource;
import io.doudou.health.warm.Warmable;
import io.doudou.option.Settings;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.doudou.time.pace.TokenBucket;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * An issuer of tokens, with its discovery document and its key set. The keys are fetched again now
 * and then, and when a token names an unknown key. While the issuer does not respond, the known
 * keys stay valid. Thread-safe.
 *
 * <p>Nimbus has similar key sources, but they use the system clock and a single rate limit: if the
 * issuer was down at startup, they would reject callers for half a minute longer.
 */
final class Issuer implements Resource, Warmable {

    private static final Logger LOG = System.getLogger(Issuer.class.getName());

    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(4);

    /** Older keys are not used before the issuer was asked, which may have removed one. */
    private static final Duration AGE_MAX = Duration.ofMinutes(5);

    /** How many times in a row tokens with unknown keys can make this program fetch the key set. */
    private static final int FETCH_BURST = 5;

    private static final Duration FETCH_INTERVAL = Duration.ofSeconds(10);

    /** The time between two attempts to reach an issuer that has never responded. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final String label;
    private final IssuerNames names;
    private final String url;
    private final IssuerAddresses addresses;
    private final String keysUrl;
    private final String tokenFile;

    /** Present if this service is the issuer; it may be unable to reach its own public URL. */
    private final Optional<JWKSet> ownKeys;

    private final IssuerConnection connection;
    private final Ticker ticker;
    private final ReentrantLock fetching = new ReentrantLock();
    private final TokenBucket fetchLimit;
    private final TokenBucket retryLimit;
    private final Workers workers;
    private final AtomicBoolean refreshing = new AtomicBoolean();
    private volatile @Nullable CachedKeys cached;
    private volatile @Nullable Map<String, Object> discovery;

    /** By key id, the issuer for which Entra's key set reserves a key. */
    private volatile Map<String, String> keyIssuers = Map.of();

    private Issuer(String label, Settings settings, Ticker ticker) {
        this.label = label;
        this.names = IssuerNames.of(settings);
        this.url = names.url();
        this.addresses = IssuerAddresses.of(url, settings);
        this.keysUrl = settings.get(LoginOptions.KEY_SET);
        this.tokenFile = settings.get(LoginOptions.TOKEN_FILE);
        this.ownKeys =
                label.isEmpty()
                        ? SigningKeys.of(settings).map(SigningKeys::published)
                        : Optional.empty();
        this.connection = IssuerConnection.of(settings);
        this.ticker = ticker;
        this.workers = new Workers(ticker);
        this.fetchLimit = new TokenBucket(FETCH_BURST, FETCH_INTERVAL.toNanos(), ticker.nanos());
        this.retryLimit = new TokenBucket(1, RETRY_INTERVAL.toNanos(), ticker.nanos());
    }

    /** The main issuer. */
    static Issuer of(Settings settings, Ticker ticker) {
        return new Issuer("", settings, ticker);
    }

    /** One of the {@link OtherIssuers}. */
    static Issuer labelled(String label, Settings settings, Ticker ticker) {
        return new Issuer(label, settings, ticker);
    }

    /**
     * The known keys. An old set is fetched again in the background, and an outdated one at once.
     *
     * @throws IOException when the issuer has never responded
     */
    JWKSet keys() throws IOException {
        var current = cached;
        if (current == null) {
            return firstKeys();
        }
        if (isOutdated(current)) {
            return renewed(current);
        }
        if (ticker.nanos() - current.nanos() > REFRESH_INTERVAL.toNanos()
                && refreshing.compareAndSet(false, true)) {
            new Refresh().worker.start();
        }
        return current.keys();
    }

    private boolean isOutdated(CachedKeys keys) {
        return ticker.nanos() - keys.nanos() > AGE_MAX.toNanos();
    }

    private JWKSet renewed(CachedKeys outdated) throws IOException {
        try {
            return withFetchLock(() -> {
                if (isOutdated(requireNonNull(cached))) {
                    fetchOrKeep();
                }
                return requireNonNull(cached).keys();
            });
        } catch (InterruptedIOException ended) {
            throw ended;
        } catch (IOException slow) {
            // The thread that is fetching reports it.
            return outdated.keys();
        }
    }

    /**
     * Refetches the keys because a token names an unknown one. Returns the same keys if the rate
     * limit is reached or the issuer does not respond.
     */
    JWKSet refetchKeys(JWKSet keys) throws IOException {
        return withFetchLock(() -> {
            var current = cached;
            if (current != null && current.keys() != keys) {
                return current.keys();
            }
            if (fetchLimit.tryTake(ticker.nanos())) {
                fetchOrKeep();
            }
            return keys();
        });
    }

    /** The address of an endpoint in the discovery document, such as {@code token_endpoint}. */
    String endpoint(String name) throws IOException {
        if (discovery().get(name) instanceof String address) {
            return addresses.endpoint(name, address);
        }
        throw new IOException("the discovery document of " + url + " has no " + name);
    }

    /** Like {@link #endpoint}, for one that an issuer need not have. */
    Optional<String> optionalEndpoint(String name) throws IOException {
        return discovery().get(name) instanceof String address
                ? Optional.of(addresses.endpoint(name, address))
                : Optional.empty();
    }

    /** Whether clients must send their secret in the form; Basic authentication is the default. */
    boolean wantsSecretInForm() throws IOException {
        return discovery().get("token_endpoint_auth_methods_supported") instanceof List<?> methods
                && methods.contains("client_secret_post")
                && !methods.contains("client_secret_basic");
    }

    /** Whether the key with this id, or any key if there is none, may sign for a token's tenant. */
    boolean maySign(@Nullable String keyId, Map<String, Object> claims) {
        return keyIssuers.entrySet().stream()
                .filter(key -> keyId == null || key.getKey().equals(keyId))
                .allMatch(key -> names.maySign(key.getValue(), claims));
    }

    /** The response to callers while an issuer that they depend on does not respond. */
    static Fault unreachable() {
        return new Fault(
                503,
                "issuer.unreachable",
                "The issuer of tokens cannot be reached; the service's log says why.");
    }

    /** Empty for the main issuer. */
    String label() {
        return label;
    }

    IssuerNames names() {
        return names;
    }

    IssuerConnection connection() {
        return connection;
    }

    private JWKSet firstKeys() throws IOException {
        return withFetchLock(() -> {
            var current = cached;
            if (current != null) {
                return current.keys();
            }
            if (!retryLimit.tryTake(ticker.nanos())) {
                throw new IOException(url + " has not responded yet");
            }
            return fetch();
        });
    }

    /** One thread at a time fetches the keys; the others wait, but not for ever. */
    private JWKSet withFetchLock(Fetch fetch) throws IOException {
        try {
            if (!fetching.tryLock(connection.timeout().toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException(url + " is slow to respond");
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the keys");
        }
        try {
            return fetch.keys();
        } finally {
            fetching.unlock();
        }
    }

    @FunctionalInterface
    private interface Fetch {
        JWKSet keys() throws IOException;
    }

    private void fetchOrKeep() {
        try {
            fetch();
        } catch (IOException failure) {
            var current = cached;
            // A cancelled request says nothing about the issuer.
            if (current != null && !Thread.currentThread().isInterrupted()) {
                cached = new CachedKeys(current.keys(), ticker.nanos());
            }
            LOG.log(
                    Level.WARNING,
                    "the keys of {0} cannot be fetched; keeping the known keys: {1}",
                    url,
                    failure.getMessage());
        }
    }

    private JWKSet fetch() throws IOException {
        if (ownKeys.isPresent()) {
            cached = new CachedKeys(ownKeys.get(), ticker.nanos());
            return ownKeys.get();
        }
        var address = keysUrl.isEmpty() ? endpoint("jwks_uri") : keysUrl;
        try {
            var document = get(address);
            var keys = JWKSet.parse(document);
            keyIssuers = keyIssuers(document);
            var current = cached;
            // An equal set stays the same object, so that cached callers stay valid.
            var kept = current != null && current.keys().equals(keys) ? current.keys() : keys;
            cached = new CachedKeys(kept, ticker.nanos());
            return kept;
        } catch (ParseException broken) {
            throw new IOException(address + " has no set of keys: " + broken.getMessage(), broken);
        }
    }

    private static Map<String, String> keyIssuers(Map<String, Object> keySet) {
        var issuers = new HashMap<String, String>();
        if (keySet.get("keys") instanceof List<?> keys) {
            for (var each : keys) {
                if (each instanceof Map<?, ?> key && key.get("issuer") instanceof String issuer) {
                    issuers.put(String.valueOf(key.get("kid")), issuer);
                }
            }
        }
        return Map.copyOf(issuers);
    }

    /** Reads the token file for each request, because Kubernetes replaces it. */
    private Map<String, Object> get(String address) throws IOException {
        if (tokenFile.isEmpty()) {
            return connection.get(address, Optional.empty());
        }
        var setting = LoginOptions.TOKEN_FILE.key();
        if (url.startsWith("https:") && !address.startsWith("https:")) {
            throw new IOException(
                    address + " has no TLS, which the token of " + setting + " needs");
        }
        String token;
        try {
            token = Files.readString(Path.of(tokenFile)).strip();
        } catch (IOException unreadable) {
            throw new IOException(setting + " cannot be read: " + unreadable, unreadable);
        }
        if (!token.matches("\\p{Graph}+")) {
            throw new IOException(setting + " is " + tokenFile + ", which must hold one token");
        }
        return connection.get(address, Optional.of("Bearer " + token));
    }

    private Map<String, Object> discovery() throws IOException {
        var document = discovery;
        if (document == null) {
            var address = addresses.discovery();
            document = discover(address);
            if (!names.discovered().equals(document.get("issuer"))) {
                throw new IOException(
                        "%s is about the issuer \"%s\", but %s is \"%s\""
                                .formatted(
                                        address,
                                        document.get("issuer"),
                                        LoginOptions.ISSUER.key(),
                                        url));
            }
            discovery = document;
        }
        return document;
    }

    /** A key set at another address suggests that this program cannot reach the public one. */
    private Map<String, Object> discover(String address) throws IOException {
        try {
            return get(address);
        } catch (IOException failure) {
            if (failure instanceof InterruptedIOException
                    || keysUrl.isEmpty()
                    || !address.startsWith(addresses.outer())) {
                throw failure;
            }
            throw new IOException(
                    "%s; if this program reaches the issuer at another address, set %s"
                            .formatted(failure.getMessage(), LoginOptions.INTERNAL_URL.key()),
                    failure);
        }
    }

    /** Fails only until the keys are first fetched; optional, as only tokens depend on them. */
    @Override
    public List<Check> checks() {
        return List.of(Check.ping(named("login"), this::keys).optional());
    }

    @Override
    public void warmUp() throws IOException, ParseException {
        SampleToken.verifyWith(keys());
    }

    @Override
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    @Override
    public void close() {
        workers.close();
    }

    @Override
    public String toString() {
        return "the issuer " + url;
    }

    private String named(String name) {
        return label.isEmpty() ? name : name + "-" + label;
    }

    private record CachedKeys(JWKSet keys, long nanos) {}

    /** Fetches the keys once in the background; again only after an unexpected failure. */
    private final class Refresh {
        private final Worker worker =
                workers.create(named("login-keys"), this::run).atEnd(() -> refreshing.set(false));

        private void run() {
            fetchOrKeep();
            worker.close();
        }
    }
}
