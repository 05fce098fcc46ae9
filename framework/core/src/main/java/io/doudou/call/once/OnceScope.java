package io.doudou.call.once;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.CallScope;
import io.doudou.work.Work;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * One attempt of a call or an event that takes effect once. It gives the calls and events of its
 * threads the keys that they had in earlier attempts, on any node. Nodes of different releases must
 * derive the same keys. Thread-safe.
 */
public final class OnceScope {

    private static final Work.Key<OnceScope> CURRENT = new Work.Key<>();
    private static final Work.Key<Boolean> IS_GUARDED = new Work.Key<>();
    private static final Pattern DERIVED =
            Pattern.compile(
                    "\\p{XDigit}{8}-\\p{XDigit}{4}-8\\p{XDigit}{3}-\\p{XDigit}{4}-\\p{XDigit}{12}");

    private static final AtomicBoolean HAS_RUN = new AtomicBoolean();

    private final Thread thread = Thread.currentThread();
    private final String name;
    private final Seed seed;
    private final Supplier<String> tenant;
    private final boolean derivesKeys;
    private final Consumer<String> warnings;
    private final Map<List<String>, CallSlots> calls = new LinkedHashMap<>();
    private final Map<UUID, Integer> events = new HashMap<>();

    /** The first call with {@code @Once} of each service. */
    private final Map<String, String> firstCalls = new HashMap<>();

    private final Set<String> warningsOfFailure = new LinkedHashSet<>();

    /**
     * The same in each attempt.
     *
     * @param key a hash of the stored key, which is as secret as that
     * @param arguments a hash of them
     */
    public record Seed(byte[] key, byte[] arguments) {}

    /**
     * @param name of the handler, for messages
     * @param tenant returns that of the current thread
     * @param derivesKeys false for a project with earlier defaults, which gets warnings instead
     * @param warnings drops those that it has logged before
     */
    public OnceScope(
            String name,
            Seed seed,
            Supplier<String> tenant,
            boolean derivesKeys,
            Consumer<String> warnings) {
        this.name = name;
        this.seed = seed;
        this.tenant = tenant;
        this.derivesKeys = derivesKeys;
        this.warnings = warnings;
    }

    public static Optional<OnceScope> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Whether any attempt has begun in this process, for a client that knows no application. */
    public static boolean hasRun() {
        return HAS_RUN.get();
    }

    /** Whether the key of a call has the form of those that an attempt derives. */
    public static boolean isDerived(String key) {
        return DERIVED.matcher(key).matches();
    }

    /** Runs the attempt. */
    public <T> T call(Callable<T> work) throws Exception {
        HAS_RUN.set(true);
        return CURRENT.call(this, work::call);
    }

    /** Runs the attempts of an event that takes effect once, and what follows their commit. */
    public static <T> T guarding(Callable<T> attempts) throws Exception {
        return IS_GUARDED.call(true, attempts::call);
    }

    /** Whether the current work is of such an event. */
    public static boolean isGuarded() {
        return IS_GUARDED.get() != null;
    }

    /** Runs work that is rolled back with the attempt, and so needs no derived keys. */
    public static <T> T outside(Supplier<T> work) {
        return CURRENT.call(null, work::get);
    }

    /** The id for the program's own use. No key can be computed from it. */
    public UUID id() {
        return derive("id " + HexFormat.of().formatHex(seed.arguments()));
    }

    /** The keys for the calls of one route; empty if they are random. */
    public synchronized Optional<CallSlots> slots(String route) {
        if (!derivesKeys) {
            warnings.accept(
                    "%s calls %s with a new key in each attempt, so that may take effect twice: pass a key of your own (the same in each attempt from doudou.defaults 0.5.0 on)"
                            .formatted(name, route));
            return Optional.empty();
        }
        // The called service keeps the keys of callers and tenants apart, so it could not tell that
        // they were swapped.
        var series =
                List.of(
                        route,
                        CallScope.current().caller().isKnown()
                                ? CallScope.current().caller().name()
                                : "",
                        tenant.get());
        IntFunction<String> keys =
                slot -> derive("call " + slot + " " + String.join("\n", series)).toString();
        return Optional.of(calls.computeIfAbsent(series, _ -> new CallSlots(keys, thread)));
    }

    /** Reports a call that another attempt would run again. */
    public void noteUnsafeCall(String route) {
        warnings.accept(
                "%s takes effect once, but calls %s, which another attempt would run again: give that method @Once, or @Idempotent if a repeat does no harm, or publish an event through the outbox"
                        .formatted(name, route));
    }

    /** Remembers a call that has succeeded, and may have changed the data of a service. */
    public synchronized void noteWrite(String service, String route, boolean isOnce) {
        var first = firstCalls.get(service);
        if (first != null && !first.equals(route)) {
            warningsOfFailure.add(
                    "%s has failed after it had called %s and then %s of %s. If the second call undoes the first, a retry gets the first one's stored result without its effect: return a result instead of throwing"
                            .formatted(name, first, route, service));
        } else if (isOnce && derivesKeys) {
            firstCalls.put(service, route);
        }
    }

    /** Reports the calls that the attempt may have undone before it was rolled back. */
    public synchronized void noteFailure() {
        warningsOfFailure.forEach(warnings);
    }

    /**
     * The id of an event that does not wait for the commit. Equal events are told apart by their
     * number.
     */
    public synchronized UUID eventId(byte[] body) {
        warnings.accept(
                name
                        + " takes effect once, but publishes without the outbox of its database, so"
                        + " the event is sent even if the work is rolled back: publish through that"
                        + " outbox");
        if (!derivesKeys) {
            return UUID.randomUUID();
        }
        var content = derive(body);
        return derive("event " + content + " " + events.merge(content, 1, Integer::sum));
    }

    /** The routes at which an earlier attempt has made a call that this one has not repeated. */
    public synchronized List<String> divergedRoutes() {
        return calls.entrySet().stream()
                .filter(it -> it.getValue().hasForeignCall())
                .map(it -> it.getKey().getFirst())
                .toList();
    }

    private UUID derive(String purpose) {
        return derive(purpose.getBytes(UTF_8));
    }

    /** A UUID of version 8 (RFC 9562), from a hash. */
    private UUID derive(byte[] purpose) {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            digest.update(seed.key());
            var hash = ByteBuffer.wrap(digest.digest(purpose));
            return new UUID(
                    (hash.getLong() & ~0xF000L) | 0x8000L, (hash.getLong() >>> 2) | Long.MIN_VALUE);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
