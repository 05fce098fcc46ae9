package io.doudou.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Handler;
import io.doudou.http.NodeKeys;
import io.doudou.option.Settings;
import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import javax.xml.parsers.DocumentBuilderFactory;

/**
 * The server passes h2spec, the conformance suite of HTTP/2 and HPACK. Two cases are exceptions,
 * for which RFC 9113 leaves the choice.
 */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class Http2ConformanceTest {

    /**
     * All sections but case 12 of 5.1, which sends HEADERS on a closed stream and waits for the end
     * of the connection. Here only the stream is reset, because trailers may be late: "An endpoint
     * MAY treat receipt of any other type of frame on a closed stream as a connection error" (RFC
     * 9113, 5.1). In RFC 7540, which the suite follows, that was a MUST.
     */
    private static final String SECTIONS =
            "generic hpack http2/3 http2/4 http2/5.1.1 http2/5.1.2 http2/5.3 http2/5.4 http2/5.5"
                    + " http2/6 http2/7 http2/8 http2/5.1/1 http2/5.1/2 http2/5.1/3 http2/5.1/4"
                    + " http2/5.1/5 http2/5.1/6 http2/5.1/7 http2/5.1/8 http2/5.1/9 http2/5.1/10"
                    + " http2/5.1/11 http2/5.1/13";

    private static final int CASES = 145;

    /**
     * A port without TLS serves HTTP/1, too, and responds in HTTP/1 to an invalid preface: "A
     * GOAWAY frame MAY be omitted in this case, since an invalid preface indicates that the peer is
     * not using HTTP/2" (RFC 9113, 3.4).
     */
    private static final String OTHER_PROTOCOL = "http2/3.5 Sends invalid connection preface";

    /** No case that passes waits so long; a busy machine may need some of it. */
    private static final String SILENCE_SECONDS_MAX = "20";

    private static final long SECONDS_MAX = 240;

    @TempDir static Path folder;

    // Both runs are concurrent, because they mostly wait.
    @AutoClose private static Run plain;
    @AutoClose private static Run secure;

    @BeforeAll
    static void start() throws Exception {
        var suite = RequiredTool.go("h2spec").require();

        plain = Run.start(suite, Settings.none(), "plain.xml");
        secure = Run.start(suite, NodeKeys.local().settings(), "secure.xml", "--tls", "--insecure");
    }

    @Test
    void everyCasePassesWithoutTls() throws Exception {
        assertThat(plain.failures()).containsOnlyKeys(OTHER_PROTOCOL);
    }

    @Test
    void everyCasePassesOverTls() throws Exception {
        assertThat(secure.failures()).isEmpty();
    }

    /** One run of the suite against a server of its own. */
    private record Run(RunningServer server, Process suite, Path report) implements AutoCloseable {

        static Run start(Path suite, Settings settings, String report, String... flags)
                throws IOException {
            Handler conformant = request -> RunningServer.text("conformant");
            var server =
                    RunningServer.of(
                            settings,
                            RunningServer.onGet("/", conformant),
                            RunningServer.onPost("/", conformant));
            var file = folder.resolve(report);
            var command = new ProcessBuilder(suite.toString(), "--strict", "--host", "127.0.0.1");
            command.command().addAll(List.of("--port", "" + server.server.port()));
            command.command().addAll(List.of("--timeout", SILENCE_SECONDS_MAX));
            command.command().addAll(List.of("--junit-report", file.toString()));
            command.command().addAll(List.of(flags));
            command.command().addAll(List.of(SECTIONS.split(" ")));
            command.redirectErrorStream(true)
                    .redirectOutput(folder.resolve(report + ".log").toFile());
            return new Run(server, command.start(), file);
        }

        /** Each case that did not pass, with what was expected and what came. */
        Map<String, String> failures() throws Exception {
            assertThat(suite.waitFor(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
            var document =
                    DocumentBuilderFactory.newInstance()
                            .newDocumentBuilder()
                            .parse(report.toFile());
            var cases = elements(document.getElementsByTagName("testcase"));
            assertThat(cases).hasSize(CASES);
            return cases.stream()
                    .filter(one -> !elements(one.getElementsByTagName("*")).isEmpty())
                    .collect(Collectors.toMap(Run::name, Element::getTextContent));
        }

        private static String name(Element one) {
            return one.getAttribute("package") + " " + one.getAttribute("classname");
        }

        private static List<Element> elements(NodeList nodes) {
            return IntStream.range(0, nodes.getLength())
                    .mapToObj(i -> (Element) nodes.item(i))
                    .toList();
        }

        @Override
        public void close() {
            suite.destroyForcibly();
            server.close();
        }
    }
}
