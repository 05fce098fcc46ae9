package hello;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** What the service loads and starts until its first response, in a process of its own. */
@Tag("thorough")
class FootprintTest {

    private static final Pattern LISTENING = Pattern.compile("listening on (http://[\\d.:]+)");
    private static final Pattern LOADED = Pattern.compile("(?m)^io\\.doudou\\.([\\w.]+)");
    private static final Pattern THREAD = Pattern.compile("\"doudou-([a-z]+)");

    private static final String PACKAGES =
            """
            app app.feature broker call codec codec.binary fault gomicro gossip.discovery grpc
            health http http.client http.dispatch http.filter http.form http.inbound http.items
            http.language http.loop http.memory http.overload http.protocol http.retry http.server http.socket
            http.text http.wire log4j logback logging management mdns option option.folder outgoing plugin
            process protobuf protocol registry release release.start security stream system task time
            transport warning websocket work
            """;

    private final Path folder;
    private final List<Process> processes = new ArrayList<>();

    FootprintTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (var process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void aServiceWithoutLoginGossipJobsOrEventsPaysForNoneOfThem() throws Exception {
        var service = start();
        var address =
                service.inputReader(UTF_8)
                        .lines()
                        .flatMap(line -> found(LISTENING, line).stream())
                        .findFirst()
                        .orElseThrow();
        try (var response = URI.create(address + "/greeting?name=Ann").toURL().openStream()) {
            assertThat(response).asString(UTF_8).contains("Hello, Ann!");
        }

        var classes = found(LOADED, Files.readString(folder.resolve("classes")));
        assertThat(
                        classes.stream()
                                .map(name -> name.substring(0, name.lastIndexOf('.')))
                                .distinct())
                .isSubsetOf(PACKAGES.strip().split("\\s+"));
        // The service loader creates the entry points, and the JVM loads types to verify
        // signatures.
        assertThat(classes)
                .filteredOn(name ->
                        name.matches("(security|gossip|mdns|jobs?|(http.)?broker|system)\\..*"))
                .containsOnly(
                        "broker.Broker",
                        "broker.SubscriptionOptions",
                        "gossip.discovery.GossipPlugin",
                        "mdns.MdnsPlugin",
                        "security.LoginExtension",
                        "security.LoginPages",
                        "system.SystemOptions");
        assertThat(threads(service))
                .contains("loop")
                .isSubsetOf("accept", "halt", "handler", "log", "loop", "scheduler", "watch");
    }

    @ParameterizedTest
    @CsvSource({
        "--mem-port=none, GDD_MEM_PORT is",
        "--login-timeout=soon, GDD_LOGIN_TIMEOUT is",
        "--mam-port=1, --mem-port"
    })
    void theSettingsOfUnusedModulesAreStillChecked(String flag, String message) throws Exception {
        assertThat(start(flag).inputReader(UTF_8).readLine()).contains(message);
    }

    private Process start(String... flags) throws IOException {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "-Xlog:class+load:file=classes:none",
                                // Whether this user has ever used --ide must not matter.
                                "-Duser.home=" + folder,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Hello.class.getName(),
                                "--host=127.0.0.1",
                                "--port=0"));
        arguments.addAll(List.of(flags));
        return run("java", arguments);
    }

    /** Unlike a stack dump, this one has the virtual threads too. */
    private List<String> threads(Process service) throws Exception {
        run("jcmd", List.of(Long.toString(service.pid()), "Thread.dump_to_file", "threads"))
                .waitFor();
        return found(THREAD, Files.readString(folder.resolve("threads")));
    }

    private Process run(String tool, List<String> arguments) throws IOException {
        var builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", tool).toString());
        builder.command().addAll(arguments);
        builder.environment().keySet().removeIf(name -> name.matches("GDD_.*|.*JAVA.*_OPTIONS"));
        processes.add(builder.directory(folder.toFile()).redirectErrorStream(true).start());
        return processes.getLast();
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
