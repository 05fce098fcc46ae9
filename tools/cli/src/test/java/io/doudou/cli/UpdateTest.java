package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** {@code svc update} follows a changed document, and keeps all that was written by hand. */
@Tag("thorough")
class UpdateTest {

    private static final String BIRDS =
            """
            openapi: 3.1.0
            paths:
              /birds:
                get:
                  operationId: countBirds
                  parameters:
                    - {name: kind, in: query, required: true, schema: {type: string}}
                    - {name: place, in: query, required: true, schema: {type: string}}
                  responses: {"200": {content: {application/json: {schema: {type: integer}, example: 5}}}}
              /birds/first:
                get:
                  operationId: firstBird
                  responses: {"200": {content: {application/json: {schema: {$ref: "#/components/schemas/Bird"}}}}}
              # more
            components:
              schemas:
                Bird: {required: [name], properties: {name: {type: string}}}
            """;

    private static final String MORE =
            """
            /birds/last:
                get:
                  operationId: lastBird
                  responses: {"200": {content: {application/json: {schema: {type: string, format: date}}}}}
              /nests:
                delete: {operationId: clearNests, responses: {"204": {description: .}}}\
            """;

    private static final String LOGIN = "\n      security: [{key: []}]";
    private static final String SERVICE = "src/main/java/mock/BirdsService.java";
    private static final String IMPLEMENTATION = "src/main/java/mock/BirdsServiceImpl.java";
    private static final String OWN_CODE = "return kind.length(); // by hand";

    @TempDir private Path folder;
    private Path project;

    @BeforeEach
    void writeDocument() throws IOException {
        Files.writeString(folder.resolve("birds.yaml"), BIRDS);
        project = folder.resolve("mock");
    }

    @Test
    void aMockWithADatabaseFollowsCompletely() throws Exception {
        CommandRun.succeeding(folder, "svc", "init", "mock", "--from", "birds.yaml", "--db");
        assertThat(project.resolve("pom.xml")).content().contains("doudou-data");
        assertThat(project.resolve(".env")).content().contains("GDD_DB_URL=");
        edit("../birds.yaml", "# more", MORE);
        edit("../birds.yaml", "{$ref: \"#/components/schemas/Bird\"}", "{type: string}");

        var again =
                CommandRun.of(
                        new ProjectShell(), folder, "svc", "init", "mock", "-f", "birds.yaml");
        assertThat(again.status()).isOne();
        assertThat(again.output()).contains("doudou svc update");
        CommandRun.succeeding(project, "svc", "update");

        assertThat(project.resolve("src/main/java/mock/Bird.java")).doesNotExist();
        assertThat(project.resolve("src/main/java/mock/Main.java"))
                .content()
                .contains("Database.of(app.settings())", "new NestsServiceImpl(database)");
        var summary = ProjectTests.run(project);
        assertThat(summary.getFailures()).extracting(it -> it.getException()).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(4);
    }

    @Test
    void writtenCodeStaysExamplesFollowAndNewOperationsAreStubs() throws Exception {
        init();
        edit(IMPLEMENTATION, "return 5L;", OWN_CODE);
        edit(
                SERVICE,
                "    Bird firstBird",
                "    @io.doudou.service.Idempotent\n    Bird firstBird");
        edit("src/main/java/mock/Main.java", ".withExamplesOnPrefer()", "");
        edit("../birds.yaml", "# more", MORE);
        edit("../birds.yaml", "example: 5", "example: 6");
        edit("../birds.yaml", "properties: {", "properties: {id: {type: string, format: uuid}, ");
        edit("../birds.yaml", "name: kind", "name: other");
        edit("../birds.yaml", "name: place", "name: kind");

        assertThat(failingUpdate()).contains("no file was changed", "(kind, other) instead of");
        assertThat(CommandRun.succeeding(project, "svc", "update", "--accept"))
                .contains("added lastBird to " + IMPLEMENTATION)
                .contains("BirdsService.countBirds has (kind, other) instead of (kind, place)")
                .contains("NestsService is not served");

        assertThat(project.resolve(IMPLEMENTATION))
                .content()
                .contains(OWN_CODE, "import java.util.UUID;", "lastBird is not implemented yet");
        assertThat(project.resolve(SERVICE)).content().contains("Idempotent", "LocalDate lastBird");
        assertThat(project.resolve("src/test/java/mock/BirdsServiceTest.java"))
                .content()
                .doesNotContain("lastBird");
        assertThat(CommandRun.succeeding(project, "svc", "update"))
                .contains("no source needs to change");
    }

