package io.doudou.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.service.Upload;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Paths and values as many public documents write them, though the specification has other ways.
 */
@TestInstance(Lifecycle.PER_CLASS)
class LooseDocumentTest {

    private static final String DOCUMENT =
            """
            openapi: 3.1.0
            paths:
              /files/{file-id}:
                get: {operationId: find, responses: {"204": {description: None.}}}
              /files/{file-id}#share:
                put:
                  operationId: share
                  parameters: [{name: file-id, in: query, schema: {type: integer}}]
                  responses: {"204": {description: Shared.}}
              /files/{file-id}#hide:
                put:
                  operationId: hide
                  parameters: [{name: file-id, in: path, schema: {type: string}}]
                  responses: {"204": {description: Hidden.}}
              /files/{file-id}/scan?deep=true:
                post: {operationId: scan, responses: {"204": {description: Scanned.}}}
              /pictures:
                post:
                  operationId: hang
                  requestBody:
                    content:
                      multipart/form-data:
                        schema: {properties: {picture: {type: string, contentEncoding: binary}}}
                  responses:
                    "200":
                      description: Its digest.
                      content: {application/json: {schema: {type: string, contentEncoding: base64}}}
              /things:
                get:
                  operationId: things
                  responses:
                    "200":
                      description: All.
                      content:
                        application/json:
                          schema: {type: array, items: {$ref: "#/components/schemas/Thing"}}
              /shelves/{shelf}:
                get:
                  operationId: shelf
                  parameters:
                    - {name: shelf, in: path, required: true, schema: {$ref: "#/components/schemas/Place"}}
                    - {name: sort, in: query, schema: {anyOf: [{type: string}, {type: array, items: {type: string}}]}}
                  responses: {"204": {$ref: "#/components/responses/none {of it}"}}
              /lamps:
                get:
                  operationId: lamps
                  parameters:
                    - {name: colour, in: query, schema: {$ref: "#/components/schemas/Colour"}}
                    - {name: watts, in: query, schema: {anyOf: [{type: integer}, {type: "null"}]}}
                  responses:
                    "200":
                      description: One.
                      content: {application/json: {schema: {$ref: "#/components/schemas/Lamp"}}}
            components:
              responses:
                "none {of it}": {description: None., content: {application/json: {schema: {type: string}}}}
              schemas:
                Place: {type: object, properties: {room: {type: string}, row: {type: integer}}}
                Thing:
                  oneOf:
                    - {$ref: "#/components/schemas/TableThing"}
                    - {$ref: "#/components/schemas/ChairThing"}
                    - {$ref: "#/components/schemas/StoolThing"}
                  discriminator: {propertyName: kind}
                TableThing: {properties: {kind: {enum: [table]}, legs: {type: integer}}}
                ChairThing: {properties: {kind: {const: chair}, owner: {type: string}}}
                StoolThing: {properties: {kind: {const: chair}, height: {type: integer}}}
                Colour:
                  type: string
                  oneOf:
                    - {const: r, title: RED, description: As a rose.}
                    - {const: -r, title: NOT_RED}
                Lamp:
                  type: object
                  required: [colour, level, model, weight, since]
                  properties:
                    colour: {$ref: "#/components/schemas/Colour"}
                    level: {type: integer, oneOf: [{const: 1, title: LOW}, {const: 2, title: HIGH}]}
                    model: {anyOf: [{type: string}, {type: string, enum: [a, b]}]}
                    weight: {anyOf: [{type: integer}, {type: number}]}
                    since: {oneOf: [{type: string, format: date-time}, {type: string}]}
            """;

    private static final String LAMP =
            "{\"colour\":\"-r\",\"level\":2,\"model\":\"c\",\"weight\":7,\"since\":\"May\"}";

