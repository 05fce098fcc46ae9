package io.doudou.app;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.http.AccessOptions;
import io.doudou.http.Attempt;
import io.doudou.http.CallFilter;
import io.doudou.http.ClientOptions;
import io.doudou.http.Outgoing;
import io.doudou.http.Routes;
import io.doudou.http.client.Clients;
import io.doudou.http.text.RemoteScope;
import io.doudou.http.text.ServiceList;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.system.ServiceIdentities;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which credential an outgoing call carries. The clients apply the same rule to the
 * certificate of their connections. Thread-safe.
 *
 * <p>The decision follows from the caller and the service, never from a missing token: a call has
 * the program's rights only if its caller is {@link Caller#PROGRAM}, or if a setting names the
 * service.
 */
final class CallCredentials implements CallFilter {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    private static final String AUTHORIZATION = "Authorization";
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    private final Settings settings;
    private final Thread startThread;
    private final ServiceList fallback;
    private final boolean hasCertificate;
    private final AllTenantsCalls allTenants;
    private final Set<String> clients = ConcurrentHashMap.newKeySet();
    private final Set<String> explained = ConcurrentHashMap.newKeySet();

    // Written before the application starts.
    private volatile @Nullable ProgramCredentials program;
    private volatile @Nullable ServiceIdentities identities;
    private volatile boolean hasLogin;
    private volatile boolean isChecked;
    private volatile boolean hasCallers;
    private volatile boolean hasStandIns;

    /** What a call carries. */
    private enum Credential {
        /** Only the login that is configured for a service that is not told of callers. */
        OF_SERVICE,
        OF_CALLER,
        OF_PROGRAM,
        NONE
    }

    /**
     * @param startThread runs the program's start-up code
     */
    CallCredentials(Settings settings, Thread startThread) {
        this.settings = settings;
        this.startThread = startThread;
        this.fallback = ServiceList.of(settings.get(AccessOptions.PROGRAM_FALLBACK));
        this.hasCertificate = !settings.get(ClientOptions.OWN_CERTIFICATE).isEmpty();
        this.allTenants = new AllTenantsCalls(settings);
    }

    /** Whether any call can have a credential. */
    boolean isEnabled() {
        return hasCertificate || setsHeaders();
    }

    /** Whether calls need this filter. */
    boolean setsHeaders() {
        return hasLogin || program != null || identities != null;
    }

    /** Notes that the application serves or forwards requests. */
    void expectCallers() {
        hasCallers = true;
    }

    /** Notes that the application is in a test, where third parties have no addresses. */
    void expectStandIns() {
        hasStandIns = true;
    }

    /** Whether the current thread does the program's own work while it has no caller. */
    boolean isOwnThread() {
        return !hasCallers || Thread.currentThread().equals(startThread);
    }

    /** Notes that the application authenticates its callers. */
    void enableForwarding() {
        hasLogin = true;
    }

    void use(ProgramCredentials credentials) {
        program = credentials;
    }

    void use(ServiceIdentities own) {
        identities = own;
    }

    boolean hasLogin() {
        return hasLogin;
    }

    /**
     * The caller of a call that is made now. Start-up code has the program's credentials, if any.
     */
    Caller caller() {
        var scope = CallScope.current();
        var hasCredential = program != null || hasCertificate || identities != null;
        return hasCredential && !scope.hasCaller() && Thread.currentThread().equals(startThread)
                ? Caller.PROGRAM
                : scope.caller();
    }

    /** Notes that the program has a client for a service. */
    void noteClient(String service) {
        if (!isChecked) {
            clients.add(Registry.addressKey(service));
        }
    }

    /**
     * Warns of list entries that may be misspelt. They cannot be refused, because a program may
     * create a client at any time.
     */
    void checkLists(List<Routes> served) {
        served.forEach(routes -> noteClient(routes.service()));
        isChecked = true;
        warnOfUnknown(
                AccessOptions.FORWARD,
                "a service with an address that is not listed gets no token, but its own login for"
                        + " every caller");
        warnOfUnknown(
                AccessOptions.PROGRAM_FALLBACK,
                "a service that is not listed gets no credential for callers without a token");
    }

    private void warnOfUnknown(Option<String> list, String consequence) {
        for (var name : ServiceList.of(settings.get(list)).names()) {
            if (!clients.contains(Registry.addressKey(name)) && !hasAddress(name)) {
                LOG.log(
                        Level.WARNING,
                        "{0} lists {1}, but this program has no client or address of that name so"
                                + " far; check the spelling: {2}",
                        list.key(),
                        name,
                        consequence);
            }
        }
    }

    @Override
    public void around(Attempt attempt, Runnable next) {
        var caller = caller();
        var service = attempt.service();
        if (actsAsProgram(caller, service)) {
            identify(attempt);
        }
        nameTenant(attempt);
        switch (credential(caller, service)) {
            case OF_SERVICE -> withServiceLogin(attempt, next);
            case OF_CALLER -> {
                if (!hasStandIns || !RemoteScope.isActive()) {
                    allTenants.check(service, attempt.request());
                }
                if (attempt.request().headers().first(AUTHORIZATION).isEmpty()) {
                    attempt.header(AUTHORIZATION, caller.authorization().orElseThrow());
                }
                if (fallback.has(service)) {
                    withServiceLogin(attempt, next);
                } else {
                    next.run();
                    if (settings.text(Registry.addressKey(service) + "_LOGIN").isPresent()) {
                        explainRefusal(attempt, "the caller's token replaces the service's login");
                    }
                }
            }
            case OF_PROGRAM -> {
                asProgram(attempt, next);
                if (attempt.status() == UNAUTHORIZED && caller.equals(Caller.PROGRAM)) {
                    explainMissingLogin(attempt);
                }
            }
            case NONE -> {
                next.run();
                if (attempt.request().headers().first(AUTHORIZATION).isEmpty()) {
                    explainRefusal(attempt, whyNoToken(caller));
                }
            }
        }
        if (!isThirdParty(service)) {
            explainMissingContext(service, attempt.method(), attempt.status());
        }
    }

