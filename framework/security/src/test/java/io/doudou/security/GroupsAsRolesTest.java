package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Whether the groups of a token count as roles, by the project's defaults and its setting. */
class GroupsAsRolesTest {

    @AutoClose private static final Services SERVICES = new Services();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0.4.0 |              | admin  | ada [admin, reader] | 1
                    0.4.0 |              | reader | ada [reader]        | 0
                    0.4.0 | roles,groups | admin  | ada [admin, reader] | 0
                    0.4.0 | roles        | admin  | ada [reader]        | 0
                    0.5.0 |              | admin  | ada [reader]        | 0
                    0.5.0 | roles,groups | admin  | ada [admin, reader] | 0
                    """)
    void groupsAreRolesOnlyOnRequestOrWithAWarning(
            String defaults, String setting, String group, String caller, int warnings)
            throws Exception {
        var settings = new HashMap<>(Map.of("GDD_DEFAULTS", defaults));
        if (setting != null) {
            settings.put("GDD_LOGIN_ROLES", setting);
        }
        var service = SERVICES.application(settings).serve(Who.routes()).start();
        var claims = new HashMap<String, Object>(Map.of("sub", "ada", "aud", "library"));
        claims.putAll(Map.of("roles", List.of("reader"), "groups", List.of(group)));

        try (var log = new Warnings(TokenAuthenticator.class)) {
            for (int hours = 1; hours <= 2; hours++) {
                var token = "Bearer " + SERVICES.issuer().token(claims, Duration.ofHours(hours));
                assertThat(SERVICES.get(service, "/who", "Authorization", token).body())
                        .isEqualTo(caller);
            }

            assertThat(log.lines())
                    .hasSize(warnings)
                    .allMatch(it -> it.contains("GDD_LOGIN_ROLES"));
        }
    }
}