    @Test
    void whatNoLongerFitsIsKeptAndNamed() throws Exception {
        init();
        edit(IMPLEMENTATION, "return 5L;", OWN_CODE);
        edit("src/main/java/mock/Bird.java", "String name", "String name, int own");
        edit("../birds.yaml", "operationId: countBirds", "operationId: sumBirds");
        edit("../birds.yaml", "properties: {", "properties: {age: {type: integer}, ");

        var update = CommandRun.of(new ProjectShell(), project, "svc", "update");

        assertThat(update.status()).isOne();
        assertThat(update.output())
                .contains("Bird.java: you and the document both changed the declaration")
                .contains("countBirds(String, String) is no longer in BirdsService");
        assertThat(project.resolve(IMPLEMENTATION)).content().contains(OWN_CODE, "sumBirds");
        assertThat(project.resolve("src/main/java/mock/Bird.java")).content().contains("int own");
        assertThat(project.resolve("src/main/java/mock/Bird.java.new")).content().contains("age");
        assertThat(CommandRun.of(new ProjectShell(), project, "svc", "update").output())
                .contains("first merge these files", "Bird.java.new");
    }

    @Test
    void aSyntaxErrorOrAnEarlierReleaseChangesNoFile() throws Exception {
        init();
        edit(IMPLEMENTATION, "return 5L;", "return 5L");
        edit("../birds.yaml", "# more", MORE);

        assertThat(CommandRun.of(new ProjectShell(), project, "svc", "update").output())
                .contains(IMPLEMENTATION + " has syntax errors, so no file was changed");
        Files.delete(project.resolve(".doudou/generated.json"));
        assertThat(CommandRun.of(new ProjectShell(), project, "svc", "update").output())
                .contains("by an earlier release", "doudou svc init NEW --from");
        assertThat(project.resolve(SERVICE)).content().doesNotContain("lastBird");
    }

    @Test
    void weakerAccessStopsTheUpdateUntilItIsAccepted() throws Exception {
        requireLogin("countBirds");
        init();
        requireLogin("firstBird");
        assertThat(CommandRun.succeeding(project, "svc", "update"))
                .contains("BirdsService.firstBird gets @Authenticated instead of @PermitAll");

        edit("../birds.yaml", "firstBird" + LOGIN, "firstBird");
        assertThat(failingUpdate())
                .contains("GET /birds/first: BirdsService.firstBird gets @PermitAll instead of");
        assertThat(project.resolve(SERVICE)).content().doesNotContain("@PermitAll");
        CommandRun.succeeding(project, "svc", "update", "--accept");
        assertThat(project.resolve(SERVICE)).content().contains("@PermitAll");
    }

    @Test
    void aLoginThatAnEditKeepsOutFailsEachUpdateUntilItIsThere() throws Exception {
        requireLogin("countBirds");
        init();
        edit(SERVICE, "Bird firstBird", "/* mine */ Bird firstBird");
        requireLogin("firstBird");
        failingUpdate();
        Files.delete(project.resolve(SERVICE + ".new"));

        assertThat(failingUpdate())
                .contains("asks for @Authenticated, but BirdsService.firstBird has @PermitAll");
        edit(SERVICE, "@PermitAll", "");
        CommandRun.succeeding(project, "svc", "update");
    }

