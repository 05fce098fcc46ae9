package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.protobuf.ProtoFields;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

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

/**
 * Connect's conformance suite for the gRPC protocol, against the server in the resources under
 * {@code connect}. Its report is kept as {@code target/connect-suite.txt}.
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

    private static final int CASES = 374;
    private static final Pattern FAILURE = Pattern.compile("FAILED: .*\n(?:\t.*\n)+");
    private static final Pattern DETAILS =
            Pattern.compile("\tactual error contain (\\d+) details; expecting (\\d+)\n");

    /** The other failures that docs/grpc.md explains, each with its number of cases. */
    private static final Map<String, Integer> KNOWN =
            Map.of(
                    "(?s).*-equal-to-server-limit:\n.*must not exceed 204800 bytes.*", 16,
                    ".*/(no-request|multiple-requests):\n.*code: 13 .*expected code 12 .*\n", 4,
                    ".*/unexpected-content-type:\n.*404 Not Found.*\n.*wanted 415; got 404\n", 1);

    @TempDir private Path folder;

    @Test
    void theServerDiffersOnlyAsDocumented() throws Exception {
        var runner =
                new GoBuild("connect")
                        .folder("connect")
                        .published(MODULE + "/cmd/connectconformance")
                        .program();
        var routes = routes(runner.resolveSibling("go.mod"));
        try (var application = Application.with(Settings.load(new String[0], SETTINGS, folder))) {
            application.serve(routes).start();
            var report = run(runner, URI.create(application.address()).getPort());
            Files.writeString(Path.of("target/connect-suite.txt"), report);
            var failures = FAILURE.matcher(report).results().map(MatchResult::group).toList();
            assertThat(report)
                    .endsWith(
                            "Total cases: %s\n%s passed, %s failed\n"
                                    .formatted(CASES, CASES - failures.size(), failures.size()));
            var others =
                    failures.stream()
                            .map(ConnectSuiteTest::withoutOwnDetails)
                            .filter(each -> each.lines().count() > 1)
                            .toList();
            assertThat(others).allMatch(each -> KNOWN.keySet().stream().anyMatch(each::matches));
            KNOWN.forEach(
                    (known, count) ->
                            assertThat(others)
                                    .filteredOn(each -> each.matches(known))
                                    .as(known)
                                    .hasSize(count));
        }
    }

    /** Drops the complaint about the two details that every status has after the method's. */
    private static String withoutOwnDetails(String failure) {
        return DETAILS.matcher(failure)
                .replaceAll(
                        counts ->
                                Integer.parseInt(counts.group(1))
                                                == Integer.parseInt(counts.group(2)) + 2
                                        ? ""
                                        : "$0");
    }

    private Routes routes(Path goMod) throws Exception {
        var listed =
                CommandResult.of(
                        new ProcessBuilder("go", "list", "-m", "-f", "{{.Dir}}", MODULE)
                                .directory(goMod.toFile().getParentFile()));
        assertThat(listed.failure()).isEmpty();
        ProtoBuild.generate(
                folder,
                Path.of(listed.output().strip(), "proto"),
                "connectrpc/conformance/v1/service.proto",
                "connectrpc/conformance/v1/config.proto");
        var server =
                ProtoBuild.compile(folder, "connect")
                        .loadClass("connectrpc.conformance.v1.EchoServer");
        return (Routes) server.getMethod("routes").invoke(null);
    }

    private String run(Path runner, int port) throws IOException {
        var address = new ProtoFields().text(1, HOST).number(2, port).toBytes();
        var framed =
                ByteBuffer.allocate(Integer.BYTES + address.length)
                        .putInt(address.length)
                        .put(address);
        var file = Files.write(folder.resolve("address"), framed.array());
        return CommandResult.of(
                        List.of(
                                runner.toString(),
                                "--mode=server",
                                "--conf=src/test/resources/connect/features.yaml",
                                "--",
                                "sh",
                                "-c",
                                ANNOUNCER,
                                file.toString()))
                .output();
    }
}
