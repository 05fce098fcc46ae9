package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;
import io.doudou.testkit.Untested;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * gRPC's interoperability suite, with grpc-go on the other side. The Java side, in the resources
 * under {@code grpcsuite}, is compiled against the suite's own {@code test.proto}.
 */
@Tag("system")
class GrpcSuiteTest {

    private static final Path PROTOS = Path.of("/usr/share/grpc-proto");
    private static final String PACKAGE = "io.grpc.testing.integration.";

    @TempDir private static Path folder;
    private static String go;
    private static ClassLoader classes;

    /** The Go server ends with its input. */
    @AutoClose private static OutputStream goInput;

    @AutoClose private static Application application;

    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    static void start() throws Exception {
        if (!Files.isDirectory(PROTOS)) {
            Untested.because("test.proto is missing; install it with: apt-get install grpc-proto");
        }
        ProtoBuild.generate(
                folder,
                PROTOS,
                "grpc/testing/test.proto",
                "grpc/testing/messages.proto",
                "grpc/testing/empty.proto");
        classes = ProtoBuild.compile(folder, "grpcsuite");
        go = new GoBuild("grpcsuite").folder("grpcsuite").program().toString();
        var goServer = new ProcessBuilder(go, "serve").redirectErrorStream(true).start();
        goInput = goServer.getOutputStream();
        var address = "grpc://" + goServer.inputReader().readLine();
        var settings = Map.of("GDD_HOST", "127.0.0.1", "GDD_PORT", "0", "JUDGE", address);
        var routes = classes.loadClass(PACKAGE + "SuiteServer").getMethod("routes").invoke(null);
        application = Application.with(Settings.load(new String[0], settings, folder));
        application.serve((Routes) routes).start();
    }

    /** Not among them: cases for cloud credentials, load reports and grpc-go's own balancers. */
    static Stream<String> cases() {
        return Stream.of(
                "empty_unary",
                "large_unary",
                "client_streaming",
                "server_streaming",
                "ping_pong",
                "empty_stream",
                "timeout_on_sleeping_server",
                "cancel_after_begin",
                "cancel_after_first_response",
                "status_code_and_message",
                "special_status_message",
                "custom_metadata",
                "unimplemented_method",
                "unimplemented_service",
                // Not a case of the suite.
                "every_code");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theSuitesClientAcceptsAJavaServer(String name) {
        var address = URI.create(application.address()).getAuthority();
        assertThat(CommandResult.of(List.of(go, name, address)).output()).isEqualTo("passed\n");
    }

    /** The name of the client is not the package, which that server checks. */
    @ParameterizedTest
    @MethodSource("cases")
    void aJavaClientPassesAtTheSuitesServer(String name) throws Exception {
        classes.loadClass(PACKAGE + "SuiteClient")
                .getMethod("run", ServiceClient.class, String.class)
                .invoke(null, application.client("judge"), name);
    }
}
