package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

/** A setting or an entry that can have no effect is reported. */
class IdleSettingsTest {

    @AutoClose private final Services services = new Services();

    @ParameterizedTest
    @CsvSource({
        "GDD_LOGIN_AUDIENCE, library, GDD_LOGIN_ISSUER",
        "GDD_LOGIN_CERTIFICATES, shop=admin, GDD_HTTP_TLS_CLIENT_TRUST",
        "GDD_LOGIN_BROWSER_SESSION, 5m, GDD_LOGIN_BROWSER"
    })
    void aSettingOfALoginThatIsOffIsNamed(String key, String value, String needed) {
        try (var warnings = new Warnings(LoginExtension.class)) {
            services.plain(Map.of("GDD_LOGIN_API_KEYS", "shop:k1", key, value));

            assertThat(warnings.lines())
                    .anyMatch(line -> line.startsWith(key + " has no effect without " + needed));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GDD_LOGIN_API_KEYS, 'shop:k1:reader,cron:k1:admin'",
        "GDD_RATE_ROUTES, 'GET /who=1/s,GET /who=99/h'"
    })
    void anEntryThatALaterOneWouldHideIsRefused(String key, String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> services.plain(Map.of(key, value)).serve(Who.routes()).start())
                .withMessageContaining(key)
                .withMessageNotContaining("k1");
    }
}
