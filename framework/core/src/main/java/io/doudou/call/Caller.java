package io.doudou.call;

import io.doudou.api.Api;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The authenticated user or program (the principal) on whose behalf a call is made. Immutable, and
 * part of the {@link CallScope}: handlers get it from {@link #current}.
 *
 * <p>{@code toString} never shows the credentials, which typed clients may forward to other
 * services.
 */
@Api
public final class Caller {

    /** The anonymous caller. */
    public static final Caller UNKNOWN =
            new Caller("", Set.of(), Map.of(), null, null, null, null, false);

    /**
     * The program itself: the caller of jobs and event receivers. Calls to other services made as
     * this caller have the program's own credentials, so check the user's rights first:
     *
     * <pre>{@code
     * Caller.PROGRAM.run(() -> archive.postEntry(entry));
     * }</pre>
     *
     * <p>It has no name and no roles, and is not {@linkplain #isKnown known}: the called service
     * learns these from the credentials. Copies, such as those of {@link #withRoles}, are not the
     * program.
     *
     * <p>Compare it with {@code equals}. With the defaults 0.8.0, requests, jobs and receivers have
     * an equal caller, whose {@link #run} does not declare a task the program's own work.
     */
    public static final Caller PROGRAM =
            new Caller("", Set.of(), Map.of(), null, null, null, null, false);

    /** The program within a request, an event or a job. A task that gets it may belong to those. */
    static final Caller IMPLIED_PROGRAM =
            new Caller("", Set.of(), Map.of(), null, null, null, null, false);

    private final String name;
    private final Set<String> roles;
    private final Map<String, Object> claims;
    private final @Nullable Function<String, Optional<Object>> further;
    private final @Nullable String authorization;
    private final @Nullable Instant expiry;
    private final @Nullable Tenant tenant;

    /** Whether it has got its roles in another tenant. */
    final boolean hasMovedRoles;

    private Caller(
            String name,
            Set<String> roles,
            Map<String, Object> claims,
            @Nullable Function<String, Optional<Object>> further,
            @Nullable String authorization,
            @Nullable Instant expiry,
            @Nullable Tenant tenant,
            boolean hasMovedRoles) {
        this.hasMovedRoles = hasMovedRoles;
        this.tenant = tenant;
        this.name = name;
        this.roles = roles;
        this.claims = claims;
        this.further = further;
        this.authorization = authorization;
        this.expiry = expiry;
    }

    /**
     * Creates a caller without roles.
     *
     * @param name its stable identifier: the subject of a token, or a user name
     */
    public static Caller named(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name of a caller must not be empty");
        }
        return new Caller(name, Set.of(), Map.of(), null, null, null, null, false);
    }

    /**
     * The caller of the current call; {@link #UNKNOWN} if it is anonymous, {@link #PROGRAM} in a
     * job or an event receiver. Never null.
     *
     * <p>A thread that was started without {@link Parallel} has no caller, and gets a warning. Code
     * that may run on any thread, such as that of a log, asks {@link CallScope#caller}.
     *
     * @throws IllegalStateException in such a task on the common pool, as of a parallel stream,
     *     with the defaults 0.6.0 or later; with 0.7.0 also on a thread that a request has created,
     *     and with 0.8.0 in any pool
     */
    public static Caller current() {
        var scope = CallScope.current();
        if (scope.requestId().isEmpty() && !scope.hasCaller()) {
            MissingCaller.OF_PROCESS.report();
        }
        return scope.caller();
    }

    /** Returns a copy with exactly these roles. */
    public Caller withRoles(String... others) {
        return withRoles(new LinkedHashSet<>(Arrays.asList(others)));
    }

    /** Returns a copy with exactly these roles. */
    public Caller withRoles(Set<String> others) {
        return new Caller(
                name, Set.copyOf(others), claims, further, authorization, expiry, tenant, false);
    }

    /**
     * Returns a copy with exactly these claims.
     *
     * @param others strings, numbers, booleans, and lists and maps of these
     */
    public Caller withClaims(Map<String, Object> others) {
        var kept = new HashMap<String, Object>();
        others.forEach((key, value) -> {
            // A JSON null counts as an absent claim.
            if (value != null) {
                kept.put(key, value);
            }
        });
        return new Caller(
                name, roles, Map.copyOf(kept), null, authorization, expiry, tenant, hasMovedRoles);
    }

    /**
     * Returns a copy whose {@link #claim} looks up the names that {@link #claims} lacks. For a
     * login that lists only some of its claims, as a browser session does.
     */
    public Caller withFurtherClaims(Function<String, Optional<Object>> lookUp) {
        return new Caller(
                name, roles, claims, lookUp, authorization, expiry, tenant, hasMovedRoles);
    }

    /**
     * Returns a copy with the {@code Authorization} header that typed clients send on the caller's
     * behalf to the services that {@code GDD_LOGIN_FORWARD} allows.
     */
    public Caller withAuthorization(String value) {
        return new Caller(name, roles, claims, further, value, expiry, tenant, hasMovedRoles);
    }

    /**
     * Returns a copy whose login ends at this moment. Streams that the caller has opened then end
     * with the fault {@code token.expired}.
     */
    public Caller withExpiry(Instant end) {
        return new Caller(name, roles, claims, further, authorization, end, tenant, hasMovedRoles);
    }

    /**
     * Returns a copy that belongs to a tenant.
     *
     * @throws IllegalArgumentException for {@link Tenant#ALL}, which only code can choose
     */
    public Caller withTenant(Tenant own) {
        if (own.equals(Tenant.ALL)) {
            throw new IllegalArgumentException(
                    "a caller belongs to one tenant: use Tenant.ALL.run for work across all");
        }
        boolean moves = tenant != null && !tenant.equals(own) && !roles.isEmpty();
        return new Caller(
                name, roles, claims, further, authorization, expiry, own, hasMovedRoles || moves);
    }

    /**
     * The tenant that the caller belongs to. {@link Tenant#current} is that of the current work.
     */
    public Optional<Tenant> tenant() {
        return Optional.ofNullable(tenant);
    }

    /** The subject or user name; empty for the anonymous caller. */
    public String name() {
        return name;
    }

    public Set<String> roles() {
        return roles;
    }

    public boolean hasRole(String role) {
        return roles.contains(role);
    }

    /** Whether the caller is authenticated. */
    public boolean isKnown() {
        return !name.isEmpty();
    }

    /** The other claims of the login, such as {@code email}. */
    public Map<String, Object> claims() {
        return claims;
    }

    /**
     * Returns a claim as a string; empty only if the login does not have it. A number has its
     * decimal digits, such as {@code 3}; a boolean, a list and a map are JSON.
     *
     * @throws IllegalStateException if its exact value is not known, as for a number beyond {@code
     *     long}
     */
    public Optional<String> claim(String key) {
        return Optional.ofNullable(claims.get(key))
                .or(() -> further == null ? Optional.empty() : further.apply(key))
                .map(value -> ClaimText.of(key, value));
    }

    /**
     * The secret {@code Authorization} value that identifies the caller to other services, if any.
     */
    public Optional<String> authorization() {
        return Optional.ofNullable(authorization);
    }

    /** When the caller's login ends; empty if it does not, as with a key or a password. */
    public Optional<Instant> expiry() {
        return Optional.ofNullable(expiry);
    }

    /**
     * Runs work as this caller; in-process calls made by it see the caller. For tests and for
     * background work.
     */
    public void run(Runnable work) {
        var _ =
                call(() -> {
                    work.run();
                    return this;
                });
    }

    /** Like {@link #run}, for work that has a result. */
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        return this == PROGRAM
                ? DetachedTasks.<R, X>asOwnWork(() -> DetachedTasks.callerOfOwnWork().bound(work))
                : this.<R, X>bound(work);
    }

    private <R, X extends Throwable> R bound(ScopedValue.CallableOp<? extends R, X> work) throws X {
        return CallScope.current().with(this).<R, X>call(work);
    }

    private boolean isProgram() {
        return this == PROGRAM || this == IMPLIED_PROGRAM;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Caller that
                && isProgram() == that.isProgram()
                && name.equals(that.name)
                && roles.equals(that.roles)
                && claims.equals(that.claims)
                && Objects.equals(tenant, that.tenant);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        if (isProgram()) {
            return "this program";
        }
        return isKnown() ? name + " " + roles : "unknown caller";
    }
}
