package io.doudou.gateway.login;

import io.doudou.http.Access;
import io.doudou.http.AccessOptions;
import io.doudou.http.Filter;
import io.doudou.http.LoginScheme;
import io.doudou.http.Surface;
import io.doudou.http.text.ServiceList;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The gateway's part of access control. It refuses callers that have not logged in, and leaves
 * roles to the service, which has to check them for its other callers anyway.
 *
 * @param logins empty if callers cannot log in at the gateway; it then refuses nobody
 */
public record LoginRelay(Settings settings, List<LoginScheme> logins) {

    /** The rule that the gateway enforces for a method that declares this one. */
    public Access access(Optional<Access> declared) {
        return logins.isEmpty()
                ? Access.ANYONE
                : declared.orElseGet(() -> settings.get(AccessOptions.DEFAULT).access());
    }

    /**
     * The last filter before a request is sent to a service.
     *
     * @param hasFixedAddress whether a setting names its address, as for a third party
     */
    public Filter filter(String service, boolean hasFixedAddress) {
        var listed = ServiceList.of(settings.get(AccessOptions.FORWARD));
        // An address is listed by its host and port, whatever its path is.
        var name = hasFixedAddress ? service.split("/", 2)[0] : service;
        var isTrusted = listed.isUnset() ? !hasFixedAddress : listed.has(name);
        var credentials =
                new CredentialFilter(isTrusted, keys("header"), keys("query"), keys("cookie"));
        if (isTrusted || !hasFixedAddress) {
            return logins.isEmpty() ? Surface.Mount.NO_FILTER : credentials;
        }
        boolean withholds = StricterRule.THIRD_PARTIES.binds(settings);
        var others = new ThirdPartyFilter(name, withholds);
        if (logins.isEmpty()) {
            return withholds ? inTurn(others, credentials) : others;
        }
        return inTurn(credentials, others);
    }

    private static Filter inTurn(Filter first, Filter second) {
        return (request, next) -> first.filter(request, passed -> second.filter(passed, next));
    }

    private Set<String> keys(String part) {
        return logins.stream()
                .map(LoginScheme::document)
                .filter(scheme -> part.equals(scheme.get("in")))
                .map(scheme -> String.valueOf(scheme.get("name")))
                .collect(Collectors.toUnmodifiableSet());
    }
}
