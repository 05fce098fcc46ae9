package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallerEntriesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop:hunter2:reader\ncron:other:reader admin",
                "shop:hunter2\r\ncron:other:admin",
                "shop:hunter2:reader # was admin",
                "shop:hunter2:reader\n#was admin",
                "#shop:hunter2:admin,\ncron:other"
            })
    void aForgottenCommaOrACommentIsRefusedWithoutShowingTheKey(String text) {
        assertThatThrownBy(() -> keys(text))
                .hasMessageContaining("entry 1 of GDD_LOGIN_API_KEYS")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aCertificateDoesNotGetTheRolesOfTheNextLine() {
        var settings =
                Settings.none().with(LoginOptions.CERTIFICATES, "shop=reader\ncron=reader admin");
        assertThatThrownBy(() -> CertificateAuthenticator.of(settings))
                .hasMessageContaining("comma");
    }

    @Test
    void linesWithCommasAndWrappedRolesAreAccepted() {
        var keys = keys("shop:#one:books:read,\r\ncron:two:reader\n  admin,\n");
        assertThat(keys.find("#one").orElseThrow().roles()).containsOnly("books:read");
        assertThat(keys.find("two").orElseThrow().roles()).containsOnly("reader", "admin");
    }

    private static Secrets keys(String text) {
        return Secrets.of(Settings.none().with(LoginOptions.API_KEYS, text), LoginOptions.API_KEYS);
    }
}
