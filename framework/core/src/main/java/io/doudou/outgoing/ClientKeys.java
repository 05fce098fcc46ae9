package io.doudou.outgoing;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.pem.PemFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Presents the client certificate in a pair of PEM files, and reads them again for a new connection
 * when they have changed. Thread-safe.
 */
final class ClientKeys extends X509ExtendedKeyManager {

    private static final Logger LOG = System.getLogger(ClientKeys.class.getName());

    private final NamedFile certificate;
    private final NamedFile key;

    // Guarded by this. A handshake asks for the key and for the chain by alias, in two calls, so
    // the previous pair stays for one that began before a renewal.
    private Pair current;
    private Pair previous;
    private List<FileTime> writtenAt;

    /**
     * @throws IllegalArgumentException naming the option whose file is missing or unusable
     */
    ClientKeys(Settings settings, Option<String> certificate, Option<String> key) {
        this.certificate = new NamedFile(certificate.key(), settings.get(certificate));
        this.key = new NamedFile(key.key(), settings.get(key));
        requireBoth(this.certificate, this.key);
        requireBoth(this.key, this.certificate);
        this.writtenAt = writtenAt();
        this.current = read(0);
        this.previous = current;
    }

    private static void requireBoth(NamedFile given, NamedFile other) {
        if (other.path().isBlank()) {
            throw new IllegalArgumentException(
                    "%s is set, but %s is not: a client certificate needs both"
                            .formatted(given.setting(), other.setting()));
        }
    }

    @Override
    public synchronized @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        renew();
        // The issuers are ignored: a server that refuses the only certificate says why.
        return List.of(keyTypes).contains(current.key().getAlgorithm()) ? current.alias() : null;
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return chooseClientAlias(keyTypes, issuers, null);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        var alias = chooseClientAlias(new String[] {keyType}, issuers, null);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return named(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return named(alias).key();
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }

    private synchronized Pair named(String alias) {
        return previous.alias().equals(alias) ? previous : current;
    }

    private void renew() {
        var now = writtenAt();
        if (now.equals(writtenAt)) {
            return;
        }
        writtenAt = now;
        try {
            var renewed = read(current.version() + 1);
            previous = current;
            current = renewed;
        } catch (IllegalArgumentException unusable) {
            LOG.log(
                    Level.WARNING,
                    "the previous client certificate stays in use; " + unusable.getMessage());
        }
    }

    private List<FileTime> writtenAt() {
        return List.of(certificate.writtenAt(), key.writtenAt());
    }

    private Pair read(int version) {
        var chain = readChain();
        try {
            var privateKey = PemFiles.key(Path.of(key.path()));
            if (!PemFiles.isKeyPair(privateKey, chain.getFirst().getPublicKey())) {
                throw new GeneralSecurityException("it belongs to another certificate");
            }
            return new Pair(version, privateKey, chain);
        } catch (IOException
                | GeneralSecurityException
                | IllegalArgumentException
                | IndexOutOfBoundsException unusable) {
            throw key.refused("the private key of " + certificate.setting(), unusable);
        }
    }

    private List<X509Certificate> readChain() {
        try {
            var chain = List.of(PemFiles.certificates(Path.of(certificate.path())));
            if (chain.isEmpty()) {
                throw new IOException("there is no certificate in it");
            }
            return chain;
        } catch (IOException | GeneralSecurityException unusable) {
            throw certificate.refused("a certificate", unusable);
        }
    }

    private record Pair(int version, PrivateKey key, List<X509Certificate> chain) {
        String alias() {
            return "client-" + version;
        }
    }

    private record NamedFile(String setting, String path) {

        FileTime writtenAt() {
            try {
                return Files.getLastModifiedTime(Path.of(path));
            } catch (IOException unreadable) {
                return FileTime.fromMillis(0);
            }
        }

        IllegalArgumentException refused(String content, Exception cause) {
            if (path.contains("-----BEGIN")) {
                // Neither the value nor the cause is shown, because both hold the key.
                return new IllegalArgumentException(
                        setting + " holds PEM text, but must be the name of a file");
            }
            return new IllegalArgumentException(
                    "%s is \"%s\", but must be a PEM file with %s: %s"
                            .formatted(setting, path, content, cause),
                    cause);
        }
    }
}