    @Test
    void aWrittenRuleOrMethodDoesNotChangeItsOperationUnnoticed() throws Exception {
        init();
        edit(SERVICE, "@Service", "@Service @jakarta.annotation.security.RolesAllowed(\"admin\")");
        edit(IMPLEMENTATION, "return 5L;", OWN_CODE);
        edit("../birds.yaml", "firstBird", "firstBird\n      tags: [zoo]");
        edit("../birds.yaml", "/birds:", "/birds/public:");

        assertThat(failingUpdate())
                .contains(
                        "ZooService.firstBird gets no access rule instead of"
                                + " @RolesAllowed(\"admin\")")
                .contains(
                        "BirdsService.countBirds serves GET /birds/public instead of GET /birds;");
        assertThat(project.resolve("src/main/java/mock/ZooService.java")).doesNotExist();
    }

    @Test
    void anOperationWithANewPathAndNameDoesNotLoseItsRuleUnnoticed() throws Exception {
        init();
        edit(
                SERVICE,
                "    Bird firstBird",
                "    @jakarta.annotation.security.RolesAllowed(\"admin\")\n    Bird firstBird");
        edit("../birds.yaml", "/birds/first", "/birds/oldest");
        edit("../birds.yaml", "firstBird", "oldestBird");

        assertThat(failingUpdate())
                .contains("no file was changed", "if it was renamed to BirdsService.oldestBird");
    }

    @Test
    void integersThatTheServiceWouldClampAreReported() throws Exception {
        Files.writeString(
                folder.resolve("birds.yaml"), BIRDS.replace("{type: string}", "{type: integer}"));

        assertThat(
                        DocumentProject.warnings(
                                DocumentProject.sources(folder.resolve("birds.yaml"), "mock")))
                .singleElement()
                .asString()
                .contains("nearest long in BirdsService.java", "format: int64");
    }

    @Test
    void parameterOrderCommentsAndLineEndsStayAndOldDocumentsGo() throws Exception {
        edit("../birds.yaml", "# more", MORE);
        init();
        var bird = "src/main/java/mock/Bird.java";
        edit(IMPLEMENTATION, "return 5L;", OWN_CODE);
        edit(bird, "package mock;", "/* Licence */\npackage mock; // mine");
        edit(SERVICE, "\n", "\r\n");
        edit("../birds.yaml", "name: kind", "name: other");
        edit("../birds.yaml", "name: place", "name: kind");
        edit("../birds.yaml", "name: other", "name: place");
        edit("../birds.yaml", "properties: {", "properties: {age: {type: integer}, ");
        edit("../birds.yaml", MORE, "");
        assertThat(project.resolve("NestsService.openapi.json")).exists();

        CommandRun.succeeding(project, "svc", "update");

        assertThat(project.resolve(SERVICE))
                .content()
                .contains("countBirds(String kind, String place);\r\n")
                .doesNotContain("lastBird");
        assertThat(project.resolve(bird)).content().contains("Licence", "// mine", " age");
        assertThat(project.resolve("NestsService.openapi.json")).doesNotExist();
        assertThat(project.resolve("BirdsService.openapi.json")).doesNotExist();
        assertThat(failingUpdate("--from", "openapi.json")).contains("would be replaced");
    }

    private void requireLogin(String operation) throws IOException {
        var file = folder.resolve("birds.yaml");
        var text = Files.readString(file).replace(operation, operation + LOGIN);
        var scheme = "  securitySchemes: {key: {type: apiKey, in: header, name: key}}\n";
        Files.writeString(file, text.contains(scheme) ? text : text + scheme);
    }

    private String failingUpdate(String... options) {
        var arguments = Stream.concat(Stream.of("svc", "update"), Stream.of(options));
        var update = CommandRun.of(new ProjectShell(), project, arguments.toArray(String[]::new));
        assertThat(update.status()).as(update.output()).isOne();
        return update.output();
    }

    private void init() {
        CommandRun.succeeding(folder, "svc", "init", "mock", "--from", "birds.yaml");
    }

    private void edit(String path, String old, String replacement) throws IOException {
        var file = project.resolve(path).normalize();
        assertThat(file).content().contains(old);
        Files.writeString(file, Files.readString(file).replace(old, replacement));
    }
}
