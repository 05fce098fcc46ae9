package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.http.Call;
import io.doudou.http.NodeKeys;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.util.HashMap;
import java.util.Map;

import javax.net.ssl.SSLSocket;

/** Certificate files are replaced while the program runs. */
@Timeout(60)
@Tag("thorough")
class RenewedCertificateTest {

    private static final String WATCHER = "io.doudou.http.server.WatchedCertificate";
    private static final Call CALL = Call.of("GetNothing", "GET", "/nothing");
    private static final Routes ROUTES =
            Routes.of("secretsvc", RenewedCertificateTest.class)
                    .route(Route.of("GetNothing", "GET", "/nothing", r -> Response.noContent()));

    @TempDir private static Path folder;
    private static NodeKeys old;
    private static NodeKeys renewed;

    @BeforeAll
    static void makeKeys() throws Exception {
        old = NodeKeys.make(folder, "ip:127.0.0.1");
        renewed = NodeKeys.make(folder, "ip:127.0.0.1");
    }

    @Test
    void newConnectionsGetACertificateThatWasReplacedOnDisk() throws Exception {
        var certificate = Files.copy(old.certificate(), folder.resolve("used.pem"));
        var key = Files.copy(old.key(), folder.resolve("used.key"));
        try (var log = new LogLines(WATCHER);
                var server = Application.with(settings(certificate, key)).start()) {
            assertThat(presentedCertificate(server)).isEqualTo(old.x509Certificate());

            Files.copy(renewed.certificate(), certificate, REPLACE_EXISTING);
            log.await("the key is not that of the first certificate");
            assertThat(presentedCertificate(server)).isEqualTo(old.x509Certificate());

            Files.copy(renewed.key(), key, REPLACE_EXISTING);
            log.await("was replaced");
            assertThat(presentedCertificate(server)).isEqualTo(renewed.x509Certificate());
        }
    }

    @Test
    void serversTrustACertificateThatWasAddedToTheirFile() throws Exception {
        var trust = Files.copy(old.certificate(), folder.resolve("clients.pem"));
        var own = new HashMap<>(old.serverEnvironment());
        own.put("GDD_HTTP_TLS_CLIENT_TRUST", trust.toString());
        own.put("GDD_HTTP_TLS_REFRESH", "20ms");
        try (var log = new LogLines(WATCHER);
                var server = Application.with(Local.settings(own)).serve(ROUTES).start();
                var caller = caller(server, old.certificate())) {
            var client = caller.client("secretsvc");
            assertThatThrownBy(() -> client.none(CALL)).isInstanceOf(ServiceException.class);

            Files.move(Files.writeString(folder.resolve("next"), "none"), trust, ATOMIC_MOVE);
            log.await("GDD_HTTP_TLS_CLIENT_TRUST");

            Files.move(
                    Files.copy(renewed.certificate(), folder.resolve("next")), trust, ATOMIC_MOVE);
            log.await("was replaced");
            client.none(CALL);
        }
    }

    /** The new file of trusted certificates is older than the client's key. */
    @Test
    void clientsTrustACertificateThatWasAddedToTheirFile() throws Exception {
        var trust = Files.copy(renewed.certificate(), folder.resolve("trust.pem"), COPY_ATTRIBUTES);
        var own = settings(old.certificate(), old.key());
        try (var server = Application.with(own).serve(ROUTES).start();
                var caller = caller(server, trust)) {
            var client = caller.client("secretsvc");
            assertThatThrownBy(() -> client.none(CALL)).isInstanceOf(Unreachable.class);
            Files.copy(old.certificate(), trust, REPLACE_EXISTING, COPY_ATTRIBUTES);
            client.none(CALL);
        }
    }

    @Test
    void aMismatchedKeyFailsTheStart() {
        var mixed = settings(old.certificate(), renewed.key());
        try (var server = Application.with(mixed)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(server::start)
                    .withMessageContaining("GDD_HTTP_TLS_KEY")
                    .withMessageContaining("the key is not that of the first certificate");
        }
    }

    /** A client that shows the renewed certificate to servers that ask for one. */
    private static Application caller(Application server, Path trust) {
        return Local.application(
                Map.of(
                        "SECRETSVC", server.address(),
                        "GDD_CLIENT_TRUST", trust.toString(),
                        "GDD_CLIENT_TLS_CERTIFICATE", renewed.certificate().toString(),
                        "GDD_CLIENT_TLS_KEY", renewed.key().toString()));
    }

    private static Settings settings(Path certificate, Path key) {
        return Local.settings(
                Map.of(
                        "GDD_HTTP_TLS_CERTIFICATE", certificate.toString(),
                        "GDD_HTTP_TLS_KEY", key.toString(),
                        "GDD_HTTP_TLS_REFRESH", "20ms"));
    }

    /** The certificate that a new connection gets. */
    private static Certificate presentedCertificate(Application server)
            throws IOException, GeneralSecurityException {
        var address = URI.create(server.address());
        var sockets = NodeKeys.trusting(old, renewed).getSocketFactory();
        try (var socket = (SSLSocket) sockets.createSocket(address.getHost(), address.getPort())) {
            return socket.getSession().getPeerCertificates()[0];
        }
    }
}
