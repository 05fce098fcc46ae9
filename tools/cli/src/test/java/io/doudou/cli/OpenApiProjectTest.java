package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code svc init --from} writes tests for the service of a document, which pass at once. */
@Tag("thorough")
class OpenApiProjectTest {

    private static final Path DOCUMENTS = Path.of("src/test/resources/documents").toAbsolutePath();
    private static final Path KENNEL =
            Path.of("../openapi/src/test/resources/kennel/kennel.yaml").toAbsolutePath();

    private static final String ONE_OPERATION =
            """
            openapi: 3.1.0
            security: [{login: []}]
            paths: {/cars: {get: {responses: {"200": {content: {application/json: {schema: {type: integer}}}}}}}}
            components: {securitySchemes: {login: {%s}}}
            """;

    @TempDir private Path folder;

    @Test
    void eachOperationIsCalledThroughTheClientAndRespondsWithItsExample() throws Exception {
        assertThat(init(KENNEL)).contains("  new   src/test/java/mock/AnimalServiceTest.java");

        assertThat(test("AnimalServiceTest"))
                .contains("LOGIN = \"bearer example-key\"")
                .contains("var result = client(LOGIN).getAnimalById(1L);")
                .contains("assertEquals(1L, result.id());")
                .contains("assertEquals(\"doggie\", result.name());")
                .contains("void callersWithoutALoginAreRefused()")
                .doesNotContain("To do");
        assertThat(test("KeeperServiceTest")).doesNotContain("LOGIN", "To do");
        assertThat(passedTests()).isEqualTo(21);
    }

    @Test
    void methodsWithoutKnownValuesAreListedAndTheOthersPass() throws Exception {
        init(DOCUMENTS.resolve("awkward.yaml"));

        assertThat(test("TestsServiceTests"))
                .contains("void getTestRespondsWithTheExample()", "void putTestRespondsWith")
                .containsPattern("To do: [^{]*postPassword,[\\s/]+postPair\\n");
        assertThat(test("LoopsServiceTest")).contains("void theServiceStarts()", "getLoop");
        assertThat(passedTests()).isEqualTo(11);
    }

    @Test
    void aPasswordIsSentWhereTheDocumentWantsOne() throws Exception {
        init(document(ONE_OPERATION.formatted("type: http, scheme: basic")));

        assertThat(test("CarsServiceTest")).contains("LOGIN = \"basic example:example-key\"");
        assertThat(passedTests()).isEqualTo(2);
    }

    @Test
    void eachOperationRequiresTheSchemeThatTheDocumentNames() throws Exception {
        init(
                document(
                        """
                        openapi: 3.0.3
                        security: [{token: []}]
                        paths:
                          /cars:
                            get: {security: [{key: []}], responses: {"204": {description: .}}}
                            put: {security: [{key: []}, {name: []}], responses: {"204": {description: .}}}
                            post: {responses: {"204": {description: .}}}
                            patch: {security: [{key: []}, {name: []}, {token: []}], responses: {"204": {description: .}}}
                            delete: {responses: {"204": {description: .}}}
                        components:
                          securitySchemes:
                            token: {type: oauth2, flows: {implicit: {}}}
                            name: {type: http, scheme: basic}
                            key: {type: apiKey, in: header, name: api_key}
                        """));

        assertThat(folder.resolve("mock/src/main/java/mock/CarsService.java"))
                .content()
                .containsOnlyOnce("bearer")
                .contains("@RolesAllowed(\"bearer\")\npublic interface")
                .contains("@RolesAllowed(\"header:api_key\")\n    void getCars")
                .contains("@RolesAllowed({\"basic\", \"header:api_key\"})\n    void putCars")
                .contains("@Authenticated\n    void patchCars");
        assertThat(folder.resolve("mock/.env"))
                .content()
                .contains("\nGDD_LOGIN_SCHEME_ROLES=true\n");
        assertThat(folder.resolve("mock/Dockerfile"))
                .content()
                .contains("\nENV GDD_LOGIN_SCHEME_ROLES=true\n");
        assertThat(passedTests()).isEqualTo(6);
    }

    @Test
    void emptyResponsesOfSwagger2HaveTheMediaTypeThatItProduces() throws Exception {
        init(
                document(
                        """
                        swagger: "2.0"
                        produces: [application/xml, application/json]
                        paths:
                          /cars:
                            put: {responses: {"400": {description: .}}}
                            post: {produces: [text/plain], responses: {"201": {description: .}}}
                            delete: {produces: [], responses: {"204": {description: .}}}
                        """));
        Files.writeString(
                folder.resolve("mock/src/test/java/mock/HeadersTest.java"),
                """
                package mock;

                import static org.junit.jupiter.api.Assertions.assertEquals;

                import io.doudou.app.Application;
                import io.doudou.option.Settings;
                import java.net.URI;
                import java.net.http.*;

                class HeadersTest {
                    @org.junit.jupiter.api.Test
                    void responses() throws Exception {
                        try (var service = Application.onFreePort(Settings.none())) {
                            service.serve(CarsServiceRoutes.of(new CarsServiceImpl())).start();
                            assertEquals("204 [application/json]", call(service, "PUT"));
                            assertEquals("201 [text/plain]", call(service, "POST"));
                            assertEquals("204 []", call(service, "DELETE"));
                        }
                    }

                    String call(Application service, String verb) throws Exception {
                        var request = HttpRequest.newBuilder(URI.create(service.address() + "/cars"))
                                .method(verb, HttpRequest.BodyPublishers.noBody());
                        try (var http = HttpClient.newHttpClient()) {
                            var response = http.send(request.build(), HttpResponse.BodyHandlers.discarding());
                            return response.statusCode() + " " + response.headers().allValues("Content-Type");
                        }
                    }
                }
                """);

        assertThat(passedTests()).isEqualTo(4);
    }