    /** Checks a call that passes its caller on in this process, unless a stand-in takes it. */
    void checkTenant(String service, Outgoing request) {
        if (!RemoteScope.isActive()) {
            allTenants.check(service, request);
        }
    }

    /** A program that has only a client certificate needs this filter in place of the whole. */
    Optional<CallFilter> ofCertificate() {
        CallFilter filter =
                (attempt, next) -> {
                    if (!setsHeaders()) {
                        nameTenant(attempt);
                    }
                    next.run();
                };
        return hasCertificate ? Optional.of(filter) : Optional.empty();
    }

    private void nameTenant(Attempt attempt) {
        var tenant = Attribution.of(CallScope.current()).sentTenant();
        if (tenant.isPresent() && !isThirdParty(attempt.service())) {
            attempt.header(Attribution.TENANT_HEADER, tenant.get().id());
        }
    }

    /** Whether a call of this caller is meant to have the program's rights. */
    boolean actsAsProgram(Caller caller, String service) {
        return caller.equals(Caller.PROGRAM)
                || (caller.authorization().isEmpty() && fallback.has(service));
    }

    /** Adds the program's identity, unless the service may belong to a third party. */
    void identify(Attempt attempt) {
        var own = identities;
        var service = attempt.service();
        if (own != null && !isThirdParty(service)) {
            own.tokenFor(service)
                    .ifPresent(token -> attempt.header(ServiceIdentities.HEADER, token));
        }
    }

    /** Makes an attempt with the login of its service, or else the program's token. */
    void asProgram(Attempt attempt, Runnable next) {
        withServiceLogin(attempt, () -> withToken(attempt, next));
    }

    private Credential credential(Caller caller, String service) {
        if (!hasLogin) {
            return Credential.OF_SERVICE;
        }
        if (!AccessOptions.forwardsTo(service, settings)) {
            // Only an address marks a third party, which knows nothing of this program's callers.
            return hasAddress(service) || actsAsProgram(caller, service)
                    ? Credential.OF_SERVICE
                    : Credential.NONE;
        }
        if (caller.authorization().isPresent()) {
            return Credential.OF_CALLER;
        }
        return actsAsProgram(caller, service) ? Credential.OF_PROGRAM : Credential.NONE;
    }

    private boolean isThirdParty(String service) {
        return hasAddress(service) && !AccessOptions.forwardsTo(service, settings);
    }

    private boolean hasAddress(String service) {
        return Clients.fixedAddresses(service, settings).isPresent();
    }

    void withServiceLogin(Attempt attempt, Runnable next) {
        var credentials = program;
        if (credentials == null) {
            next.run();
        } else {
            credentials.withServiceLogin(attempt, next);
        }
    }

    private void withToken(Attempt attempt, Runnable next) {
        var credentials = program;
        if (credentials == null) {
            next.run();
        } else {
            credentials.withToken(attempt, next);
        }
    }

    /** Logs once for each method, because a fallback of the program may hide the refusal. */
    void explainMissingContext(String service, String method, int status) {
        if ((status == UNAUTHORIZED || status == FORBIDDEN)
                && !CallScope.current().hasCaller()
                && !isOwnThread()
                && explained.add(service + "." + method)) {
            LOG.log(
                    Level.WARNING,
                    "{0} of {1} has refused a call from a thread that has no caller: start the task"
                        + " with Parallel.executor(), or wrap its pool with Parallel.on(pool); for"
                        + " work of the program itself, use Caller.PROGRAM.run",
                    method,
                    service);
        }
    }

    private static String whyNoToken(Caller caller) {
        if (caller.authorization().isPresent()) {
            return AccessOptions.FORWARD.key()
                    + " does not list the service for the caller's token";
        }
        return "the caller has no token";
    }

    /** Says once for each service that the program has nothing to log in with. */
    private void explainMissingLogin(Attempt attempt) {
        var setting = Registry.addressKey(attempt.service()) + "_LOGIN";
        if (attempt.request().headers().first(AUTHORIZATION).isEmpty()
                && settings.text(setting).orElse("").isBlank()
                && explained.add(setting)) {
            LOG.log(
                    Level.WARNING,
                    "{0} of {1} requires a login, but an event receiver, job or task has no token"
                        + " of a caller, and this program has no login of its own there; in a"
                        + " system, admit it with @RolesAllowed(\"service:NAME\"); otherwise set"
                        + " {2}=header X-API-Key KEY here and GDD_LOGIN_API_KEYS=NAME:KEY in {1},"
                        + " or get a token from your issuer with GDD_LOGIN_CLIENT_ID",
                    attempt.method(),
                    attempt.service(),
                    setting);
        }
    }

    /** Says once for each service and reason why the program's credentials were not sent. */
    private void explainRefusal(Attempt attempt, String reason) {
        if (attempt.status() == UNAUTHORIZED
                && program != null
                && CallScope.current().hasCaller()
                && explained.add(attempt.service() + " " + reason)) {
            LOG.log(
                    Level.WARNING,
                    "{0} of {1} requires a login, but was called without credentials of this"
                            + " program, because {2}; to call with its rights, use"
                            + " Caller.PROGRAM.run or GDD_LOGIN_PROGRAM_FALLBACK",
                    attempt.method(),
                    attempt.service(),
                    reason);
        }
    }
}
