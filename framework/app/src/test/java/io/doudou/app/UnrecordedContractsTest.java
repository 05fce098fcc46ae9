package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.contract.Contract;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A packaged program says so if its contract was not recorded. */
class UnrecordedContractsTest {

    private static final String CURRENT =
            Contract.parse("format 1\ntable Row rows\nrow rows\ncolumn id long\nend").text();

    @TempDir private Path folder;

    @Test
    void anEmptyOrOutdatedFileIsNamed() throws IOException {
        for (var released : List.of(Contract.EMPTY.text(), CURRENT.replace("long", "int"))) {
            assertThat(warnings(released, "app.jar"))
                    .singleElement()
                    .asString()
                    .contains("lacks this version of Row", "doudou svc contract");
        }
    }

    @Test
    void aCurrentFileIsNotNamedHoweverItWasSaved() throws IOException {
        assertThat(warnings(CURRENT, "app.jar")).isEmpty();
        assertThat(warnings(CURRENT.replace("\n", " \r\n"), "app.jar")).isEmpty();
    }

    @Test
    void nothingIsSaidDuringDevelopment() throws IOException {
        assertThat(warnings(Contract.EMPTY.text(), folder.toString())).isEmpty();
    }

    private List<String> warnings(String released, String classPath) throws IOException {
        var jar = Files.createTempDirectory(folder, "lib").resolve("api.jar");
        try (var zip = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            Files.writeString(zip.getPath(Contract.FILE), released);
            Files.createFile(zip.getPath("Row.class"));
            Files.writeString(
                    Files.createDirectories(zip.getPath(Contract.FOLDER)).resolve("Row"), CURRENT);
        }
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            return UnrecordedContracts.warnings(loader, classPath);
        }
    }
}
