package io.doudou.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Cloud providers split a document into one file for each operation, model and response. */
@Tag("thorough")
class ManyFilesTest {

    /** As many kinds of resources as make 1,000 files. */
    private static final int KINDS = 50;

    @TempDir private Path folder;

    private static Path cloud() throws URISyntaxException {
        return Path.of(ManyFilesTest.class.getResource("/cloud").toURI());
    }

    @Test
    void partsOfOtherFilesBecomeTypesWithTheirNames() throws Exception {
        var sources = DocumentSources.toCall(cloud().resolve("cloud.yaml").toUri(), "cloud");

        assertThat(sources.omissions())
                .containsExactly(
                        "all_servers.yml: headers.ratelimit-limit is not returned without"
                                + " --headers");
        assertThat(sources.services()).containsExactly("ServersService", "VolumesService");
        assertThat(sources.logins()).containsExactly("bearer TOKEN");
        assertThat(sources.files().get("Server.java"))
                .contains("@Nullable Kernel kernel", "RegionSlug region", "List<String> tags");
        assertThat(sources.files().get("ServerSingleCreate.java"))
                .contains("String name", "String size", "implements ServersCreateBody");
        assertThat(Compiled.of(sources.files(), folder)).isNotNull();
    }

    @Test
    void loginsOfOperationsInOtherFilesAreFound() throws IOException {
        Files.writeString(
                folder.resolve("pets.yaml"),
                "get: {security: [{key: []}], responses: {\"204\": {description: None.}}}");
        var document =
                Files.writeString(
                        folder.resolve("all.yaml"),
                        """
                        openapi: 3.0.0
                        paths: {/pets: {$ref: pets.yaml}}
                        components: {securitySchemes: {key: {type: apiKey, in: query, name: k}}}
                        """);
        assertThat(DocumentSources.toCall(document.toUri(), "").logins())
                .containsExactly("query k KEY");
    }

    @Test
    void aThousandFilesAreOneDocument() throws Exception {
        copy("shared", "shared");
        for (int i = 0; i < KINDS; i++) {
            copy("resources/servers", "resources/kind" + i);
        }
        var paths =
                IntStream.range(0, KINDS)
                        .mapToObj(ManyFilesTest::paths)
                        .collect(Collectors.joining("", "openapi: 3.0.0\npaths:\n", ""));
        var login = "components: {securitySchemes: {bearer_auth: {$ref: shared/bearer_auth.yml}}}";
        var document = Files.writeString(folder.resolve("all.yaml"), paths + login);

        var sources = DocumentSources.toCall(document.toUri(), "");

        assertThat(sources.omissions())
                .containsExactly(
                        "all_servers.yml: headers.ratelimit-limit is not returned without"
                                + " --headers");
        assertThat(sources.services()).containsExactly("ServersService");
        assertThat(sources.files().get("ServersService.java").split("@Get\\(")).hasSize(KINDS + 1);
        // Each kind has its own, and all have the same regions.
        assertThat(sources.files()).containsKeys("Server.java", "Server50.java", "RegionSlug.java");
        assertThat(sources.files()).doesNotContainKey("RegionSlug2.java");
    }

    private static String paths(int kind) {
        return "  /v2/kind%1$d: {get: {$ref: \"resources/kind%1$d/servers_list.yml\"}}\n"
                .formatted(kind);
    }

    private void copy(String name, String copy) throws IOException, URISyntaxException {
        var source = cloud().resolve(name);
        try (var files = Files.walk(source)) {
            for (var file : (Iterable<Path>) files.filter(Files::isRegularFile)::iterator) {
                var target = folder.resolve(copy).resolve(source.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }
}
