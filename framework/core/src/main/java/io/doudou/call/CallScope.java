package io.doudou.call;

import io.doudou.api.Api;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;
import io.doudou.work.Cancellation;
import io.doudou.work.Work;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The context of the current call: deadline, request id, trace and metadata. Immutable. A handler's
 * outgoing calls inherit it, as do the tasks of {@link Parallel}. Scopes of different callers or
 * tenants are not equal.
 *
 * @param requestId identifies the request in the logs of all services; empty outside of a call
 * @param deadlineNanos when the work is cancelled, on the scale of {@link
 *     io.doudou.time.Ticker#nanos}; empty for no deadline
 * @param traceParent the W3C {@code traceparent} header, empty when the call is not traced
 * @param traceState the W3C {@code tracestate} header
 * @param metadata the key-value pairs that the caller sent; keys are case-insensitive. They travel
 *     on to every service and message, so {@linkplain #isCredential credentials} are left out
 */
@Api
public record CallScope(
        String requestId,
        OptionalLong deadlineNanos,
        Optional<String> traceParent,
        Optional<String> traceState,
        Map<String, String> metadata) {

    public CallScope {
        metadata = withoutCredentials(metadata);
    }

    /** Header names are case-insensitive, but baggage names must keep their spelling. */
    private static Map<String, String> withoutCredentials(Map<String, String> metadata) {
        if (metadata instanceof ScopeMetadata) {
            return metadata;
        }
        if (metadata.isEmpty()) {
            return Map.of();
        }
        var found = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        found.putAll(metadata);
        found.keySet().removeIf(CallScope::isCredential);
        return Collections.unmodifiableMap(found);
    }

    /** The scope outside of any call. */
    public static final CallScope NONE =
            new CallScope("", OptionalLong.empty(), Optional.empty(), Optional.empty(), Map.of());

    /**
     * Whether clients or gateways send credentials under this name, such as {@code Authorization},
     * {@code Cookie}, {@code X-API-Key} or {@code X-Forwarded-Access-Token}. Metadata never has
     * such a name.
     */
    public static boolean isCredential(String name) {
        return CredentialNames.matches(name);
    }

    /** A scope with only a request id, for logging outside of a handler, such as in a job. */
    public static CallScope named(String requestId) {
        return new CallScope(
                requestId, OptionalLong.empty(), Optional.empty(), Optional.empty(), Map.of());
    }

    /** The scope of the current thread; {@link #NONE} outside of a call. Never null. */
    public static CallScope current() {
        return Work.view(CallScope.class, CallState::view);
    }

    /**
     * The time until the deadline; zero when it has passed, empty without one.
     *
     * @param ticker the clock of the deadline
     */
    public Optional<Duration> remaining(Ticker ticker) {
        return deadlineNanos.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Duration.ofNanos(Math.max(0, deadlineNanos.getAsLong() - ticker.nanos())));
    }

    /** The time until the deadline, capped at {@code max}. */
    public Duration remaining(Ticker ticker, Duration max) {
        return remaining(ticker).filter(left -> left.compareTo(max) < 0).orElse(max);
    }

    /**
     * Returns a copy with one more metadata entry.
     *
     * @param name replaces an entry of the same name, ignoring case; the name of a {@linkplain
     *     #isCredential credential} is ignored with a warning
     */
    public CallScope with(String name, String value) {
        if (isCredential(name)) {
            System.getLogger(CallScope.class.getName())
                    .log(
                            Level.WARNING,
                            "the metadata {0} is not sent, because every service and message would"
                                    + " get this credential; send it with a setting such as"
                                    + " PETSTORE_LOGIN, a header parameter or a call filter",
                            name);
            return this;
        }
        var more = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        more.putAll(metadata);
        more.remove(name);
        more.put(name, value);
        var entries = Collections.unmodifiableMap(more);
        return CallState.copy(this, new ScopeMetadata(entries, ScopeMetadata.workOf(this)));
    }

    /** The authenticated caller; {@link Caller#UNKNOWN} for an anonymous call. */
    public Caller caller() {
        return CallState.of(this).caller();
    }

    /**
     * Whether the scope says on whose behalf it runs, be it an anonymous caller. Requests, jobs and
     * events do; a thread that has inherited no scope does not.
     */
    public boolean hasCaller() {
        return CallState.of(this).hasCaller();
    }

    /**
     * Whether the caller of the request has hung up, or its deadline has passed. A method that may
     * write is not interrupted then, and can ask this to leave out work. False outside of a
     * request.
     */
    public boolean hasCallerLeft() {
        var cancellation = Cancellation.of(ScopeMetadata.workOf(this));
        return cancellation != null && cancellation.hasCallerLeft();
    }

    /**
     * The name of the user who has caused this work: the caller of a request, or in an event
     * receiver the caller whose request led to the event. It grants no rights. Empty for anonymous
     * callers, jobs and delayed tasks.
     */
    public Optional<String> actor() {
        var name = caller().isKnown() ? caller().name() : Attribution.of(this).cause();
        return name.isEmpty() ? Optional.empty() : Optional.of(name);
    }

    /**
     * Returns a copy with another caller and its tenant. {@link Caller#PROGRAM} keeps tenant and
     * actor.
     */
    public CallScope with(Caller other) {
        if (hasCaller() && caller() == other) {
            return this;
        }
        return CallState.of(this).with(other).in(this);
    }

    /** Returns a copy with this timeout, unless the current deadline is earlier. */
    public CallScope within(Duration limit, Ticker ticker) {
        return until(ticker.nanos() + limit.toNanos());
    }

    /**
     * Returns a copy with this deadline, unless the current one is earlier.
     *
     * @param nanos on the scale of {@link io.doudou.time.Ticker#nanos}
     */
    public CallScope until(long nanos) {
        long end = Breakpoints.postpone(nanos);
        if (deadlineNanos.isPresent() && deadlineNanos.getAsLong() - end <= 0) {
            return this;
        }
        var deadline = OptionalLong.of(end);
        return new CallScope(requestId, deadline, traceParent, traceState, metadata);
    }

    /**
     * Runs {@code work} with this scope bound. A lazy {@code Stream} keeps its caller and tenant.
     */
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        DetachedTasks.watch();
        return ScopedSpliterator.keeping(this, CallState.workFor(this).<R, X>call(work));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CallScope that
                && requestId.equals(that.requestId)
                && deadlineNanos.equals(that.deadlineNanos)
                && traceParent.equals(that.traceParent)
                && traceState.equals(that.traceState)
                && metadata.equals(that.metadata)
                && caller().equals(that.caller())
                && actor().equals(that.actor())
                && Objects.equals(Attribution.of(this).tenant(), Attribution.of(that).tenant());
    }

    @Override
    public int hashCode() {
        return Objects.hash(requestId, deadlineNanos, caller(), Attribution.of(this).tenant());
    }
}
