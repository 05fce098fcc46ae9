package io.doudou.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Malformed;
import io.doudou.openapi.DocumentSources.Detail;
import io.doudou.service.Download;
import io.doudou.service.Reply;
import io.doudou.service.Upload;
import io.doudou.stream.Source;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** A client reaches every media type and response of an operation, as servers really send them. */
class MediaTypesTest {

    private static final Map<String, String> RESPONSES = new ConcurrentHashMap<>();
    private static final String PIECE = "{\"text\":\"a\"}";

    @AutoClose private static CalledDocument api;

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        var document = CalledDocument.resource("/media/media.yaml");
        api = new CalledDocument(document, folder, RESPONSES, Map.of(), Set.of(Detail.HEADERS));
    }

    @BeforeEach
    void forgetResponses() {
        RESPONSES.clear();
    }

    @Test
    void acceptNamesTheVersionOfTheDocument() throws Exception {
        RESPONSES.put("GET /api/stock", "{\"id\":1,\"text\":\"a\"}");

        call("stock");
        assertThat(api.accepted()).isEqualTo("application/json; version=3");
        call("stockAsShopV2");
        assertThat(api.accepted()).isEqualTo("application/vnd.shop.v2+json");
    }

    @Test
    void anotherVersionIsNotReadAsAnEmptyRecord() {
        RESPONSES.put("GET /api/stock", "200 application/vnd.shop.v1+json\n{\"amount\":4}");

        assertThatThrownBy(() -> call("stockAsShopV2"))
                .isInstanceOf(Malformed.class)
                .hasMessageContaining(
                        "application/vnd.shop.v1+json instead of application/vnd.shop.v2+json");
    }

    @Test
    void aCookieIsSentAsItIs() throws Exception {
        call("cart", "ab/c+d%3A==");

        assertThat(api.request()).endsWith("Cookie: session=ab/c+d%3A==");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3cret; admin=1", "s3cret b", "s3cret\r\nX: y", "s3cretä", "s3cret,b"})
    void aValueThatCannotBeACookieIsRefused(String value) {
        assertThatThrownBy(() -> call("cart", value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("cookie session can hold only")
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    text/plain       | Hello, world | Hello, world
                    text/plain       | "quoted"     | "quoted"
                    text/plain       | null         | null
                    application/json | "quoted"     | quoted
                    application/json | Hello        | Hello
                    text/plain       | ''           | ''
                    """)
    void aStringOfAnyTypeIsReadAsItIsLabelled(String type, String body, String result)
            throws Exception {
        RESPONSES.put("GET /api/hello", "200 " + type + "\n" + body);

        assertThat(call("hello")).isEqualTo(result);
        assertThat(api.accepted()).isEqualTo("*/*");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    text/html        | Hello, world | Hello, world
                    text/html        | 1.50         | 1.50
                    text/html        | 007          | 007
                    text/html        | true         | true
                    text/html        | {"a": 1}     | {"a": 1}
                    text/plain       | "quoted"     | quoted
                    """)
    void aStringThatTheDocumentCallsJsonMayBePlainText(String type, String body, String result)
            throws Exception {
        RESPONSES.put("POST /api/hello", "200 " + type + "\n" + body);

        assertThat(call("echo", "")).isEqualTo(result);
    }

    @Test
    void springGetsStringsAndBytesWithoutQuotes() throws Exception {
        RESPONSES.put("POST /api/hello", "ok");
        RESPONSES.put("PUT /api/hello", "200 application/pdf\nabcd");

        call("echo", "say \"hi\"");
        assertThat(api.request()).endsWith("application/json\nsay \"hi\"");
        call("echoWithJson", "hi");
        assertThat(api.request()).endsWith("application/json\n\"hi\"");
        assertThat(call("store", (Object) "raw".getBytes(UTF_8))).isEqualTo("abcd".getBytes(UTF_8));
        assertThat(api.request()).endsWith("\nraw");
    }

    @Test
    void anyJsonMayBeTextOrBytesButNotBrokenJson() throws Exception {
        RESPONSES.put("GET /api/anything", "200 text/csv\na,b");
        assertThat(call("anything")).isEqualTo("a,b");
        RESPONSES.put("GET /api/anything", "200 image/png\nPNG");
        assertThat(call("anything")).isEqualTo("PNG".getBytes(UTF_8));
        RESPONSES.put("GET /api/anything", "{\"a\":");
        assertThatThrownBy(() -> call("anything")).isInstanceOf(Malformed.class);
    }

    @Test
    void anEmptyResponseIsNullWhereTheResultAllowsIt() throws Exception {
        RESPONSES.put("GET /api/piece", "200 text/plain\n");
        RESPONSES.put("GET /api/pieces", "304 /unused\n");
        RESPONSES.put("GET /api/stock", "200 text/plain\n");

        assertThat(call("find", Map.of())).isNull();
        assertThat(call("list", "\"7\"")).isNull();
        assertThatThrownBy(() -> call("stock")).hasMessageContaining("200 without a body");
    }

    @Test
    void theEntriesOfAMapAreParametersOrFields() throws Exception {
        var entries = new TreeMap<>(Map.of("a&b", "c=d", "size", "2"));

        call("find", entries);
        assertThat(api.request()).isEqualTo("GET /api/piece?a%26b=c%3Dd&size=2");
        call("label", api.newRecord("Job", 7L), Map.of("size", "2"));
        assertThat(api.decodedRequest()).endsWith("\njob={\"id\":7}&size=2");
    }

    @Test
    void partsHaveTheirMediaTypes() throws Exception {
        var job = api.newRecord("Job", 7L);

        call("upload", job, "a,b", Upload.of("a", "application/octet-stream", new byte[1]));
        assertThat(api.request())
                .contains(
                        "name=\"meta\"\r\nContent-Type: application/json\r\n\r\n{\"id\":7}\r\n",
                        "name=\"rows\"\r\nContent-Type: text/csv\r\n\r\na,b\r\n",
                        "filename=\"a\"\r\nContent-Type: image/png\r\n");
        call("upload", job, "", Upload.of("a", "image/gif", new byte[1]));
        assertThat(api.request()).contains("Content-Type: image/gif");
    }

    @Test
    void eachKindOfPatchHasAMethod() throws Exception {
        call("change", Map.of("size", 2));
        assertThat(api.request()).endsWith("application/merge-patch+json\n{\"size\":2}");
        call("changeWithJsonPatch", List.of(Map.of("op", "test")));
        assertThat(api.request()).endsWith("application/json-patch+json\n[{\"op\":\"test\"}]");
        call("changeWithApplyPatch", Map.of("size", 2));
        assertThat(api.request()).endsWith("application/apply-patch+yaml\n{\"size\":2}");
    }

    @Test
    void streamsAndFilesBesideJsonHaveMethodsWithHeaders() throws Exception {
        RESPONSES.put("GET /api/answer", "200 text/event-stream\ndata: " + PIECE + "\n\n");
        var events = (Reply<?>) call("answerAsStream");
        try (var source = (Source<?>) events.value()) {
            assertThat(String.valueOf(source.next())).startsWith("Piece[text=a");
        }
        assertThat(events.header("Content-Type")).contains("text/event-stream");
        assertThat(api.accepted()).isEqualTo("text/event-stream, */*;q=0.1");
        assertThatThrownBy(() -> call("answer")).hasMessageContaining("returns a Source");

        RESPONSES.put("GET /api/answer", "200 text/csv\na,b");
        assertThat(((Reply<?>) call("answerAsCsv")).value()).isEqualTo("a,b");
        assertThat(api.accepted()).startsWith("text/csv,");
        try (var file = (Download) ((Reply<?>) call("answerAsPdf")).value()) {
            assertThat(file.stream()).hasContent("a,b");
        }
        assertThat(api.accepted()).startsWith("application/pdf,");
    }

    @Test
    void aWatchIsReadAsLinesOfJson() throws Exception {
        RESPONSES.put("GET /api/pieces", "{\"type\":\"ADDED\"}\n{\"type\":\"DELETED\"}\n");

        try (var source = (Source<?>) call("listAsStream", "")) {
            assertThat(source.next() + " " + source.next())
                    .isEqualTo("{type=ADDED} {type=DELETED}");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    200 application/json | {"text":"a"} | status=200, ok=Piece[text=a
                    202 application/json | {"id":7}     | status=202, ok=null, accepted=Job[id=7
                    203 text/plain       | later        | accepted=null, status203=later
                    204 text/plain       | ''           | status=204, ok=null, accepted=null, status203=null
                    """)
    void eachStatusHasItsOwnBody(String head, String body, String result) throws Exception {
        RESPONSES.put("POST /api/piece", head + "\n" + body);

        assertThat(call("create").toString()).contains(result);
    }

    @Test
    void theBodyOfAnUnknownStatusIsNotDropped() {
        RESPONSES.put("POST /api/piece", "201 application/json\n" + PIECE);

        assertThatThrownBy(() -> call("create"))
                .hasMessageContaining("no component for the body of a 201");
    }

    @Test
    void aSuccessWithoutABodyIsNeitherAnErrorNorAnEmptyFile() throws Exception {
        RESPONSES.put("POST /api/commit", "202 text/plain\n");
        RESPONSES.put("GET /api/archive", "202 text/plain\n");

        assertThat(call("commit")).isNull();
        var archive = (Reply<?>) call("archive", "[{}]");
        ((Download) archive.value()).close();
        assertThat(archive.status()).isEqualTo(202);
        assertThat(api.decodedRequest()).isEqualTo("GET /api/archive?only=[{}]");
    }

    @Test
    void headReturnsTheHeaders() throws Exception {
        RESPONSES.put("HEAD /api/stock", "200 image/png\n");

        assertThat(((Reply<?>) call("hasStock")).header("Content-Type")).contains("image/png");
    }

    @Test
    void aDocumentedRedirectIsItsAddress() throws Exception {
        RESPONSES.put("GET /api/login", "307 issuer?state=1\n");

        assertThat(call("login")).isEqualTo(api.serverAddress() + "/api/issuer?state=1");
        assertThat(call("archiveLocation", "[]")).isNull();
    }

    @Test
    void redirectsAreFollowedOnTheSameServer() throws Exception {
        RESPONSES.put("POST /api/hello", "307 " + api.serverAddress() + "/api/hello/\n");
        RESPONSES.put("POST /api/hello/", "repeated");
        assertThat(call("echo", "hi")).isEqualTo("repeated");
        assertThat(api.request()).startsWith("POST /api/hello/\n").endsWith("\nhi");

        RESPONSES.put("POST /api/hello", "303 /result?id=1\n");
        RESPONSES.put("GET /result", "fetched");
        assertThat(call("echo", "hi")).isEqualTo("fetched");
        assertThat(api.request()).isEqualTo("GET /result?id=1");
    }

    @Test
    void otherRedirectsAreRefusedWithTheReason() throws Exception {
        try (var other = new ForeignServer(Map.of())) {
            RESPONSES.put("GET /api/hello", "302 " + other.address() + "/a?key=s3cret\n");
            assertThatThrownBy(() -> call("hello"))
                    .hasMessageContaining(other.address() + "/a is not followed, because it leaves")
                    .hasMessageNotContaining("s3cret");
            assertThat(other.requests()).isZero();
        }
        RESPONSES.put("GET /api/hello", "302 /api/hello\n");
        assertThatThrownBy(() -> call("hello")).hasMessageContaining("redirected 5 times");
        RESPONSES.put("POST /api/hello", "301 /result\n");
        assertThatThrownBy(() -> call("echo", "hi"))
                .hasMessageContaining("whether to repeat the POST");
    }

    @Test
    void whatIsLeftOutOrAssumedIsReported() {
        assertThat(api.sources().omissions())
                .hasSize(4)
                .anyMatch(each -> each.contains("application/xml is left out"))
                .anyMatch(each ->
                        each.endsWith("as Spring expects: echoWithJson sends a JSON string"));
    }

    private static Object call(String method, Object... arguments) throws Exception {
        return api.call("ApiService", method, arguments);
    }
}
