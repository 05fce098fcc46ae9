package io.doudou.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Constructs of the documents that large public APIs and their frameworks publish. */
@Tag("thorough")
class PublishedDocumentsTest {

    private static final String PETS =
            """
            openapi: 3.0.3
            paths:
              /pets: {get: {responses: {"200": {content: {application/json: {schema: REF(Pet)}}}}}}
            components:
              schemas:
            """;

    @TempDir private Path folder;

    @Test
    void typesAtTheEndOfALongChainOfReferencesAreKnown() throws IOException {
        var link = "    T%d: {properties: {next: {oneOf: [REF(T%d), REF(Pet)]}}}\n";
        var chain =
                IntStream.range(0, 100)
                        .mapToObj(i -> link.formatted(i, i + 1))
                        .collect(Collectors.joining());
        var ends =
                """
                    Pet: {properties: {first: REF(T0)}}
                    T100: {properties: {name: {type: string}}}
                """;

        var files = DocumentSources.toCall(document(PETS + chain + ends), "").files();

        assertThat(files.values()).noneMatch(source -> source.contains("Object next"));
        assertThat(files.get("T100.java")).contains("String name");
    }

    @Test
    void aNestedTypeDoesNotHideAChoiceOfTheSameName() throws Exception {
        var schemas =
                """
                    Pet:
                      properties:
                        data: {properties: {data: {oneOf: [REF(Cat), REF(Dog)]}}}
                        owner: {properties: {toy: {oneOf: [REF(Cat), REF(Dog)]}}}
                        toy: {properties: {name: {type: string}}}
                    Cat: {required: [lives], properties: {lives: {type: integer}}}
                    Dog: {required: [bowl], properties: {bowl: {type: integer}}}
                """;
        var pet = "{'data': {'data': {'lives': 9}}, 'owner': {'toy': {'bowl': 2}}}";

        assertThat(read(PETS + schemas, pet)).contains("data=Cat[lives=9]", "toy=Dog[bowl=2]");
    }

    @Test
    void alternativesMayBeReferencesWithADescription() throws Exception {
        var schemas =
                """
                    Pet:
                      oneOf: [{allOf: [REF(Cat)], description: Purrs.}, {allOf: [REF(Dog)]}]
                      discriminator: {propertyName: kind, mapping: {cat: Cat, dog: Dog}}
                    Cat: {properties: {kind: {type: string}, lives: {type: integer}}}
                    Dog: {properties: {kind: {type: string}, bowl: {type: integer}}}
                """;

        assertThat(read(PETS + schemas, "{'kind': 'dog', 'bowl': 2}")).isEqualTo("Dog[bowl=2]");
    }

    @Test
    void aDiscriminatorFindsSchemasThatExtendItsChildren() throws Exception {
        var schemas =
                """
                    Pet: {properties: {kind: {type: string}}, discriminator: {propertyName: kind}}
                    Dog: {allOf: [REF(Pet), {properties: {bowl: {type: integer}}}]}
                    Pug: {allOf: [REF(Dog)], x-ms-discriminator-value: "#pug"}
                """;

        assertThat(read(PETS + schemas, "{'kind': '#pug', 'bowl': 2}")).isEqualTo("Pug[bowl=2]");
    }

    @Test
    void aPropertyThatIsRepeatedWithoutATypeKeepsTheInheritedOne() throws IOException {
        var schemas =
                """
                    Toy: {properties: {name: {type: string}}}
                    Animal:
                      required: [age, name, toy]
                      properties: {age: {type: integer}, name: {type: string}, toy: REF(Toy)}
                    Pet:
                      allOf:
                      - REF(Animal)
                      - properties: {age: {description: Years.}, name: {nullable: true},
                          toy: {nullable: true}}
                """;
        assertThat(DocumentSources.toCall(document(PETS + schemas), "").files().get("Pet.java"))
                .contains("Years.", "long age", "@Nullable String name", "@Nullable Toy toy");
    }

    @Test
    void aSchemaMayHaveTheNameOfAGeneratedClass() throws Exception {
        var schemas =
                """
                    Pet: {properties: {owner: REF(PetsServiceClient)}}
                    PetsServiceClient: {properties: {name: {type: string}}}
                """;
        var responses = Map.of("GET /pets", "{\"owner\": {\"name\": \"Ada\"}}");
        try (var shop = new CalledDocument(document(PETS + schemas), folder, responses)) {
            assertThat(shop.call("PetsServiceApi", "getPets"))
                    .hasToString("Pet[owner=PetsServiceClient[name=Ada]]");
        }
    }

    @Test
    void mergeKeysOfYamlAddTheMembersThatAMapLacks() throws Exception {
        var schemas =
                """
                    Cat: {properties: &cat {name: {type: string}, age: {type: string}}}
                    Dog: {properties: &dog {name: {type: boolean}, bowl: {type: integer}}}
                    Pet: {properties: {age: {type: number}, <<: [*cat, *dog]}}
                """;

        assertThat(read(PETS + schemas, "{'name': 'Tom', 'age': 2, 'bowl': 1}"))
                .isEqualTo("Pet[age=2.0, name=Tom, bowl=1]");
    }

    @Test
    @Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
    void aResultMayBeAListOfItself() throws IOException {
        var schemas = "    Pet: {type: array, items: REF(Pet)}";

        assertThat(DocumentSources.toCall(document(PETS + schemas), "").services()).hasSize(1);
    }

