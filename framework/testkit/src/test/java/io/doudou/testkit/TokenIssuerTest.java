package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;

import java.util.Base64;

/** The tokens of the issuer for tests. */
class TokenIssuerTest {

    @Test
    void aLineBreakInAClaimIsEscaped() {
        try (var issuer = TokenIssuer.start()) {
            var claims = issuer.token("a\nb", "shop").split("\\.")[1];

            assertThat(Base64.getUrlDecoder().decode(claims))
                    .asString(UTF_8)
                    .contains("\"sub\":\"a\\nb\"");
        }
    }
}
