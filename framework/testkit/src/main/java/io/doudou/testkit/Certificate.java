package io.doudou.testkit;

import io.doudou.api.Api;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;

/**
 * The TLS certificate of a server or client in a test, and its private key.
 *
 * @param certificate a PEM file
 * @param key a PEM file
 */
@Api
public record Certificate(Path certificate, Path key) {

    private static final String PASSWORD = "changeit";

    /** Halves the CPU time of a short-lived JVM. */
    private static final String QUICK_START = "-J-XX:TieredStopAtLevel=1";

    /**
     * Creates a self-signed certificate with the JDK's own tool, and waits for it.
     *
     * @param folder gets a new folder with the files, which the caller removes
     * @param names the names and addresses of the server, such as {@code ip:127.0.0.1}
     * @throws IOException when the tool fails
     */
    public static Certificate make(Path folder, String names)
            throws IOException, InterruptedException, GeneralSecurityException {
        return generate(folder, List.of("-dname", "CN=server", "-ext", "san=" + names));
    }

    /**
     * Creates a self-signed client certificate. A server accepts it when {@link #certificate} is
     * among its trusted certificates.
     *
     * @param folder gets a new folder with the files, which the caller removes
     * @param user the common name, which some servers take as the user's name
     * @throws IOException when the tool fails
     */
    public static Certificate client(Path folder, String user)
            throws IOException, InterruptedException, GeneralSecurityException {
        var name = "CN=" + user.replaceAll("[,+\"\\\\<>;=#]", "\\\\$0");
        return generate(folder, List.of("-dname", name, "-ext", "eku=clientAuth"));
    }

    private static Certificate generate(Path folder, List<String> subject)
            throws IOException, InterruptedException, GeneralSecurityException {
        var store = Files.createTempDirectory(folder, "certificate").resolve("store");
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var builder =
                new ProcessBuilder(
                                keytool,
                                QUICK_START,
                                "-genkeypair",
                                "-alias",
                                "server",
                                "-keyalg",
                                "EC")
                        .redirectErrorStream(true);
        builder.command().addAll(subject);
        // The store is only read once, and the encryption of PKCS #12 would double the time.
        builder.command().addAll(List.of("-storetype", "JKS", "-keypass", PASSWORD));
        builder.command().addAll(List.of("-storepass", PASSWORD, "-keystore", store.toString()));
        var result = Processes.run(builder);
        if (result.status() != 0) {
            throw new IOException("keytool could not create a certificate: " + result.output());
        }
        var read = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
        return new Certificate(
                pem(store, "CERTIFICATE", read.getCertificate("server").getEncoded()),
                pem(
                        store,
                        "PRIVATE KEY",
                        read.getKey("server", PASSWORD.toCharArray()).getEncoded()));
    }

    private static Path pem(Path beside, String what, byte[] bytes) throws IOException {
        var lines = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));
        return Files.writeString(
                beside.resolveSibling(what.replace(' ', '-')),
                "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                        .formatted(what, lines.encodeToString(bytes), what));
    }
}
