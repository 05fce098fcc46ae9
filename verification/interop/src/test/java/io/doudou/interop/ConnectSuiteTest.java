package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.protobuf.ProtoFields;
import io.doudou.release.ProjectDefaults;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Connect's conformance suite for the gRPC protocol, against the server and the client in the
 * resources under {@code connect}. Its reports are kept as {@code target/connect-*.txt}.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ConnectSuiteTest {

    private static final String MODULE = "connectrpc.com/conformance";
    private static final String HOST = "127.0.0.1";

    /** The suite expects this limit for messages. */
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "GDD_HOST",
                    HOST,
                    "GDD_PORT",
                    "0",
                    "GDD_HTTP_BODY_BYTES_MAX",
                    "200KiB",
                    "GDD_HTTP_REQUEST_TIMEOUT",
                    "10h");

    /** The runner starts a program that tells it the server's address, and ends it afterwards. */
    private static final String ANNOUNCER = "cat >/dev/null; cat \"$0\"; exec sleep 900";

    private static final Pattern FAILURE = Pattern.compile("FAILED: .*\n(?:\t.*\n)+");

    /** The suites on sizes, proxies, deadlines and cancellation, none of whose cases may differ. */
    private static final Pattern REQUIRED =
            Pattern.compile(
                    "FAILED: [^/]*(Message Size|HTTP to RPC Code"
                            + " Mapping|Timeouts|Deadline|Cancellation)");

    /**
     * Cases that are expected to differ, as docs/reference/conformance.md explains.
     *
     * @param cases a pattern for the ends of their names
     * @param complaint a pattern for a part of what the suite reports of each
     */
    private record Difference(String cases, String complaint, int count) {
        boolean explains(String failure) {
            return failure.matches(
                    "FAILED: .*(%s):\n(?s:.*)(%s)(?s:.*)".formatted(cases, complaint));
        }
    }

    private static final List<Difference> OF_SERVER =
            List.of(
                    new Difference(
                            "/(no-request|multiple-requests)", "code: 13 .*expected code 12", 4),
                    new Difference("/unexpected-content-type", "wanted 415; got 404", 1));

    /** A unary method may write, so its deadline is the server's time limit. */
    private static final Difference RUNS_TO_ITS_END =
            new Difference(
                    "Deadline Propagation/.*/unary/success", "did not echo back a timeout", 4);

    private static final List<Difference> OF_CLIENT =
            List.of(
                    new Difference(
                            "Unexpected Responses/.*", "fault.Malformed: .*expected code", 6),
                    new Difference("/ignore-header-if-body-present", "code: 9 ", 1),
                    new Difference("/unexpected-codec", "expecting an error but received none", 1));

    @TempDir private static Path folder;
    private static Path runner;
    private static ClassLoader classes;

    @BeforeAll
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    static void build() throws IOException {
        runner =
                new GoBuild("connect")
                        .folder("connect")
                        .published(MODULE + "/cmd/connectconformance")
                        .program();
        var listed =
                CommandResult.of(
                        new ProcessBuilder("go", "list", "-m", "-f", "{{.Dir}}", MODULE)
                                .directory(runner.toFile().getParentFile()));
        assertThat(listed.failure()).isEmpty();
        ProtoBuild.generate(
                folder,
                Path.of(listed.output().strip(), "proto"),
                "connectrpc/conformance/v1/service.proto",
                "connectrpc/conformance/v1/client_compat.proto",
                "connectrpc/conformance/v1/config.proto");
        classes = ProtoBuild.compile(folder, "connect");
    }

    @Test
    void theServerDiffersOnlyAsDocumented() throws Exception {
        // Where no method runs to its end, each one has the deadline of its caller.
        assertOnly(OF_SERVER, serverFailures("0.5.0").stream());

        var today = serverFailures("");
        assertThat(today).filteredOn(RUNS_TO_ITS_END::explains).hasSize(RUNS_TO_ITS_END.count());
        assertOnly(OF_SERVER, today.stream().filter(each -> !RUNS_TO_ITS_END.explains(each)));
    }

    private static List<String> serverFailures(String defaults) throws Exception {
        var server = classes.loadClass("connectrpc.conformance.v1.EchoServer");
        var settings =
                Settings.load(new String[0], SETTINGS, folder)
                        .with(ProjectDefaults.SETTING, defaults);
        try (var application = Application.with(settings)) {
            application.serve((Routes) server.getMethod("routes").invoke(null)).start();
            var address = addressFile(URI.create(application.address()).getPort());
            // A cold JVM misses the deadline of two seconds in some cases.
            report(
                    "server",
                    "--run=Deadline Propagation/**",
                    "--",
                    "sh",
                    "-c",
                    ANNOUNCER,
                    address.toString());
            return failures("server", 374, "--", "sh", "-c", ANNOUNCER, address.toString())
                    .map(ConnectSuiteTest::withoutOwnDetails)
                    .toList();
        }
    }

    @Test
    void theClientDiffersOnlyAsDocumented() throws IOException {
        var failures =
                failures(
                        "client",
                        217,
                        "--bind=" + HOST,
                        "--",
                        System.getProperty("java.home") + "/bin/java",
                        "-cp",
                        folder.resolve("classes")
                                + File.pathSeparator
                                + System.getProperty("java.class.path"),
                        "connectrpc.conformance.v1.OrderedCall");
        assertOnly(OF_CLIENT, failures);
    }

    /** Runs all cases; each failure is a line with its name, and a line for each complaint. */
    private static Stream<String> failures(String mode, int cases, String... arguments)
            throws IOException {
        var report = report(mode, arguments);
        Files.writeString(Path.of("target/connect-" + mode + ".txt"), report);
        var failures = FAILURE.matcher(report).results().map(MatchResult::group).toList();
        assertThat(report)
                .endsWith(
                        "Total cases: %s\n%s passed, %s failed\n"
                                .formatted(cases, cases - failures.size(), failures.size()));
        return failures.stream();
    }

    private static String report(String mode, String... arguments) {
        var command =
                new ProcessBuilder(
                        runner.toString(),
                        "--mode=" + mode,
                        "--conf=src/test/resources/connect/" + mode + ".yaml");
        command.command().addAll(List.of(arguments));
        return CommandResult.of(command).output();
    }

    private static void assertOnly(List<Difference> expected, Stream<String> failures) {
        var left = failures.filter(each -> each.lines().count() > 1).toList();
        var softly = new SoftAssertions();
        softly.assertThat(left)
                .as("required cases")
                .noneMatch(each -> REQUIRED.matcher(each).lookingAt());
        softly.assertThat(left)
                .as("unexplained")
                .allMatch(each -> expected.stream().anyMatch(known -> known.explains(each)));
        for (var known : expected) {
            softly.assertThat(left)
                    .filteredOn(known::explains)
                    .as(known.cases())
                    .hasSize(known.count());
        }
        softly.assertAll();
    }

    /** Drops the complaint about the two details in the server's own refusals. */
    private static String withoutOwnDetails(String failure) {
        return failure.contains("Errors/")
                ? failure
                : failure.replace("\tactual error contain 2 details; expecting 0\n", "");
    }

    private static Path addressFile(int port) throws IOException {
        var address = new ProtoFields().text(1, HOST).number(2, port).toBytes();
        var framed =
                ByteBuffer.allocate(Integer.BYTES + address.length)
                        .putInt(address.length)
                        .put(address);
        return Files.write(folder.resolve("address"), framed.array());
    }
}
