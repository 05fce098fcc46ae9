package io.doudou.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.FileTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

/** The static files that go into the image of a gateway. */
class StaticContentTest {

    @TempDir private Path project;

    @Test
    void theLayerHasOnlyFilesThatAGatewayServes() throws IOException {
        var source = project.resolve("web");
        var copy = project.resolve("target/front-public");
        FileTree.write(source.resolve("assets/app.js"), "app");
        FileTree.write(source.resolve(".git/config"), "secret");
        FileTree.write(project.resolve("key.pem"), "secret");
        FileTree.write(copy.resolve("old.js"), "old");
        Files.createSymbolicLink(source.resolve("key.pem"), project.resolve("key.pem"));
        var packed =
                new PackedService(project.resolve("target/front"), "front", "Main", "a.jar", false);

        var options = new ServiceImage(packed).options(new StaticContent(source));

        assertThat(options)
                .containsSequence("--layer", "public", "" + copy, "/app/public")
                .containsSequence("--env", "GDD_GATEWAY_STATIC", "/app/public");
        try (var files = Files.walk(copy)) {
            assertThat(files.filter(Files::isRegularFile))
                    .containsExactly(copy.resolve("assets/app.js"));
        }
    }

    @Test
    void onlyTheContentDecidesTheTimeOfACopySoThatImagesAreReproducible() throws IOException {
        var times = new ArrayList<FileTime>();
        for (var text : List.of("first", "other", "first")) {
            FileTree.write(project.resolve("web/index.html"), text);
            new StaticContent(project.resolve("web")).copyTo(project.resolve("copy"));
            times.add(Files.getLastModifiedTime(project.resolve("copy/index.html")));
        }

        assertThat(times.getFirst()).isEqualTo(times.getLast()).isNotEqualTo(times.get(1));
    }

    @Test
    void aMissingFolderAndThatOfTheProjectAreRefused() {
        var copy = project.resolve("target/copy");

        assertThatThrownBy(() -> new StaticContent(project.resolve("web")).copyTo(copy))
                .hasMessageContaining("is no folder");
        assertThatThrownBy(() -> new StaticContent(project.resolve(".")).copyTo(copy))
                .hasMessageContaining("with its sources");
    }
}