    @Test
    void aFileIsAStreamThoughTheDocumentProducesJson() throws Exception {
        var text =
                """
                swagger: "2.0"
                produces: [application/json]
                paths: {/pets: {get: {responses: {"200": {schema: {type: file}}}}}}
                """;

        try (var shop = new CalledDocument(document(text), folder, Map.of("GET /pets", "PNG"));
                var file = (InputStream) shop.call("PetsService", "getPets")) {
            assertThat(file).hasContent("PNG");
        }
    }

    @Test
    void aFormHasTheFieldsOfAllAlternativesAndAMapOfOthers() throws Exception {
        var text =
                """
                openapi: 3.0.3
                paths:
                  /token:
                    post:
                      requestBody: {content: {application/x-www-form-urlencoded: {schema: {oneOf: [
                        {required: [code], properties: {grant: {type: string}, code: {type: string}}},
                        {properties: {grant: {type: string}, refresh: {type: string}}}]}}}}
                    put:
                      requestBody: {content: {application/x-www-form-urlencoded: {schema:
                        {type: object, additionalProperties: {type: string}}}}}
                """;

        try (var shop = new CalledDocument(document(text), folder, Map.of())) {
            shop.call("TokenService", "postToken", "again", null, "r1");

            assertThat(shop.request()).endsWith("\ngrant=again&refresh=r1");
            shop.call("TokenService", "putToken", Map.of("scope", "read"));
            assertThat(shop.request()).endsWith("\nscope=read");
            assertThat(shop.sources().omissions()).isEmpty();
        }
    }

    @Test
    void aMainServerThatIsNoAddressIsNamed() throws IOException {
        var text = "openapi: 3.0.3\nservers: [{url: '%s'}]\npaths: {/pets: {get: {}}}";

        var lost = DocumentSources.toCall(document(text.formatted("{host}/v1")), "");
        var found = DocumentSources.toCall(document(text.formatted("//shop.example/v1")), "");

        assertThat(lost.omissions())
                .containsExactly("shop.yaml: servers.0 is ignored: it is not an address");
        assertThat(found.address()).isEqualTo("https://shop.example");
        assertThat(found.files().get("PetsService.java")).contains("@Path(\"/v1\")");
    }

    @Test
    void parametersThatOccurTwiceCompile() throws IOException {
        var text =
                """
                openapi: 3.0.3
                paths:
                  /pets:
                    parameters: [{name: x-tenant, in: header}]
                    get: {parameters: [{name: X-Tenant, in: header, required: true}]}
                  /pets/{id}/toys/{id}: {get: {}}
                """;
        var sources = DocumentSources.toCall(document(text), "");

        assertThat(sources.files().get("PetsService.java"))
                .contains("getPets(@Header(\"X-Tenant\") String xTenant)");
        assertThat(sources.omissions()).singleElement().asString().endsWith("variable twice");
        assertThat(Compiled.of(sources.files(), folder)).isNotNull();
    }

    @Test
    void eachAlternativeOfAPatternMayMatchAPartOfTheText() throws IOException {
        var schemas =
                """
                    Pet:
                      properties:
                        a: {type: string, pattern: "^cat|dog$"}
                        b: {type: string, pattern: "^(cat|dog)[|]$"}
                """;

        assertThat(DocumentSources.toServe(document(PETS + schemas), "").files().get("Pet.java"))
                .contains("\"[\\\\s\\\\S]*(?:^cat|dog$).*\"", "\"^(cat|dog)[|]$\"");
    }

    @ParameterizedTest
    @CsvSource({
        "b, a/b/c, true",
        "b, a/c, false",
        "a|b, /b/, true",
        "^[a$], a/b, true",
        "b$, a/b, true",
        "^1\\$, 1$ each, true",
        "^a$|^b$, a/, false"
    })
    void aPatternMayMatchInAnyLine(String pattern, String lines, boolean isValid)
            throws IOException {
        var pet = "    Pet: {properties: {a: {type: string, pattern: '" + pattern + "'}}}";
        var source = DocumentSources.toServe(document(PETS + pet), "").files().get("Pet.java");
        var regexp = source.replaceAll("(?s).*regexp = \"(.*?)\".*", "$1").translateEscapes();

        assertThat(lines.replace('/', '\n').matches(regexp)).as(regexp).isEqualTo(isValid);
    }

    @Test
    void anErrorBodyWithRequiredMembersOfAnyTypeCompiles() throws IOException {
        var schemas =
                """
                    Pet:
                      required: [id, day, tags, trace, cause]
                      properties:
                        id: {type: string, format: uuid}
                        day: {type: string, format: date}
                        tags: {type: array, uniqueItems: true, items: {type: string}}
                        trace: {type: string, format: byte}
                        cause: {oneOf: [{properties: {a: {type: string}}}, {properties: {b: {}}}]}
                """;
        var files =
                DocumentSources.toServe(document(PETS.replace("200", "400") + schemas), "").files();

        assertThat(files.get("Pet.java")).contains("implements ErrorBody");
        assertThat(Compiled.of(files, folder)).isNotNull();
    }

    /** The result of the client of a document for this JSON, which has single quotes. */
    private String read(String text, String json) throws Exception {
        var responses = Map.of("GET /pets", json.replace('\'', '"'));
        try (var shop = new CalledDocument(document(text), folder, responses)) {
            return shop.call("PetsService", "getPets").toString();
        }
    }

    private URI document(String text) throws IOException {
        var whole = text.replaceAll("REF\\((\\w+)\\)", "{\\$ref: \"#/components/schemas/$1\"}");
        return Files.writeString(folder.resolve("shop.yaml"), whole).toUri();
    }
}
