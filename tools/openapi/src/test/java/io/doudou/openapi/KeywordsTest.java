package io.doudou.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each keyword of a document takes effect, together with all others, or is reported. */
class KeywordsTest {

    private static final String DOCUMENT =
            """
            openapi: 3.1.0
            paths: {/pets: {%s}}
            components:
              schemas:
                Pet: %s
                Base: {properties: {id: {type: string}}}
                Code: {type: string, maxLength: 9}
            """;
    private static final String BODY = "{content: {application/json: {schema: REF(Pet)}}}";

    @TempDir private Path folder;

    private static final String GET = "get: {responses: {200: " + BODY + "}}";
    private static final String POST =
            "post: {requestBody: " + BODY + ", responses: {200: " + BODY + "}}";

    @ParameterizedTest
    @ValueSource(strings = {"True", "TRUE", "yes", "'true'"})
    void aFlagMayHaveAnySpelling(String yes) throws IOException {
        var pet = "{additionalProperties: False, properties: {pin: {type: string, writeOnly: %s}}}";

        assertThat(served(pet.formatted(yes)).files().get("Pet.java"))
                .contains("@WriteOnly", "@NoOtherMembers");
    }

    @Test
    void aClientReadsTheMembersOfAllSchemasThatApply() throws Exception {
        var pet =
                """
                {properties: {
                  event: {properties: {id: {type: string}}, oneOf: [
                    {properties: {kind: {enum: [paid]}, data: {properties: {cents: {type: integer}}}}},
                    {properties: {kind: {enum: [refunded]}, data: {properties: {reason: {type: string}}}}}]},
                  page: {allOf: [
                    {properties: {data: REF(Base), rows: {items: REF(Base)}}},
                    {properties: {data: {properties: {n: {}}}, rows: {items: {properties: {n: {}}}}}}]},
                  more: REF(Base, properties: {n: {}}),
                  union: {allOf: [REF(Base)], oneOf: [{properties: {a: {}}}, {properties: {b: {}}}]}}}
                """
                        .replace('\n', ' ');
        var json =
                """
                {"event": {"id": "e", "kind": "refunded", "data": {"reason": "broken"}},
                 "page": {"data": {"id": "d", "n": 1}, "rows": [{"id": "r", "n": 2}]},
                 "more": {"id": "m", "n": 3}, "union": {"id": "u", "b": 4}}
                """;

        try (var shop = new CalledDocument(document(GET, pet), folder, Map.of("GET /pets", json))) {
            assertThat(shop.call("PetsService", "getPets").toString())
                    .contains(
                            "kind=REFUNDED",
                            "reason=broken",
                            "[id=d, n=1]",
                            "[id=r, n=2]",
                            "[id=m, n=3]",
                            "[id=u, a=null, b=4]");
        }
    }

