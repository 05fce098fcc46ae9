package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.generator.Compilation.Compiler;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Precompiled interfaces and records from another module behave like those in source form. */
class LibraryTest {

    private static final Path FOLDER = Path.of("src/test/resources/library");

    @TempDir private Path output;
    @TempDir private Path sourcesOfLibrary;

    /** Its jar would not have what lies among its generated sources. */
    private void compileLibrary(String... options) throws IOException {
        var all = Stream.concat(Stream.of("-s", sourcesOfLibrary.toString()), Stream.of(options));
        Compilation.of(
                Compiler.JAVAC, FOLDER.resolve("before"), output, all.toArray(String[]::new));
    }

    /** Uses javac only: the Eclipse compiler does not report parameter names from class files. */
    @Test
    void annotationsOnLibraryTypesAreKept() throws IOException {
        compileLibrary("-parameters");

        var service = Compilation.of(Compiler.JAVAC, FOLDER.resolve("after"), output);

        assertThat(service.problems()).isEmpty();
        assertThat(Files.readString(output.resolve("library/ThingServiceClient.java")))
                .contains("Call.of(\"One\", \"GET\", \"/things/{id}\")")
                .contains(".path(\"id\", Scalar.LONG, id)")
                .contains(".header(\"X-Tenant\", Scalar.STRING, tenant)");
        assertThat(Files.readString(output.resolve("library/ThingServiceJson.java")))
                .contains("JsonFields.none().required(\"_id\").optional(\"level\")")
                .contains("level <= 9");
    }

    @ParameterizedTest
    @EnumSource
    void namesThatALibraryDidNotKeepAreAProblem(Compiler compiler) throws IOException {
        compileLibrary();

        var service = Compilation.of(compiler, FOLDER.resolve("after"), output);

        assertThat(service.errors())
                .contains(
                        "ThingService.java:6 library.Store.getOne: its class file has no parameter"
                                + " names: compile it with -parameters");
        assertThat(service.generated()).isEmpty();
    }
}
