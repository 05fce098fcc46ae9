package micro.secure;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.doudou.testkit.Certificate;

import micro.Program;
import micro.greeter.Main;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** Runs the greeter with the settings in {@code .env.secure}. */
@Tag("thorough")
class SecureTest {

    /** Puts the files where the settings expect them. */
    @BeforeAll
    static void makeCertificate(@TempDir Path folder) throws Exception {
        var made = Certificate.make(folder, "dns:localhost,ip:127.0.0.1");
        var target = Files.createDirectories(Path.of("target"));
        Files.copy(made.key(), target.resolve("key.pem"), REPLACE_EXISTING);
        Files.copy(made.certificate(), target.resolve("certificate.pem"), REPLACE_EXISTING);
    }

    @Test
    void theClientTrustsTheCertificateOfTheService() throws Exception {
        try (var service = Program.serve(Main.class, "--env", "secure")) {
            var address = service.address();
            assertThat(address).startsWith("https:");
            try (var client = client("--env", "secure", "--greeter", address)) {
                client.expect("^Hello John$");
                assertThat(client.status()).isZero();
            }
            // A client without these settings does not trust the certificate.
            try (var stranger = client("--greeter", address)) {
                stranger.expect("Unreachable");
                assertThat(stranger.status()).isNotZero();
            }
        }
    }

    private static Program client(String... arguments) {
        // The first TLS handshake of a JVM takes seconds on a busy machine.
        var flags = Stream.of("--client", "--client-connect-timeout", "30s");
        var all = Stream.concat(flags, Arrays.stream(arguments));
        return Program.start(Main.class, all.toArray(String[]::new));
    }
}
