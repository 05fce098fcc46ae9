package io.doudou.call;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

class CredentialNamesTest {

    @Test
    void namesThatAreSecretInSettingsAndColumnsAreSecretInMetadata() {
        assertThat(List.of("passwd", "db_pwd", "private-key", "signingKey", "KEY_PASSPHRASE"))
                .allMatch(CallScope::isCredential);
        assertThat(List.of("page-token", "idempotency-key", "boarding-pass"))
                .noneMatch(CallScope::isCredential);
    }
}
