package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.tree.TreeParser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;

/** A service from a document takes and sends the members that the document says it does. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class MockValuesTest {

    private static final String JSON = "application/json";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String MERGE = "application/merge-patch+json";
    private static final String VENDOR = "application/vnd.bank+json";

    private final HttpClient http = HttpClient.newHttpClient();

    private Path project;
    private String output;
    private WatchedProject mock;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        var document = Path.of("src/test/resources/documents/accounts.yaml").toAbsolutePath();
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
    void writeOnlyMembersAreNeverSent() throws Exception {
        var path = add("'pin':1234");

        assertThat(get(path, JSON)).contains("Ada").doesNotContain("password", "pin");
        assertThat(get(path, "application/xml"))
                .contains("<name>Ada")
                .doesNotContain("password", "pin");
    }

    @Test
    void aRequiredWriteOnlyMemberIsRequiredInRequests() throws Exception {
        assertThat(send("POST", "/accounts", JSON, "{'name':'Ada'}"))
                .startsWith("400")
                .contains("password");
        assertThat(send("POST", "/accounts", JSON, "{'name':'Ada','password':null}"))
                .startsWith("400");
        assertThat(send("POST", "/accounts", FORM, "name=Ada")).startsWith("400");
        assertThat(send("POST", "/accounts", FORM, "name=Ada&password=abc")).startsWith("201");
    }

    @Test
    void readOnlyMembersAreTheServicesOwn() throws Exception {
        var first = add("'id':77,'tier':'gold'");

        assertThat(add("'id':77")).isNotEqualTo(first);
        assertThat(get(first, JSON)).contains("basic").doesNotContain("77");
    }

    @Test
    void theOwnDocumentHasBothMarks() throws IOException {
        var document = Files.readAllBytes(project.resolve("AccountsService.openapi.json"));
        var account = TreeParser.lenient().parse(document).at("components", "schemas", "Account");

        assertThat(account.at("properties", "id", "readOnly").isTrue()).isTrue();
        assertThat(account.at("properties", "password", "writeOnly").isTrue()).isTrue();
        assertThat(account.at("required").compact()).contains("password");
    }

    @Test
    void aMergePatchMergesObjectsAndMaps() throws Exception {
        var path = add("'address':{'city':'Bern','street':'A'},'labels':{'a':'1','b':'2'}");

        assertThat(send("PATCH", path, MERGE, "{'address':{'street':'B'},'labels':{'c':'3'}}"))
                .endsWith("{'city':'Bern','street':'B'},'labels':{'a':'1','b':'2','c':'3'}}");
        assertThat(send("PATCH", path, MERGE, "{'address':{'street':null}}"))
                .contains("{'city':'Bern','street':null}");
    }

    @Test
    void aMergePatchThatReplacesAnObjectIsReported() throws Exception {
        var path = add("'card':{'kind':'debit','limit':1}");

        assertThat(send("PATCH", path, MERGE, "{'card':{'kind':'debit','limit':2}}"))
                .contains("'limit':2");
        assertThat(mock.awaitLine("a merge patch has replaced")).contains("Account.card");
    }

    @Test
    void nullRemovesAnEntryOfAMap() throws Exception {
        var path = add("'labels':{'a':'1','b':'2'}");

        assertThat(send("PATCH", path, MERGE, "{'labels':{'a':null}}")).startsWith("200");
        assertThat(get(path, JSON)).endsWith("'labels':{'b':'2'}}");
        assertThat(send("PUT", path, JSON, "{'labels':{'a':null,'c':'3'}}"))
                .endsWith("'labels':{'c':'3'}}");
    }

    @Test
    void anAlternativeHasItsDiscriminatorAlsoOutsideItsChoice() throws Exception {
        assertThat(get("/cards/debit", JSON)).startsWith("200 {'kind':'debit',");
        assertThat(get("/cards/any", JSON)).containsOnlyOnce("'kind':'debit'");
    }

    @Test
    void theMediaTypesOfTheDocumentAreAcceptable() throws Exception {
        assertThat(get("/cards/count", VENDOR)).isEqualTo("200 7");
        assertThat(get("/cards/totals", VENDOR)).isEqualTo("200 {'a':1}");
        assertThat(get("/cards/notes", VENDOR)).isEqualTo("200 [1]");
        assertThat(get("/cards/debit", VENDOR)).startsWith("200");
    }

    @Test
    void whatTheServiceDoesNotFollowIsReported() {
        assertThat(output)
                .contains("example.limit does not fit its schema")
                .containsPattern("issuer\\S+ is left out: a string is sent as application/json");
    }

    @Test
    void theGeneratedTestsPass() throws Exception {
        var summary = ProjectTests.run(project);

        assertThat(summary.getFailures()).extracting(it -> it.getException()).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(10);
    }

    /** Adds an account with these further members, and returns its path. */
    private String add(String members) throws Exception {
        var body = "{'name':'Ada','password':'secret'," + members + "}";
        var response = send("POST", "/accounts", JSON, body);
        assertThat(response).startsWith("201 {'id':");
        return "/accounts/" + response.replaceFirst(".*'id':(\\d+).*", "$1");
    }

    private String get(String path, String accept) throws Exception {
        return send(HttpRequest.newBuilder(mock.address().resolve(path)).header("Accept", accept));
    }

    private String send(String verb, String path, String type, String body) throws Exception {
        return send(
                HttpRequest.newBuilder(mock.address().resolve(path))
                        .header("Content-Type", type)
                        .method(verb, BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    /** The status and the body, with single quotes for double ones. */
    private String send(HttpRequest.Builder request) throws Exception {
        var response = http.send(request.build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().replace('"', '\'');
    }
}
