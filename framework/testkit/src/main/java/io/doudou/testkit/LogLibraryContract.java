package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.api.Spi;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The contract test for {@code io.doudou.app.LogLibrary} implementations: a program that uses the
 * library has one log, in one format, and each line names its request. Extend it with the library
 * on the class path.
 *
 * <p>The program under test serves {@code GET /order} for the caller {@code ada}. Its handler uses
 * the logger {@code com.shop.Orders} of SLF4J for the message {@code sold by slf4j} with the value
 * {@code order=7}, a warning {@code failed} with an exception {@code why}, and {@code details} at
 * level debug; then it logs {@code sold by the JDK} through {@link System.Logger}. {@code GET
 * /quiet} only logs {@code quiet} through {@link System.Logger}.
 *
 * <p>With the system property {@code appender} it first adds an appender to the root logger, in
 * code: one that never returns from the message {@code quiet} ({@code stalls}) or throws at it
 * ({@code throws}).
 */
@Spi
@Timeout(120)
public abstract class LogLibraryContract {

    private static final Pattern LISTENING = Pattern.compile("listening on (http://[0-9.:]+)");
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

    @TempDir private Path folder;
    private @Nullable Process program;
    private String address = "";
    private final HttpClient http = HttpClient.newHttpClient();

    /** Called by the implementing test class. */
    protected LogLibraryContract() {}

    /** The class that implements the contract; it has a constructor without parameters. */
    protected abstract Class<?> library();

    /** The program under test. */
    protected abstract Class<?> program();

    /** Matches the files on the class path that belong to the library. */
    protected abstract Pattern jars();

    /**
     * Writes a configuration of the library with level info, which writes {@code
     * INFO|Orders|requestId|traceId|caller|message} to the standard output.
     *
     * @param folder where it may write
     * @return the option of the JVM that names the file
     */
    protected abstract String configuration(Path folder) throws IOException;

    @AfterEach
    void stop() {
        if (program != null) {
            program.destroyForcibly();
        }
        http.close();
    }

    /** Starts the program and waits until it listens. */
    private void start(List<String> options, String... settings) throws IOException {
        program = launch(options, settings);
        var match = LISTENING.matcher(line("listening on "));
        assertThat(match.find()).isTrue();
        address = match.group(1);
    }

