package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;

class CertificateTest {

    @TempDir private Path folder;

    @Test
    void itIsSignedByItsOwnKeyAndHasAllNames() throws Exception {
        var made = Certificate.make(folder, "DNS:a,ip:::1,uri:spiffe://b/c,email:d@e");
        try (var in = Files.newInputStream(made.certificate())) {
            var read =
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509").generateCertificate(in);
            read.verify(read.getPublicKey());
            assertThat("" + read.getSubjectAlternativeNames())
                    .isEqualTo("[[2, a], [7, 0:0:0:0:0:0:0:1], [6, spiffe://b/c], [1, d@e]]");
        }
    }

    @Test
    void aNameWithoutItsKindIsRefused() {
        assertThatIOException()
                .isThrownBy(() -> Certificate.make(folder, "localhost"))
                .withMessageContaining("localhost is no dns:");
    }
}
