package io.doudou.nsq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.nsq.address.Address;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.option.Settings;
import io.doudou.plugin.Trust;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;

import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Opens connections to nsqd, with TLS and the secret. Thread-safe. */
final class Dialer {

    /** The server ends a connection that has missed two. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    private final Settings settings;
    private final Optional<SSLSocketFactory> tls;

    Dialer(Settings settings) {
        var isTls = settings.get(NsqOptions.TLS);
        if (!isTls && !settings.get(NsqOptions.TLS_CERTIFICATE).isBlank()) {
            throw new IllegalArgumentException(
                    "GDD_NSQ_TLS_CERTIFICATE is set, but connections are not encrypted: set"
                            + " GDD_NSQ_TLS=true");
        }
        this.settings = settings;
        this.tls =
                isTls
                        ? Optional.of(
                                Trust.context(
                                                settings,
                                                NsqOptions.TRUST,
                                                NsqOptions.TLS_CERTIFICATE,
                                                NsqOptions.TLS_KEY)
                                        .getSocketFactory())
                        : Optional.empty();
    }

    Duration timeout() {
        return settings.get(NsqOptions.TIMEOUT);
    }

    Duration takeover() {
        return settings.get(NsqOptions.TAKEOVER);
    }

    /** Returns a connection that has not been started. */
    Connection open(Address address) throws IOException {
        var socket = new Socket();
        try {
            int millis = (int) timeout().toMillis();
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(millis);
            socket.connect(new InetSocketAddress(address.host(), address.port()), millis);
            return introduce(socket, address);
        } catch (IOException | RuntimeException failure) {
            socket.close();
            throw failure;
        }
    }

    private Connection introduce(Socket socket, Address address) throws IOException {
        var wire = new Wire(socket);
        wire.write("  V2".getBytes(UTF_8));
        var features =
                Json.of(
                        wire.ask(Wire.command("IDENTIFY", identity().getBytes(UTF_8)))
                                .getBytes(UTF_8));
        if (tls.isPresent()) {
            if (!features.isTrue("tls_v1")) {
                throw new ProtocolException("GDD_NSQ_TLS is true, but it has no certificate");
            }
            wire = new Wire(encrypted(socket, address));
            wire.response();
        }
        if (features.isTrue("auth_required")) {
            logIn(wire);
        }
        return new Connection(
                socket,
                wire,
                HEARTBEAT.multipliedBy(2).plus(timeout()),
                (int) features.number("max_rdy_count"));
    }

    /** With an output buffer, the server would hold a single message for up to 250 ms. */
    private String identity() {
        return """
        {"client_id":"doudou","user_agent":"doudou","feature_negotiation":true,"tls_v1":%s,\
        "heartbeat_interval":%s,"msg_timeout":%s,"output_buffer_size":-1}\
        """
                .formatted(tls.isPresent(), HEARTBEAT.toMillis(), takeover().toMillis());
    }

    private SSLSocket encrypted(Socket socket, Address address) throws IOException {
        var encrypted =
                (SSLSocket)
                        tls.orElseThrow()
                                .createSocket(socket, address.host(), address.port(), true);
        encrypted.startHandshake();
        return encrypted;
    }

    private void logIn(Wire wire) throws IOException {
        var secret = settings.withCurrentSecrets().get(NsqOptions.SECRET);
        if (secret.isEmpty()) {
            throw new Refusal("E_UNAUTHORIZED it wants AUTH");
        }
        wire.ask(Wire.command("AUTH", secret.getBytes(UTF_8)));
    }
}