    private Process launch(List<String> options, String... settings) throws IOException {
        var command = new ArrayList<String>();
        command.add(ProcessHandle.current().info().command().orElseThrow());
        command.addAll(options);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"));
        command.add(System.getProperty("java.class.path"));
        command.add(program().getName());
        command.addAll(List.of("--host=127.0.0.1", "--port=0", "--manage-enable"));
        command.add("--manage-trust-loopback");
        command.addAll(List.of(settings));
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("GDD_"));
        return builder.start();
    }

    /** Reads until a line contains this text. */
    private String line(String part) throws IOException {
        var seen = new StringBuilder();
        if (program != null) {
            var output = program.inputReader();
            for (var line = output.readLine(); line != null; line = output.readLine()) {
                if (line.contains(part)) {
                    return line;
                }
                seen.append(line).append('\n');
            }
        }
        throw new AssertionError("no line has \"" + part + "\": " + seen);
    }

    private void get(String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(address + path));
        request.header("X-Request-ID", "id-7");
        request.header("traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01");
        assertThat(http.send(request.build(), BodyHandlers.discarding()).statusCode())
                .isEqualTo(204);
    }

    private void level(String level) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(address + "/go-doudou/log-level?level=" + level))
                        .PUT(BodyPublishers.noBody());
        assertThat(http.send(request.build(), BodyHandlers.discarding()).statusCode())
                .isEqualTo(200);
    }

    @Test
    void withoutAConfigurationItsLinesLookLikeAllOthers() throws Exception {
        start(List.of());
        get("/order");
        assertThat(line("by slf4j")).endsWith(" INFO  Orders [id-7]: sold by slf4j order=7");
        assertThat(line("failed")).endsWith(" WARN  Orders [id-7]: failed");
        assertThat(line("why")).isEqualTo("java.lang.IllegalStateException: why");
        assertThat(line("by the JDK")).endsWith(" INFO  Orders [id-7]: sold by the JDK");
    }

    @Test
    void itsJsonLinesHaveFieldsAndItsLevelsChangeWithAllOthers() throws Exception {
        start(List.of(), "--log-format=json");
        get("/order");
        assertThat(line("\"sold by slf4j\""))
                .contains(
                        "\"level\":\"info\"",
                        "\"logger\":\"com.shop.Orders\"",
                        "\"requestId\":\"id-7\"",
                        "\"traceId\":\"" + TRACE + "\"",
                        "\"caller\":\"ada\"")
                .containsPattern("\"order\":\"?7");
        assertThat(line("\"sold by the JDK\"")).contains("\"requestId\":\"id-7\"");
        level("debug");
        get("/order");
        assertThat(line("details")).contains("\"level\":\"debug\"");
    }

    @Test
    void withAConfigurationItWritesAllLinesAndKnowsTheCall() throws Exception {
        start(List.of(configuration(folder)));
        get("/order");
        var call = "|id-7|" + TRACE + "|ada|";
        assertThat(line("by slf4j")).isEqualTo("INFO|Orders" + call + "sold by slf4j");
        assertThat(line("by the JDK")).isEqualTo("INFO|Orders" + call + "sold by the JDK");
        level("debug");
        get("/order");
        assertThat(line("details")).isEqualTo("DEBUG|Orders" + call + "details");
    }

    @Test
    void aLogFileThatWouldStayEmptyStopsANewProgram() throws Exception {
        program = launch(List.of(configuration(folder)), "--log-path=logs", "--defaults=0.6.0");

        assertThat(program.errorReader().readAllAsString()).contains("GDD_LOG_PATH has no effect");
        assertThat(program.waitFor()).isOne();
    }

    @Test
    void anOlderProgramIsToldOfTheSettingsThatItsConfigurationOverrules() throws Exception {
        var options = List.of(configuration(folder));
        program = launch(options, "--log-path=logs", "--log-format=json", "--defaults=0.5.0");

        assertThat(line("GDD_LOG_PATH")).contains("WARN", "has no effect");
        assertThat(line("GDD_LOG_FORMAT")).contains("WARN", "has no effect");
        assertThat(line("listening on ")).startsWith("INFO|");
    }

    @Test
    void theOperatorsLevelWinsOverTheOneInItsConfiguration() throws Exception {
        start(List.of(configuration(folder)), "--log-level=trace");
        get("/order");
        assertThat(line("details")).startsWith("DEBUG|Orders|");
    }

    @Test
    void anAppenderThatStallsHoldsUpNeitherRequestsNorTheEnd() throws Exception {
        start(List.of(configuration(folder), "-Dappender=stalls"));
        for (int i = 0; i < 20; i++) {
            get("/quiet");
        }
        var process = Objects.requireNonNull(program);
        process.destroy();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).isZero();
    }

    @Test
    void anAppenderThatThrowsFailsNoRequestAndNoOtherLine() throws Exception {
        start(List.of(configuration(folder), "-Dappender=throws"));
        get("/quiet");
        get("/order");
        assertThat(line("by slf4j")).startsWith("INFO|Orders|");
        assertThat(line("by the JDK")).startsWith("INFO|Orders|");
    }

    /** The framework contains the code for each library, which may be missing on the class path. */
    @Test
    void withoutTheLibraryThereIsNothingToConnect() throws Exception {
        var without = new ArrayList<URL>();
        for (var entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!jars().matcher(entry).find()) {
                without.add(Path.of(entry).toUri().toURL());
            }
        }
        var platform = ClassLoader.getPlatformClassLoader();
        try (var loader = new URLClassLoader(without.toArray(URL[]::new), platform)) {
            var type = loader.loadClass(library().getName());
            var library = type.getConstructor().newInstance();
            assertThat(type.getMethod("isPresent").invoke(library)).isEqualTo(false);
        }
    }
}
