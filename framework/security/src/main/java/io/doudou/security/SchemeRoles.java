package io.doudou.security;

import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.Authenticator;
import io.doudou.http.LoginScheme;
import io.doudou.http.Request;
import io.doudou.http.Response;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Gives the caller a role for each security scheme that its request satisfies, so that {@code
 * RolesAllowed} can require a scheme, and {@code scope:NAME} for each scope of a token. The first
 * credential still identifies the caller. Immutable.
 *
 * @param login the authenticator that identifies the caller
 * @param later the authenticators after it, which the application skips once it has a caller
 */
record SchemeRoles(Authenticator login, List<Authenticator> later) implements Authenticator {

    private static final ClaimsReader SCOPES = new ClaimsReader(List.of(), List.of("scope", "scp"));

    /** Wraps each of the authenticators, in the order in which they are tried. */
    static List<Authenticator> around(List<Authenticator> logins) {
        var all = List.copyOf(logins);
        return IntStream.range(0, all.size())
                .<Authenticator>mapToObj(
                        i -> new SchemeRoles(all.get(i), all.subList(i + 1, all.size())))
                .toList();
    }

    @Override
    public Optional<Caller> authenticate(Request request) throws Exception {
        var caller = login.authenticate(request);
        if (caller.isEmpty()) {
            return caller;
        }
        var roles = new HashSet<>(caller.get().roles());
        roles.addAll(granted(login, caller.get()));
        for (var other : later) {
            accepted(other, request).ifPresent(second -> roles.addAll(granted(other, second)));
        }
        return Optional.of(caller.get().withRoles(roles));
    }

    /** The roles that belong to a credential rather than to its owner. */
    private static List<String> granted(Authenticator login, Caller owner) {
        var roles = new ArrayList<String>();
        role(login).ifPresent(roles::add);
        SCOPES.roles(owner.claims()).forEach(scope -> roles.add("scope:" + scope));
        owner.roles().stream()
                .filter(role -> role.startsWith("scope:") || role.startsWith("scheme:"))
                .forEach(roles::add);
        return roles;
    }

    /** A wrong second credential grants no role, and the first one stays valid. */
    private static Optional<Caller> accepted(Authenticator other, Request request)
            throws Exception {
        try {
            return other.authenticate(request);
        } catch (Fault refused) {
            return Optional.empty();
        }
    }

    private static Optional<String> role(Authenticator login) {
        return login.scheme()
                .map(LoginScheme::document)
                .map(scheme ->
                        scheme.containsKey("in")
                                ? scheme.get("in") + ":" + scheme.get("name")
                                : scheme.get("scheme"))
                .map(Object::toString);
    }

    @Override
    public Optional<Response> invite(Request request) {
        return login.invite(request);
    }

    @Override
    public Optional<LoginScheme> scheme() {
        return login.scheme();
    }
}