    @Test
    void twoSchemasThatContainThemselvesAreReportedAndNotMerged() throws IOException {
        var pet =
                "{allOf: [{properties: {a: {}, next: REF(Pet/allOf/0)}}, {properties: {b: {}, next:"
                        + " REF(Pet/allOf/1)}}]}";

        assertThat(String.join("", served(pet).omissions()))
                .contains("properties at shop.yaml: components.schemas.Pet.allOf.0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    REF(Code, minLength: 2, maxLength: 20)           | @Size(min = 2, max = 9)
                    {allOf: [{maxLength: 5}, REF(Code)]}             | @Size(max = 5)
                    {type: integer, minimum: 0.5}                    | @Min(1L)
                    {type: integer, maximum: 3, exclusiveMaximum: 9} | @Max(3L)
                    {type: number, minimum: 0.00001}                 | @DecimalMin
                    """)
    void aServiceHasTheTightestLimits(String member, String code) throws IOException {
        var sources = served("{properties: {a: " + member + "}}");

        assertThat(sources.files().get("Pet.java")).contains(code);
        assertThat(sources.omissions()).isEmpty();
    }

    @Test
    void aRepeatedMemberStaysHiddenAndLimited() throws IOException {
        var pet =
                "{allOf: [{properties: {pin: {type: string, writeOnly: true, maxLength: 4}}},"
                        + " {properties: {pin: {type: string}}}]}";

        assertThat(served(pet).files().get("Pet.java")).contains("@WriteOnly", "@Size(max = 4)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {properties: {b: {}}, patternProperties: {c: {}}}  | patternProperties | true
                    {properties: {b: {}}, then: {properties: {c: {}}}} | then              | true
                    {type: array, prefixItems: [{}]}                   | prefixItems       | true
                    {type: string, writeonly: true}                    | writeonly         | true
                    {type: string, writeOnly: 1}                       | writeOnly         | true
                    {type: string, not: {const: x}}                    | not               | false
                    {type: string, pattern: "("}                       | pattern           | false
                    {type: string, required: true}                     | required          | false
                    {type: string, format: byte, maxLength: 4}         | maxLength         | false
                    {type: integer, enum: [1, 3]}                      | enum              | false
                    {type: [string, integer]}                          | type              | false
                    {oneOf: [{type: string}, {type: integer}]}         | oneOf             | false
                    """)
    void anUnusedKeywordIsReportedWithItsPlace(
            String member, String keyword, boolean concernsClients) throws IOException {
        var document = document(POST, "{properties: {a: " + member + "}}");

        assertThat(DocumentSources.toServe(document, "").omissions())
                .singleElement()
                .asString()
                .endsWith(":\n  " + keyword + " at shop.yaml: components.schemas.Pet.properties.a");
        assertThat(DocumentSources.toCall(document, "").omissions())
                .hasSize(concernsClients ? 1 : 0);
    }

    @Test
    void aLimitThatAppliesToOnlyOneUseIsReported() throws IOException {
        var sources = served("{properties: {a: REF(Code), b: {additionalProperties: REF(Code)}}}");

        assertThat(sources.omissions())
                .singleElement()
                .asString()
                .endsWith("maxLength at shop.yaml: components.schemas.Code");
    }

    @Test
    void theSummaryHasOneLineForAKeyword() throws IOException {
        var path =
                Stream.of("get", "put", "post", "patch", "delete")
                        .map(verb -> verb + ": {secuirty: []}")
                        .collect(Collectors.joining(", "));

        assertThat(DocumentSources.toServe(document(path, "{}"), "").omissions())
                .singleElement()
                .asString()
                .hasLineCount(2)
                .contains("secuirty at shop.yaml: paths./pets.get, ")
                .endsWith(" and 2 more");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get: {security: [key]}",
                "get: {security: {key: []}}",
                "get: {security: [{key: admin}]}",
                "security: [{key: []}], get: {}"
            })
    void aRequirementThatWouldProtectNothingIsRefused(String path) {
        assertThatThrownBy(() -> DocumentSources.toServe(document(path, "{}"), ""))
                .isInstanceOf(DocumentProblem.class)
                .hasMessageContainingAll("paths./pets.", "security");
    }

    @Test
    void aMemberOfAChildIsNotWidenedForItsSiblings() throws IOException {
        var pet =
                "{properties: {cat: REF(Cat)}, oneOf: [REF(Cat), {properties: {toy: {properties:"
                        + " {n: {}}}}}]}\n"
                        + "    Cat: {allOf: [REF(Pet)], properties: {toy: REF(Base)}}";

        assertThat(served(pet).files().get("Cat.java")).contains("Base toy");
    }

    @Test
    void aRequiredAuthorizationHeaderNeedsALogin() throws IOException {
        var path = "get: {parameters: [{name: Authorization, in: header, required: true}]}";
        var sources = DocumentSources.toServe(document(path, "{}"), "");

        assertThat(sources.files().get("PetsService.java"))
                .contains("@Authenticated")
                .doesNotContain("PermitAll");
        assertThat(sources.logins()).containsExactly("bearer TOKEN");
    }

    private DocumentSources served(String pet) throws IOException {
        return DocumentSources.toServe(document(POST, pet), "");
    }

    private URI document(String path, String pet) throws IOException {
        var text =
                DOCUMENT.formatted(path, pet)
                        .replaceAll(
                                "REF\\(([\\w/]+)([^)]*)\\)",
                                "{\\$ref: '#/components/schemas/$1'$2}");
        return Files.writeString(folder.resolve("shop.yaml"), text).toUri();
    }
}
