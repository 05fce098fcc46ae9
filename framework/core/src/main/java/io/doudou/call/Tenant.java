package io.doudou.call;

import io.doudou.api.Api;
import io.doudou.fault.Fault;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The customer whose data the current work may see, in a product that serves several
 * (multi-tenancy). Immutable.
 *
 * <p>A request has the tenant of its verified {@link Caller}, and passes it on to its calls,
 * events, tasks and streams. Work without a caller names its tenant:
 *
 * <pre>{@code
 * Tenant.of("acme").run(() -> invoices.insert(invoice));
 * long total = Tenant.ALL.call(invoices::countAll);
 * }</pre>
 */
@Api
public final class Tenant {
    /**
     * Stands for every tenant: tables show the rows of all. It stays in this service, so calls and
     * events made with it have no tenant.
     */
    public static final Tenant ALL = new Tenant("*");

    /** Safe in a header and in an SQL literal. */
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:@/|+=-]{0,127}");

    private final String id;

    private Tenant(String id) {
        this.id = id;
    }

    /**
     * The tenant with this id. Case matters.
     *
     * @throws IllegalArgumentException unless the id is an ASCII letter or digit, followed by up to
     *     127 of these or of {@code ._:@/|+=-}
     */
    public static Tenant of(String id) {
        if (!isId(id)) {
            throw new IllegalArgumentException(
                    "a tenant's id must be an ASCII letter or digit, followed by up to 127 of these"
                            + " or of ._:@/|+=-");
        }
        return new Tenant(id);
    }

    static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /**
     * The tenant of the current work, which may be {@link #ALL}.
     *
     * @throws Fault 403 {@code tenant.missing} in a request without a tenant
     * @throws IllegalStateException in other work without one
     */
    public static Tenant current() {
        var scope = CallScope.current();
        var tenant = Attribution.of(scope).tenant();
        if (tenant != null) {
            return tenant;
        }
        if (scope.hasCaller()
                && !scope.requestId().isEmpty()
                && !scope.caller().equals(Caller.PROGRAM)) {
            throw new Fault(
                    403,
                    "tenant.missing",
                    "This operation requires a login that belongs to a tenant.");
        }
        var missing =
                new IllegalStateException(
                        "this work has no tenant: run it with Tenant.of(id).run(...), or across all"
                            + " with Tenant.ALL.run(...); for events and tasks from before tenants,"
                            + " set GDD_EVENTS_TENANT"
                                + (scope.hasCaller()
                                        ? ""
                                        : "; a thread that works for a handler gets its tenant from"
                                                + " Parallel.executor()"));
        if (DetachedTasks.isCurrent()) {
            // The exception may go into a future that the program never reads.
            System.getLogger(Tenant.class.getName())
                    .log(Level.ERROR, "refused: " + missing.getMessage(), missing);
        }
        throw missing;
    }

    /** The tenant of the current work; empty if it has none. */
    public static Optional<Tenant> find() {
        return Optional.ofNullable(Attribution.of(CallScope.current()).tenant());
    }

    /** Its id; {@code *} for {@link #ALL}. */
    public String id() {
        return id;
    }

    /** Runs work for this tenant, with the same caller. Check the caller's rights first. */
    public void run(Runnable work) {
        call(() -> {
            work.run();
            return this;
        });
    }

    /** Like {@link #run}, for work that has a result. A lazy {@code Stream} keeps this tenant. */
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        var scope = CallScope.current();
        return Attribution.of(scope).withTenant(this).in(scope).<R, X>call(work);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Tenant that && id.equals(that.id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return id;
    }
}