    @AutoClose private CalledDocument document;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        var file = folder.resolve("loose.yaml");
        Files.writeString(file, DOCUMENT);
        document =
                new CalledDocument(
                        file.toUri(),
                        folder,
                        Map.of(
                                "GET /lamps",
                                LAMP,
                                "POST /pictures",
                                "\"AQI=\"",
                                "GET /things",
                                "[{\"kind\":\"table\",\"legs\":\"4\"},{\"kind\":\"chair\",\"owner\":7},{\"kind\":\"chair\",\"height\":2}]"));
    }

    @Test
    void anUndeclaredPathVariableBecomesAParameter() throws Exception {
        document.call("FilesService", "find", "a/b");
        assertThat(document.request()).isEqualTo("GET /files/a%2Fb");
        document.call("FilesService", "share", 7L);
        assertThat(document.request()).isEqualTo("PUT /files/7");
    }

    @Test
    void aPathFragmentIsNotSentButAFixedQueryIs() throws Exception {
        document.call("FilesService", "hide", "7");
        assertThat(document.request()).isEqualTo("PUT /files/7");
        document.call("FilesService", "scan", "7", "true");
        assertThat(document.request()).isEqualTo("POST /files/7/scan?deep=true");
    }

    @Test
    void bytesAreAFileInAFormAndAnArrayInJson() throws Exception {
        var picture = Upload.of("a.png", "image/png", new byte[] {1});
        assertThat(document.call("PicturesService", "hang", picture)).isEqualTo(new byte[] {1, 2});
        assertThat(document.request()).contains("filename=\"a.png\"");
    }

    @Test
    void aDiscriminatorIsTheOnlyValueThatARecordAllows() throws Exception {
        assertThat(document.call("ThingsService", "things"))
                .hasToString("[TableThing[legs=4], ChairThing[owner=7], StoolThing[height=2]]");
    }

    @Test
    void anObjectInAPathIsAText() throws Exception {
        document.call("ShelvesService", "shelf", "room,hall,row,2", List.of("a", "b"));
        assertThat(document.decodedRequest())
                .isEqualTo("GET /shelves/room,hall,row,2?sort=a&sort=b");
        assertThat(document.sources().omissions())
                .contains(
                        "loose.yaml: paths./shelves/{shelf}.get.parameters.0 is a text, which"
                                + " callers write themselves");
    }

    @Test
    void valuesWithTitlesAreConstants() throws Exception {
        assertThat(document.sources().files().get("Colour.java"))
                .contains("/** As a rose. */\n    @JsonName(\"r\")\n    RED,", "NOT_RED");
        assertThat(document.sources().files().get("Lamp.java"))
                .contains("@param level 1: LOW, 2: HIGH");
    }

    @Test
    void alternativesOfOneKindHaveItsType() throws Exception {
        var lamp = document.call("LampsService", "lamps", null, 60L);
        assertThat(document.request()).isEqualTo("GET /lamps?watts=60");
        assertThat(lamp)
                .hasToString("Lamp[colour=NOT_RED, level=2, model=c, weight=7.0, since=May]");
    }

    @Test
    void clashingNamesAndUnusualBodiesCompile(@TempDir Path folder) throws Exception {
        var file = folder.resolve("boxes.yaml");
        Files.writeString(
                file,
                """
                openapi: 3.0.3
                paths:
                  /boxes:
                    get:
                      parameters: [{name: status, in: query, schema: {type: string, enum: [new]}}]
                      responses:
                        "200": {description: All., content: {application/vnd.boxes+json: {}}}
                    delete:
                      responses:
                        "204":
                          description: Gone.
                          content: {application/json: {schema: {$ref: "#/components/schemas/Box"}}}
                    post:
                      requestBody:
                        content: {application/json: {schema: {$ref: "#/components/schemas/Box"}}}
                      responses: {"204": {description: Made.}}
                components:
                  schemas:
                    Box:
                      type: object
                      properties:
                        ids: {type: array, uniqueItems: true, items: {type: string}}
                        set: {type: object, properties: {id: {type: string}}}
                        status: {type: object, properties: {id: {type: string}}}
                """);
        var sources = DocumentSources.toServe(file.toUri(), "");
        assertThat(sources.files().get("Box.java")).contains("java.util.@Nullable Set<String> ids");
        assertThat(sources.omissions()).isEmpty();
        assertThat(Compiled.of(sources.files(), folder).loadClass("BoxesService").getMethods())
                .extracting(Method::toGenericString)
                .contains("public abstract void BoxesService.deleteBoxes()");
    }

    @Test
    void whiteSpaceInBlankLinesIsIgnored(@TempDir Path folder) throws Exception {
        var file = folder.resolve("pets.yaml");
        Files.writeString(
                file,
                "openapi: 3.0.3\n"
                        + "info:\n"
                        + "  title: |\n"
                        + "      \n"
                        + "    Pets\n"
                        + "\t\n"
                        + "paths: {/pets: {get: {}}}\n");
        assertThat(DocumentSources.toCall(file.toUri(), "").files().get("PetsService.java"))
                .contains("/** Pets */");
    }

    @Test
    void aBraceAtTheBeginningMayBeYaml(@TempDir Path folder) throws Exception {
        var file = folder.resolve("pets.yaml");
        Files.writeString(file, "{openapi: 3.0.3, # by hand\n paths: {/pets: {get: {},}}}");
        assertThat(DocumentSources.toCall(file.toUri(), "").services())
                .containsExactly("PetsService");
        Files.writeString(file, "{\"openapi\": \"3.0.3\",\n\"paths\": {");
        assertThatThrownBy(() -> DocumentSources.toCall(file.toUri(), ""))
                .isInstanceOf(DocumentProblem.class)
                .hasMessage(
                        "pets.yaml:2: this is not JSON: Unexpected end-of-input: expected close"
                                + " marker for Object (start marker at line: 2, column: 10)");
    }

    @Test
    void yamlHasLimitsForNestingAndAliases() {
        var deep = "[".repeat(600) + "]".repeat(600);
        assertRefused(deep, "nesting depth");
        assertRefused("a: " + deep, "more than 500 levels");
        assertRefused("a: &a [*a]", "more than 500 levels");
        assertRefused("- ".repeat(50_000), "more than 500 levels");
        var wide = "a: &a [%s]\nb: [%s]".formatted("1,".repeat(2500), "*a ,".repeat(2500));
        assertRefused(wide, "aliases expand");
    }

    private static void assertRefused(String yaml, String reason) {
        assertThatThrownBy(() -> DocumentParser.read("pets.yaml", yaml.getBytes(UTF_8), true))
                .isInstanceOf(DocumentProblem.class)
                .hasMessageContaining(reason);
    }
}
