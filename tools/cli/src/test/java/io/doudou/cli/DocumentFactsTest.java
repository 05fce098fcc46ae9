package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A service from a document has its defaults, errors and examples, and reports what it drops. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class DocumentFactsTest {

    private final HttpClient http = HttpClient.newHttpClient();

    private Path project;
    private String output;
    private WatchedProject mock;

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void start(@TempDir Path folder) throws Exception {
        var document = Path.of("src/test/resources/documents/languages.yaml").toAbsolutePath();
        output = CommandRun.succeeding(folder, "svc", "init", "mock", "-f", document.toString());
        project = folder.resolve("mock");
        mock = WatchedProject.run(project);
    }

    @AfterAll
    void stop() throws IOException {
        http.close();
        mock.close();
    }

    @Test
    void defaultsAreAppliedAndDocumented() throws IOException {
        assertThat(project.resolve("src/main/java/mock/LanguagesService.java"))
                .content()
                .contains(
                        "@Default(\"7\") long count",
                        "@Default(\"very-hard\")",
                        "@Default(\"80\")");
        var count = operation("/languages", "get").at("parameters").elements().getFirst();
        assertThat(count.at("schema", "default").text()).isEqualTo("7");
    }

    @Test
    void theOwnDocumentHasTheResponsesAndExamples() throws IOException {
        var list = operation("/languages", "get");
        var responses = list.at("responses");
        assertThat(responses.members()).containsKeys("200", "404", "409", "422", "503");
        assertThat(responses.at("200", "description").text()).isEqualTo("All languages.");
        assertThat(responses.at("409", "description").text()).isEqualTo("Under review.");
        assertThat(responses.at("404", "content", "application/json").compact())
                .contains(
                        "schemas/Complaint",
                        "\"example\":{\"fields\":{\"level\":[\"is not taught\"]}}");
        assertThat(responses.at("200", "content", "application/json", "examples").members())
                .containsOnlyKeys("some", "none");
        assertThat(list.at("parameters").elements().getFirst().at("example").text()).isEqualTo("3");
        assertThat(operation("/languages/{id}", "patch").at("requestBody").compact())
                .contains("\"example\":{\"note\":null}");
        assertThat(document().at("components").compact()).contains("\"example\":[\"a\",\"b\"]");
    }

    @Test
    void eachDroppedFactIsReported() {
        assertThat(output)
                .contains(
                        "parameters.2.schema.default is not applied: its own schema does not allow"
                                + " it",
                        "LanguageChange.properties.name.default is not applied: in a PATCH",
                        "responses.503.content.text/html.schema is left out",
                        "missing.example is left out: it does not fit",
                        "headers.X-Cost is not sent",
                        "responses.202 is only documented");
    }

    @Test
    void anEmptyParameterIsRefusedThoughItHasADefault() throws Exception {
        assertThat(get("/languages?level=&count=", ""))
                .startsWith("422")
                .contains("level", "count");
    }

    @Test
    void anErrorNamesItsProblems() throws Exception {
        assertThat(get("/languages?count=0", "")).startsWith("422 {\"fields\":{\"count\":[\"");
    }

    @Test
    void aListInAnEnvelopeIsTheExampleAndAPatchTellsNullFromMissing() throws Exception {
        assertThat(get("/languages", ""))
                .isEqualTo(
                        """
                        200 {"data":[{"id":3,"name":"Thai","level":"very-hard","note":"tonal"},\
                        {"id":4,"name":"Dutch","level":"easy"}]}\
                        """);

        assertThat(send("PATCH", "/languages/3", "{}", "")).contains("Thai", "tonal");
        assertThat(send("PATCH", "/languages/3", "{\"note\":\"far too long\"}", ""))
                .startsWith("4");
        assertThat(send("PATCH", "/languages/3", "{\"note\":null}", ""))
                .isEqualTo("200 {\"id\":3,\"name\":\"Thai\",\"level\":\"very-hard\"}");
    }

    @Test
    void anExampleMayHaveTimesMapsAlternativesAndAnyJson() throws Exception {
        assertThat(send("POST", "/languages/report", "{}", ""))
                .isEqualTo(
                        """
                        200 {"at":"2020-02-03T04:05:06Z","text":"two\\nlines","counts":{"th":2},\
                        "extra":[1.5,{"a":true}],"author":{"kind":"Bot","model":"m1"}}\
                        """);
    }

    @Test
    void preferChoosesTheResponse() throws Exception {
        assertThat(get("/languages", "example=none")).isEqualTo("200 {\"data\":[]}");
        assertThat(get("/languages", "respond-async, code=\"404\""))
                .isEqualTo("404 {\"fields\":{\"level\":[\"is not taught\"]}}");
        assertThat(get("/languages", "code=409"))
                .startsWith("409 {\"fields\":")
                .contains("Under review.");
        assertThat(send("POST", "/languages/report", "{}", "code=202")).isEqualTo("202 ");
        assertThat(get("/languages/4", "code=200")).contains("Dutch");
    }

    @Test
    void aPreferenceThatTheDocumentLacksIsRefused() throws Exception {
        assertThat(get("/languages", "example=all"))
                .startsWith("422")
                .contains("It has: some, none.");
        assertThat(get("/languages", "code=201")).startsWith("422").contains("no response 201");
        assertThat(get("/languages", "code=99")).startsWith("422").contains("from 200 to 599");
    }

    @Test
    void theGeneratedTestsPass() throws Exception {
        var summary = ProjectTests.run(project);

        assertThat(summary.getFailures()).extracting(it -> it.getException()).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(4);
    }

    private Json document() throws IOException {
        return TreeParser.lenient().parse(Files.readAllBytes(project.resolve("openapi.json")));
    }

    private Json operation(String path, String verb) throws IOException {
        return document().at("paths", path, verb);
    }

    private String get(String path, String prefer) throws Exception {
        return send("GET", path, "", prefer);
    }

    private String send(String verb, String path, String body, String prefer) throws Exception {
        var request =
                HttpRequest.newBuilder(mock.address().resolve(path))
                        .header("Content-Type", "application/json")
                        .header("Prefer", prefer)
                        .method(verb, BodyPublishers.ofString(body));
        var response = http.send(request.build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