    @Test
    void aServiceWhoseOnlyLoginIsNotSupportedSaysSoAndIsNotOpen() throws Exception {
        assertThat(init(document(ONE_OPERATION.formatted("type: mutualTLS"))))
                .contains("securitySchemes.login is left out, and callers send a bearer token");

        assertThat(test("CarsServiceTest")).contains("void callersWithoutALoginAreRefused()");
        assertThat(passedTests()).isEqualTo(2);
    }

    @Test
    void typesThatAllReferToOneAnotherHaveExamplesThatCompile() throws Exception {
        var properties = each("p%1$d: {$ref: \"#/components/schemas/T%1$d\"}, ");
        init(
                document(
                        """
                        openapi: 3.0.3
                        paths: {/all: {get: {responses: {"200": {content: {application/json:
                          {schema: {$ref: "#/components/schemas/T0"}}}}}}}}
                        components:
                          schemas:
                        """
                                + each("    T%d: {properties: {PARTS name: {type: string}}}\n")
                                        .replace("PARTS", properties)));

        assertThat(passedTests()).isEqualTo(1);
    }

    private static String each(String format) {
        return IntStream.range(0, 8).mapToObj(format::formatted).collect(Collectors.joining());
    }

    @Test
    void aSchemaMayHaveTheNameOfTheMainClass() throws IOException {
        init(
                document(
                        """
                        openapi: 3.0.3
                        paths: {/now: {get: {responses: {"200": {content: {application/json:
                          {schema: {$ref: "#/components/schemas/Main"}}}}}}}}
                        components: {schemas: {Main: {properties: {heat: {type: number}}}}}
                        """));

        assertThat(folder.resolve("mock/src/main/java/mock/Main.java"))
                .content()
                .contains("record");
        assertThat(folder.resolve("mock/src/main/java/mock/ServiceMain.java"))
                .content()
                .contains("class ServiceMain", ".serve(NowServiceRoutes");
        assertThat(folder.resolve("mock/pom.xml")).content().contains(">mock.ServiceMain<");
    }

    @Test
    void anOperationRequiresAllItsSchemesAndScopes() throws Exception {
        init(
                document(
                        """
                        openapi: 3.0.3
                        paths:
                          /cars:
                            get: {security: [{app: [], user: []}], responses: {"204": {description: .}}}
                            put: {security: [{oauth: [read, admin]}], responses: {"204": {description: .}}}
                            post: {security: [{tls: []}], responses: {"204": {description: .}}}
                        components:
                          securitySchemes:
                            app: {type: apiKey, in: header, name: X-App}
                            user: {type: apiKey, in: header, name: X-User}
                            oauth: {type: oauth2, flows: {implicit: {}}}
                            tls: {type: mutualTLS}
                        """));

        assertThat(folder.resolve("mock/src/main/java/mock/CarsService.java"))
                .content()
                .contains(
                        "(\"header:X-App && header:X-User && scheme:app && scheme:user\")",
                        "(\"bearer && scope:admin && scope:read\")",
                        "(\"scheme:tls\")");
        assertThat(passedTests()).isEqualTo(4);
    }

    @Test
    void anImplementationThatHasCodeGetsNoTestOfExamples() throws IOException {
        var document = document(ONE_OPERATION.formatted("type: http, scheme: basic"));
        init(document);
        Files.delete(folder.resolve("mock/src/test/java/mock/CarsServiceTest.java"));

        assertThat(init(document)).doesNotContain("CarsServiceTest");
    }

    private Path document(String text) throws IOException {
        return Files.writeString(folder.resolve("openapi.yaml"), text);
    }

    private String init(Path document) {
        return CommandRun.succeeding(folder, "svc", "init", "mock", "-f", document.toString());
    }

    private String test(String name) throws IOException {
        return Files.readString(folder.resolve("mock/src/test/java/mock/" + name + ".java"));
    }

    private long passedTests() throws Exception {
        var summary = ProjectTests.run(folder.resolve("mock"));
        assertThat(summary.getFailures())
                .extracting(it -> it.getTestIdentifier().getDisplayName() + " " + it.getException())
                .isEmpty();
        return summary.getTestsSucceededCount();
    }
}
