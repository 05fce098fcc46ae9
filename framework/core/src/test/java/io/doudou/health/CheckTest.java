package io.doudou.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

@Timeout(60)
class CheckTest {

    private static final Service OWN =
            Service.of("usersvc", List.of(new Node("usersvc-1", "http://a:1", Map.of())));

    @Test
    void aCheckIsCriticalAndHasFiveSecondsUnlessItSaysOtherwise() {
        var check = Check.ping("disk", () -> {});

        assertThat(check.critical()).isTrue();
        assertThat(check.limit()).isEqualTo(Duration.ofSeconds(5));
        assertThat(check.optional().critical()).isFalse();
        assertThat(check.within(Duration.ofSeconds(1)).limit()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aCheckWithoutANameOrTimeIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> Check.dns(" ", "localhost"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Check.dns("dns", "localhost").within(Duration.ZERO))
                .withMessageContaining("must be positive");
    }

    @Test
    void aPingFailsWithItsException() {
        assertThatThrownBy(() -> run(Check.ping("db", () -> failWith("no table"))))
                .hasMessage("no table");
    }

    @Test
    void aPortThatListensIsUpAndOneThatDoesNotIsNamed() throws Exception {
        var server = listening();
        var check = Check.tcp("db", "127.0.0.1", server.getLocalPort());

        assertThatCode(() -> run(check)).doesNotThrowAnyException();
        server.close();
        assertThatThrownBy(() -> run(check))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("127.0.0.1:" + server.getLocalPort());
    }

    @Test
    void aUrlIsUpWhenItsResponseIsSuccessful() throws Exception {
        try (var server = listening()) {
            respondOnce(server, "204 No Content");

            assertThatCode(() -> run(http(server))).doesNotThrowAnyException();
        }
    }

    @Test
    void aUrlThatRedirectsOrFailsIsDown() throws Exception {
        for (var status : List.of("302 Found", "404 Not Found", "503 Service Unavailable")) {
            try (var server = listening()) {
                respondOnce(server, status);

                assertThatThrownBy(() -> run(http(server)))
                        .hasMessageStartingWith("GET http://127.0.0.1")
                        .hasMessageEndingWith("the response was " + status.substring(0, 3));
            }
        }
    }

    @Test
    void failuresShowNoPassword() throws Exception {
        try (var server = listening()) {
            respondOnce(server, "503 Service Unavailable");
            var address = URI.create("http://ann:secret@127.0.0.1:" + server.getLocalPort());

            assertThatThrownBy(() -> run(Check.http("rates", address)))
                    .hasMessageStartingWith("GET http://******@127.0.0.1");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Check.http("rates", URI.create("ftp://ann:secret@rates")))
                .withMessageStartingWith("\"ftp://******@rates\"");
    }

    @Test
    void aUrlThatNeverRespondsTimesOut() throws Exception {
        try (var server = listening()) {
            assertThatThrownBy(() -> run(http(server).within(Duration.ofMillis(50))))
                    .hasMessageContaining("timed out");
        }
    }

    @Test
    void aNonHttpUrlIsRefusedAtOnce() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Check.http("rates", URI.create("rates:8080")))
                .withMessageContaining("\"rates:8080\" is not an HTTP URL");
    }

    @Test
    void aHostIsUpWhenItsNameIsKnown() {
        assertThatCode(() -> run(Check.dns("dns", "localhost"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> run(Check.dns("dns", "nowhere.invalid")))
                .hasMessage("the host \"nowhere.invalid\" is unknown");
    }

    @Test
    void aRegistryIsUpWhenItResponds() {
        var registry = Registry.inMemory();

        assertThatCode(() -> run(Check.registry(), registry)).doesNotThrowAnyException();
        registry.close();
        assertThatThrownBy(() -> run(Check.registry(), registry))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aRegistrationIsUpWhileTheRegistryKnowsTheOwnNode() {
        try (var registry = Registry.inMemory()) {
            registry.register(OWN);
            assertThatCode(() -> run(Check.registration(), registry, OWN))
                    .doesNotThrowAnyException();

            registry.deregister(OWN);
            registry.register(OWN.withNodes(List.of(new Node("other", "http://b:1", Map.of()))));
            assertThatThrownBy(() -> run(Check.registration(), registry, OWN))
                    .hasMessage("the registry does not know this node of usersvc");
        }
    }

    @Test
    void aProgramThatAnnouncesNothingHasNoRegistration() {
        try (var registry = Registry.inMemory()) {
            assertThatThrownBy(() -> run(Check.registration(), registry))
                    .hasMessage("this program announces no service");
        }
    }

    private static void failWith(String message) {
        throw new IllegalStateException(message);
    }

    private static ServerSocket listening() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
    }

    /** Without the default timeout, which a server thread on a busy machine may exceed. */
    private static Check http(ServerSocket server) {
        var address = URI.create("http://127.0.0.1:" + server.getLocalPort() + "/");
        return Check.http("rates", address).within(Duration.ofMinutes(1));
    }

    private static void respondOnce(ServerSocket server, String status) {
        Thread.startVirtualThread(() -> {
            try (var connection = server.accept()) {
                connection.getInputStream().read(new byte[1000]);
                var head = "HTTP/1.1 %s\r\nContent-Length: 0\r\nLocation: /\r\n\r\n";
                connection.getOutputStream().write(head.formatted(status).getBytes(US_ASCII));
            } catch (IOException gone) {
                throw new AssertionError(gone);
            }
        });
    }

    private static void run(Check check) throws Exception {
        try (var registry = Registry.inMemory()) {
            run(check, registry);
        }
    }

    private static void run(Check check, Registry registry, Service... announced) throws Exception {
        check.inspection().look(new Surroundings(check.limit(), registry, List.of(announced)));
    }
}
