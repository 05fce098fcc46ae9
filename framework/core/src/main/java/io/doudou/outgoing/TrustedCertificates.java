package io.doudou.outgoing;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.pem.PemFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;

import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The authorities in a PEM file, which is read again for a new connection when it has changed.
 * Thread-safe.
 */
final class TrustedCertificates {

    private static final Logger LOG = System.getLogger(TlsContexts.class.getName());

    private final String setting;
    private final String path;
    private final boolean withJdk;

    // Guarded by this.
    private X509ExtendedTrustManager current;
    private FileTime writtenAt;

    /**
     * @param file if it is not set, only the JDK's authorities are trusted
     * @param withJdk whether they are trusted beside those of the file
     * @throws IllegalArgumentException naming the option, if its file is unusable
     */
    TrustedCertificates(Settings settings, Option<String> file, boolean withJdk) {
        this.setting = file.key();
        this.path = settings.get(file);
        this.withJdk = withJdk;
        this.writtenAt = writtenAt();
        this.current = read();
    }

    synchronized X509ExtendedTrustManager current() {
        var now = writtenAt();
        if (!now.equals(writtenAt)) {
            writtenAt = now;
            try {
                current = read();
            } catch (IllegalArgumentException unusable) {
                LOG.log(
                        Level.WARNING,
                        "the previous trusted certificates stay in use; " + unusable.getMessage());
            }
        }
        return current;
    }

    private FileTime writtenAt() {
        try {
            return path.isBlank()
                    ? FileTime.fromMillis(0)
                    : Files.getLastModifiedTime(Path.of(path));
        } catch (IOException unreadable) {
            return FileTime.fromMillis(0);
        }
    }

    private X509ExtendedTrustManager read() {
        try {
            return manager(path.isBlank() ? null : store());
        } catch (IOException | GeneralSecurityException unusable) {
            throw new IllegalArgumentException(
                    "%s is \"%s\", but must be a PEM file with certificates: %s"
                            .formatted(setting, path, unusable.getMessage()),
                    unusable);
        }
    }

    private KeyStore store() throws IOException, GeneralSecurityException {
        var trusted = new ArrayList<>(List.of(PemFiles.certificates(Path.of(path))));
        if (trusted.isEmpty()) {
            throw new IOException("there is no certificate in it");
        }
        if (withJdk) {
            trusted.addAll(List.of(manager(null).getAcceptedIssuers()));
        }
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (var each : trusted) {
            store.setCertificateEntry("trusted-" + store.size(), each);
        }
        return store;
    }

    /**
     * @param store null for the JDK's trust store
     */
    private static X509ExtendedTrustManager manager(@Nullable KeyStore store)
            throws GeneralSecurityException {
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return (X509ExtendedTrustManager) trust.getTrustManagers()[0];
    }
}
