package io.doudou.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A broken reference drops only the parts that use it, not the whole document. */
@Tag("thorough")
class BrokenReferencesTest {

    private static final String DOCUMENT =
            """
            openapi: 3.0.3
            security: [{gone: []}]
            paths:
              /pets: {get: {operationId: pets, responses: {"200": {content:
                {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Pet"}}}}}}}}
              /pets/one: {get: {operationId: pet, responses: {"200": {content:
                {application/json: {schema: {$ref: "#/components/schemas/Pet"}}}}}}}
              /pets/new: {post: {operationId: lost, requestBody: {content:
                {application/json: {schema: {$ref: "#/gone"}}}}, responses: {"204": {description: .}}}}
              /item: {$ref: "ELSEWHERE/item.yaml"}
              /operation: {get: {$ref: "#/gone"}}
            components:
              securitySchemes: {gone: {$ref: "#/gone"}}
              schemas:
                Pet:
                  properties:
                    name: {type: string}
                    owner: {$ref: "#/gone"}
                    toys: {type: array, items: {$ref: "ELSEWHERE/toy.yaml"}}
                    food: {$ref: "#/components/schemas/Food"}
                  additionalProperties: {$ref: "#/gone"}
                Food:
                  allOf:
                    - {$ref: "ELSEWHERE/food.yaml"}
                    - {properties: {grams: {type: integer}, eater: {$ref: "#/components/schemas/Pet"}}}
                Lost: {$ref: "#/gone"}
                Either: {oneOf: [{$ref: "file://127.0.0.1/gone"}, {$ref: "#/components/schemas/Food"}]}
            """;

    @TempDir private Path folder;

    @Test
    void brokenReferencesAreOmittedAndReported() throws IOException {
        try (var elsewhere = new ForeignServer(Map.of())) {
            var file = folder.resolve("pets.yaml");
            Files.writeString(file, DOCUMENT.replace("ELSEWHERE", elsewhere.address()));

            var sources = DocumentSources.toCall(file.toUri(), "");

            assertThat(sources.files().get("PetsService.java"))
                    .contains("List<Pet> pets();", "Pet pet();")
                    .doesNotContain("lost");
            assertThat(sources.files().get("Food.java")).contains("@Nullable Long grams");
            assertThat(sources.omissions())
                    .contains(
                            "pets.yaml: paths./operation.get is left out: the reference #/gone"
                                    + " leads to nothing",
                            "pets.yaml: components.schemas.Pet.properties.owner is any JSON: the"
                                    + " reference #/gone leads to nothing")
                    .anyMatch(each -> each.contains("schemas.Food.allOf.0 is left out: "))
                    .anyMatch(each -> each.contains("paths./item is left out: "))
                    .anyMatch(each -> each.contains("Pet.properties.toys is any JSON: "))
                    .hasSize(9)
                    .anyMatch(each -> each.contains("securitySchemes.gone is left out"));
            assertThat(Compiled.of(sources.files(), folder)).isNotNull();
            var served = DocumentSources.toServe(file.toUri(), "");
            assertThat(Compiled.of(served.files(), folder)).isNotNull();
            assertThat(elsewhere.request()).isEmpty();
        }
    }

    @Test
    void anUnreadableFileIsRequestedOnce() throws IOException {
        var document =
                DOCUMENT.replace("ELSEWHERE/", "parts/").replace("#/gone", "parts/item.yaml");
        try (var server =
                new ForeignServer(Map.of("GET /pets", "200 application/yaml\n" + document))) {
            var sources = DocumentSources.toCall(URI.create(server.address() + "/pets"), "");

            assertThat(sources.services()).containsExactly("PetsService");
            assertThat(server.requests()).isEqualTo(4);
        }
    }
}
