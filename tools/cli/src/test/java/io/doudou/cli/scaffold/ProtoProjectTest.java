package io.doudou.cli.scaffold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.Names;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The files of a project from a {@code .proto} file; {@code InstalledProtoTest} runs one. */
class ProtoProjectTest {

    @TempDir private Path folder;

    @Test
    void importsAreCopiedFromTheFoldersAbove() throws IOException {
        write("shop/money.proto", "import public 'unit.proto'; // import 'old.proto';");
        write("third_party/unit.proto", "import 'shop/money.proto';");
        assertThat(
                        files(
                                "import \"shop/money.proto\"; import 'google/api/http.proto';"
                                        + " service Shop {}"))
                .extracting(Skeleton.File::path)
                .filteredOn(path -> path.endsWith(".proto"))
                .containsExactly(
                        "src/main/protobuf/shop.proto",
                        "src/main/protobuf-imports/shop/money.proto",
                        "src/main/protobuf-imports/unit.proto");
    }

    @Test
    void aFileThatCannotBeServedIsRefused() {
        assertThatThrownBy(() -> files("import 'lost.proto';"))
                .hasMessageContaining("lost.proto, which is missing");
        assertThatThrownBy(() -> files("import 'a/../../b.proto';"))
                .hasMessageContaining("relative path");
        assertThatThrownBy(() -> files("message Cart {}")).hasMessageContaining("has no service");
    }

    private List<Skeleton.File> files(String text) throws IOException {
        return new ProtoProject(write("shop/v1/shop.proto", text), "0.3.0")
                .files(Names.of("shop", Optional.empty()));
    }

    private Path write(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
