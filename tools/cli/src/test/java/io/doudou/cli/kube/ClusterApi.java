package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Calls the API server of a test as its administrator, which is much cheaper than starting kubectl.
 */
final class ClusterApi implements AutoCloseable {

    private final String address;
    private final HttpClient client;

    ClusterApi(ControlPlane cluster) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (var in = Files.newInputStream(cluster.certificate())) {
            store.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        this.address = cluster.address();
        this.client = HttpClient.newBuilder().sslContext(tls).build();
    }

    /** Returns the response, which for a refusal is an object of the kind Status. */
    Json call(String method, String path, String body) {
        var request =
                HttpRequest.newBuilder(URI.create(address + path))
                        .timeout(Duration.ofSeconds(60))
                        .header("Authorization", "Bearer admin")
                        .header(
                                "Content-Type",
                                method.equals("PATCH")
                                        ? "application/merge-patch+json"
                                        : "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        var response = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
        try {
            return TreeParser.lenient().parse(response.join().body());
        } catch (MalformedJsonException wrong) {
            throw new AssertionError(method + " " + path, wrong);
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
