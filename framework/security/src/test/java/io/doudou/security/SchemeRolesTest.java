package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.Caller;
import io.doudou.http.Access;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Callers get a role for each valid credential, if the setting asks for that. */
class SchemeRolesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | Authorization,Bearer k1,api_key,k1     | [librarian]
                    true  | Authorization,Bearer k1                | [bearer, librarian]
                    true  | api_key,k1                             | [header:api_key, librarian]
                    true  | Authorization,Basic YWRhOnB3           | [basic, librarian]
                    true  | Authorization,Bearer k1,api_key,k2     | [bearer, header:api_key, librarian]
                    true  | Authorization,Bearer k1,api_key,wrong  | [bearer, librarian]
                    true  | Authorization,Bearer wrong,api_key,k1  | login.wrong
                    """)
    void eachValidCredentialGrantsTheRoleOfItsScheme(String isOn, String headers, String expected)
            throws Exception {
        var settings =
                Map.of(
                        "GDD_LOGIN_SCHEME_ROLES", isOn,
                        "GDD_LOGIN_API_KEY_IN", "bearer, header api_key",
                        "GDD_LOGIN_API_KEYS", "shop:k1:librarian,cron:k2:admin",
                        "GDD_LOGIN_PASSWORDS", "ada:pw:librarian");
        var routes = Greeter.routes(_ -> new TreeSet<>(Caller.current().roles()).toString());
        try (var services = new Services()) {
            var service = services.plain(settings).serve(routes).start();
            var response = services.get(service, "/greet?times=1", headers.split(",", -1));
            assertThat(response.body()).contains(expected);
        }
    }

    @Test
    void aRuleMayRequireSeveralKeysOrScopesTogether() throws Exception {
        var settings =
                Map.of(
                        "GDD_LOGIN_SCHEME_ROLES",
                        "true",
                        "GDD_LOGIN_API_KEY_IN",
                        "header X-App, header X-User",
                        "GDD_LOGIN_API_KEYS",
                        "shop:k1:scheme:app,ada:k2:scheme:user");
        var rule =
                Access.roles(
                        "header:X-App && header:X-User && scheme:app && scheme:user",
                        "scope:read && scope:admin");
        try (var services = new Services()) {
            var service = services.application(settings).serve(Who.routes().allowing(rule)).start();
            var statuses = new ArrayList<Integer>();
            for (var headers :
                    List.of(
                            "X-App,k1,X-User,k2",
                            bearer(services, "admin read"),
                            "X-App,k1",
                            "X-App,k1,X-User,k1",
                            bearer(services, "read"))) {
                statuses.add(services.get(service, "/who", headers.split(",", -1)).statusCode());
            }

            assertThat(statuses).containsExactly(200, 200, 403, 403, 403);
        }
    }

    private static String bearer(Services services, String scope) {
        return "Authorization,Bearer "
                + services.issuer()
                        .token(
                                Map.of("sub", "ada", "aud", "library", "scope", scope),
                                Duration.ofHours(1));
    }
}
