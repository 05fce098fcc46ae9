package io.doudou.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Documents with the operations of Swagger's pet store, in OpenAPI 3.0 and in Swagger 2.0. */
class KennelTest {

    private static final String REX =
            "{\"id\":7,\"name\":\"Rex\",\"photoUrls\":[],\"status\":\"sold\"}";

    @ParameterizedTest
    @ValueSource(strings = {"/kennel/kennel.yaml", "/kennel/kennel2.yaml"})
    void aClientSendsPathQueryAndHeader(String name, @TempDir Path folder) throws Exception {
        var responses =
                Map.of(
                        "GET /api/v3/animal/7",
                        REX,
                        "GET /api/v3/animal/findByTags",
                        "[" + REX + "]");
        try (var kennel = new CalledDocument(CalledDocument.resource(name), folder, responses)) {
            assertThat(kennel.sources().omissions())
                    .allSatisfy(each ->
                            assertThat(each)
                                    .matches(
                                            ".*( without --headers|same schema as"
                                                    + " application/json, which is used)"));
            assertThat(kennel.sources().services())
                    .containsExactly("AnimalService", "StoreService", "KeeperService");

            var rex = kennel.call("AnimalService", "getAnimalById", 7L);
            assertThat(rex.toString()).contains("id=7", "name=Rex", "status=SOLD");
            assertThat(kennel.request()).isEqualTo("GET /api/v3/animal/7");

            var found = kennel.call("AnimalService", "findAnimalsByTags", List.of("big", "old"));
            assertThat(found).isEqualTo(List.of(rex));
            assertThat(kennel.request())
                    .isEqualTo("GET /api/v3/animal/findByTags?tags=big&tags=old");

            kennel.call("AnimalService", "deleteAnimal", "secret", 7L);
            assertThat(kennel.request()).isEqualTo("DELETE /api/v3/animal/7\napi_key: secret");
        }
    }
}
