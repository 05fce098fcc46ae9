package io.doudou.http.dispatch;

import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.Access;
import io.doudou.http.Request;
import io.doudou.system.ServiceIdentities;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Admits the programs of the system to the routes that name them. An identity counts for no other
 * route, and no other login grants its role.
 *
 * @param services the names under which this application is called
 */
public record ServiceCallers(ServiceIdentities identities, Set<String> services) {

    /** The program that has made a request, if the rule admits it. */
    Optional<Caller> admitted(Access access, Request request) {
        if (!(access instanceof Access.Roles)) {
            return Optional.empty();
        }
        return signer(request)
                .map(ServiceIdentities.ROLE::concat)
                .map(role -> Caller.named(role).withRoles(role))
                .filter(access::allows);
    }

    /** The program that has signed a request. */
    Optional<String> signer(Request request) {
        return request.headers()
                .first(ServiceIdentities.HEADER)
                .flatMap(token -> identities.signer(token, services));
    }

    /** The caller of another login, which must not pass for a program of the system. */
    Caller checked(Caller caller) {
        if (isOfProgram(caller.name())) {
            throw new Fault(401, "login.reserved", "The name of this login belongs to a service.");
        }
        for (var role : caller.roles()) {
            if (isOfProgram(role)) {
                return caller.withRoles(
                        caller.roles().stream()
                                .filter(it -> !isOfProgram(it))
                                .collect(Collectors.toSet()));
            }
        }
        return caller;
    }

    /**
     * The caller of a call from within this process. There too, an identity counts only for roles.
     */
    Caller inherited(Caller caller, Access access) {
        return caller.isKnown() && isOfProgram(caller.name()) && !(access instanceof Access.Roles)
                ? Caller.UNKNOWN
                : caller;
    }

    boolean isOfProgram(String name) {
        return name.startsWith(ServiceIdentities.ROLE)
                && identities.knows(name.substring(ServiceIdentities.ROLE.length()));
    }
}
