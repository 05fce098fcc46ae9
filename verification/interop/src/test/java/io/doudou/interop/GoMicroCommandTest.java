package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The command {@code micro} of go-micro 5, as it is published, finds a Java service by multicast
 * DNS and calls it: from the command line, through its HTTP gateway, and as a tool for models.
 */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GoMicroCommandTest {

    private static final String HELLO = "{\"greeting\":\"Hello John of Java\"}";
    private static final String GATEWAY = "127.0.0.1:8080";

    @RegisterExtension private final TestPrograms programs = TestPrograms.onIsolatedHost();

    @BeforeEach
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void open() {
        var settings = Map.of("GDD_REGISTRY", "mdns", "GDD_PORT", "0", "GDD_HOST", "127.0.0.1");
        programs.java(GreeterNode.class, settings, "serve").ready();
    }

    @Test
    void itListsAndDescribesAJavaService() {
        awaitOutput("greeter", "services");
        assertThat(awaitOutput("Greeter.Hello", "describe", "greeter"))
                .contains("\"type\": \"HelloRequest\"", "\"name\": \"name\"")
                .contains("\"protocol\": \"mucp\"", "\"address\": \"127.0.0.1:");
    }

    @Test
    void itCallsAJavaService() {
        awaitOutput(HELLO, "call", "greeter", "Greeter.Hello", "{\"name\":\"John\"}");
        awaitOutput("\"greeting\": \"Hello John of Java\"", "greeter", "hello", "--name", "John");
        awaitOutput("can't find method", "call", "greeter", "Greeter.Nope");
    }

    @Test
    void itsGatewayCallsAJavaService() {
        programs.start("micro-gateway", micro("api", "--address", GATEWAY));
        assertThat(awaitFetched("Greeter.Hello", "/")).contains("\"name\":\"greeter\"");
        awaitFetched("\"version\":\"latest\"", "/greeter");
        awaitFetched(HELLO, "/greeter/Greeter.Hello", "--data", "{\"name\":\"John\"}");
    }

    @Test
    void aModelFindsAJavaServiceAmongItsTools() {
        awaitOutput("greeter.Greeter.Hello", "mcp", "list");
        programs.start("micro-tools", micro("mcp", "serve", "--address", GATEWAY));
        assertThat(awaitFetched("greeter.Greeter.Hello", "/mcp/tools"))
                .contains("\"properties\":{\"name\":{");
        var call = "{\"tool\":\"greeter.Greeter.Hello\",\"input\":{\"name\":\"John\"}}";
        awaitFetched("\"result\":" + HELLO, "/mcp/call", "--data", call);
    }

    /** Retries, because on a busy machine the first look-up may miss a node. */
    private String awaitOutput(String wanted, String... command) {
        return await(wanted, micro(command));
    }

    private String awaitFetched(String wanted, String path, String... more) {
        var command = new ArrayList<>(List.of(RequiredTool.CURL.require().toString()));
        command.addAll(List.of("--silent", "--show-error", "http://" + GATEWAY + path));
        command.addAll(List.of(more));
        return await(wanted, command);
    }

    private String await(String wanted, List<String> command) {
        var until = System.nanoTime() + Program.TIMEOUT.toNanos();
        while (true) {
            var output = CommandResult.of(programs.onHost(command)).output();
            if (output.contains(wanted)) {
                return output;
            }
            assertThat(System.nanoTime() - until).as(output + " instead of " + wanted).isNegative();
        }
    }

    private static List<String> micro(String... arguments) {
        var program =
                new GoBuild("micro")
                        .folder("micro")
                        .published("go-micro.dev/v5/cmd/micro")
                        .program();
        // It writes files to its home directory.
        var home = "HOME=" + program.getParent();
        var command = new ArrayList<>(List.of("env", home, program.toString()));
        command.addAll(List.of(arguments));
        return command;
    }
}
