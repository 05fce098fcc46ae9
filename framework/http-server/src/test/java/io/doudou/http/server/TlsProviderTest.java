package io.doudou.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.security.KeyPairGenerator;

/** OpenSSL is used only where it accepts the same certificates as the JDK. */
class TlsProviderTest {

    @ParameterizedTest
    @CsvSource({
        "RSA,1024,false",
        "EC,256,false",
        "EC,521,true",
        "Ed25519,255,true",
        "RSASSA-PSS,1024,true"
    })
    void rareKeysAndClientCertificatesNeedTheJdk(String kind, int bits, boolean isRare)
            throws Exception {
        var keys = KeyPairGenerator.getInstance(kind);
        keys.initialize(bits);
        var key = keys.generateKeyPair().getPrivate();

        assertThat(Tls.needsJdk(key, "")).isEqualTo(isRare);
        assertThat(Tls.needsJdk(key, "clients.pem")).isTrue();
    }
}
