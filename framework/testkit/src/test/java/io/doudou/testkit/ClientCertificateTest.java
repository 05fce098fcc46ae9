package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.Trust;
import io.doudou.plugin.pem.PemFiles;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;

/** The client certificates of {@link Trust}. */
@Tag("thorough")
class ClientCertificateTest {

    private static final Option<String> TRUST = Option.text("X_TRUST", "");
    private static final Option<String> CERTIFICATE = Option.text("X_TLS_CERTIFICATE", "");
    private static final Option<String> KEY = Option.text("X_TLS_KEY", "");

    @TempDir private static Path folder;
    private static Certificate server;
    private static Certificate ann;
    private static Certificate bob;

    @BeforeAll
    static void makeCertificates() throws Exception {
        server = Certificate.make(folder, "ip:127.0.0.1");
        ann = Certificate.client(folder, "ann");
        bob = Certificate.client(folder, "bob, jr");
    }

    @Test
    void aRenewedCertificateIsPresentedOnceBothFilesAreReplaced() throws Exception {
        var certificate = Files.copy(ann.certificate(), folder.resolve("tls.crt"));
        var key = Files.copy(ann.key(), folder.resolve("tls.key"));
        var client = context(certificate, key);
        assertThat(userOf(client)).isEqualTo("CN=ann");
        replace(certificate, bob.certificate());
        assertThat(userOf(client)).isEqualTo("CN=ann");
        replace(key, bob.key());
        assertThat(userOf(client)).isEqualTo("CN=bob\\, jr");
    }

    @Test
    void oneFileMayHoldTheKeyAndTheCertificate() throws Exception {
        var text = Files.readString(ann.key()) + Files.readString(ann.certificate());
        var both = Files.writeString(folder.resolve("both.pem"), text);
        assertThat(userOf(context(both, both))).isEqualTo("CN=ann");
    }

    @Test
    void aMissingOrWrongFileNamesItsSetting() throws IOException {
        assertThatThrownBy(() -> context(ann.certificate(), ""))
                .hasMessageStartingWith("X_TLS_CERTIFICATE is set, but X_TLS_KEY is not");
        assertThatThrownBy(() -> context("", ann.key()))
                .hasMessageStartingWith("X_TLS_KEY is set, but X_TLS_CERTIFICATE is not");
        assertThatThrownBy(() -> context(ann.key(), ann.key()))
                .hasMessageStartingWith("X_TLS_CERTIFICATE is");
        assertThatThrownBy(() -> context(ann.certificate(), bob.key()))
                .hasMessageStartingWith("X_TLS_KEY is")
                .hasMessageEndingWith("belongs to another certificate");
        var text = Files.readString(ann.key());
        assertThatThrownBy(() -> context(ann.certificate(), text))
                .hasMessage("X_TLS_KEY holds PEM text, but must be the name of a file")
                .hasNoCause();
    }

    @Test
    void theHintNamesTheSideThatRefused() {
        var distrusting = Trust.context(Settings.none(), TRUST);
        assertThat(Trust.hint(catchThrowable(() -> userOf(distrusting)), TRUST, CERTIFICATE))
                .isEqualTo("; see X_TRUST");
        var refused = new SSLHandshakeException("Received fatal alert: bad_certificate");
        assertThat(Trust.hint(new IOException(refused), TRUST, CERTIFICATE))
                .endsWith("see X_TLS_CERTIFICATE");
        assertThat(Trust.hint(new IOException("reset"), TRUST, CERTIFICATE)).isEmpty();
    }

    private static void replace(Path file, Path source) throws IOException {
        Files.copy(source, file, REPLACE_EXISTING);
        Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
    }

    private static SSLContext context(Object certificate, Object key) {
        var settings =
                Settings.none()
                        .with(TRUST, server.certificate().toString())
                        .with(CERTIFICATE, certificate.toString())
                        .with(KEY, key.toString());
        return Trust.context(settings, TRUST, CERTIFICATE, KEY);
    }

    /** The name that a server sees after a handshake in memory. */
    private static String userOf(SSLContext context) throws Exception {
        var client = context.createSSLEngine("127.0.0.1", 1);
        client.setUseClientMode(true);
        var other = serverContext().createSSLEngine();
        other.setUseClientMode(false);
        other.setNeedClientAuth(true);
        var toServer = ByteBuffer.allocate(1 << 16);
        var toClient = ByteBuffer.allocate(1 << 16);
        for (int step = 0; step < 20; step++) {
            advance(client, toClient, toServer);
            advance(other, toServer, toClient);
        }
        return other.getSession().getPeerPrincipal().getName();
    }

    private static SSLContext serverContext() throws Exception {
        var password = new char[0];
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        var chain = PemFiles.certificates(server.certificate());
        store.setKeyEntry("server", PemFiles.key(server.key()), password, chain);
        store.setCertificateEntry("ann", PemFiles.certificates(ann.certificate())[0]);
        store.setCertificateEntry("bob", PemFiles.certificates(bob.certificate())[0]);
        var keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, password);
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static void advance(SSLEngine engine, ByteBuffer in, ByteBuffer out)
            throws SSLException {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
        in.compact();
        var task = engine.getDelegatedTask();
        if (task != null) {
            task.run();
        }
    }
}
