package io.doudou.http.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.Trust;
import io.doudou.plugin.pem.PemFiles;
import io.doudou.testkit.Certificate;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

@Tag("thorough")
class PemFilesTest {

    @TempDir private static Path folder;
    private static PrivateKey rsa;

    @BeforeAll
    static void findPrimesOnce() throws GeneralSecurityException {
        rsa = key("RSA");
    }

    private static PrivateKey key(String algorithm) throws GeneralSecurityException {
        return KeyPairGenerator.getInstance(algorithm).generateKeyPair().getPrivate();
    }

    private static Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "key", ".pem"), text);
    }

    private static String pem(String what, byte[] bytes) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(what, Base64.getMimeEncoder().encodeToString(bytes), what);
    }

    @Test
    void certificatesAreFoundAmongOtherBlocksUnlessOneIsCut() throws Exception {
        var made = Certificate.make(Files.createTempDirectory(folder, "made"), "ip:127.0.0.1");
        var der = PemFiles.certificates(made.certificate())[0].getEncoded();
        var trusted = pem("TRUSTED CERTIFICATE", Arrays.copyOf(der, der.length + 2));
        var mixed =
                pem("PUBLIC KEY", new byte[9])
                        + trusted
                        + pem("DH PARAMETERS", new byte[9])
                        + pem("CERTIFICATE", der).indent(2);

        assertThat(PemFiles.certificates(file(mixed)))
                .hasSize(2)
                .allSatisfy(it -> assertThat(it.getEncoded()).isEqualTo(der));
        assertThatThrownBy(() -> PemFiles.certificates(file(mixed + trusted.substring(0, 100))))
                .hasMessageContaining("ends within a certificate");
    }

    @Test
    void keysOfAllKindsAreReadAsOpenSslWritesThemToday() throws Exception {
        for (var key : List.of(rsa, key("EC"), key("Ed25519"))) {
            assertThat(PemFiles.key(file(pem("PRIVATE KEY", key.getEncoded())))).isEqualTo(key);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void filesMayBeSavedAsEditorsOfWindowsDo(String charset) throws Exception {
        var made = Certificate.make(Files.createTempDirectory(folder, "made"), "ip:127.0.0.1");
        var trusted = Option.text("TRUSTED", "");
        for (var file : List.of(made.certificate(), made.key())) {
            var text = "\uFEFF\r\n" + Files.readString(file).strip().replace("\n", "\r\n");
            Files.write(file, text.getBytes(charset));
        }
        var certificates = PemFiles.certificates(made.certificate());
        assertThat(certificates).hasSize(1);
        assertThat(PemFiles.isKeyPair(PemFiles.key(made.key()), certificates[0].getPublicKey()))
                .isTrue();
        var settings = Settings.none().with(trusted, made.certificate().toString());
        assertThat(Trust.context(settings, trusted)).isNotNull();
    }

    @Test
    void anOldRsaKeyIsRead() throws Exception {
        // PKCS #8 is a frame of 26 bytes around the older form, when that has 256 to 65535 bytes.
        var old = Arrays.copyOfRange(rsa.getEncoded(), 26, rsa.getEncoded().length);
        assertThat(PemFiles.key(file(pem("RSA PRIVATE KEY", old)))).isEqualTo(rsa);
    }

    @Test
    void anOldKeyOnACurveIsRead() throws Exception {
        var curves = KeyPairGenerator.getInstance("EC");
        curves.initialize(new ECGenParameterSpec("secp256r1"));
        var key = (ECPrivateKey) curves.generateKeyPair().getPrivate();
        // RFC 5915, 3: version 1, the number in 32 octets, the curve in [0].
        var old = "%064x".formatted(key.getS()) + "a00a06082a8648ce3d030107";
        var bytes = HexFormat.of().parseHex("3031" + "020101" + "0420" + old);
        var read = (ECPrivateKey) PemFiles.key(file(pem("EC PRIVATE KEY", bytes)));
        assertThat(read.getS()).isEqualTo(key.getS());
    }

    @Test
    void anInvalidKeyIsReported() throws IOException {
        var locked = file(pem("ENCRYPTED PRIVATE KEY", new byte[40]));
        assertThatThrownBy(() -> PemFiles.key(locked))
                .isInstanceOf(GeneralSecurityException.class)
                .hasMessageContaining("no private key without a password");
        var nonsense = file(pem("PRIVATE KEY", new byte[40]));
        assertThatThrownBy(() -> PemFiles.key(nonsense))
                .isInstanceOf(GeneralSecurityException.class);
    }
}
