package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.release.CompiledDefaults;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The compiler leaves the project's defaults for the running program. */
class DefaultsFilesTest {

    @TempDir private Path sources;
    @TempDir private Path output;

    @ParameterizedTest
    @ValueSource(strings = {"-proc:full", "-Adoudou.defaults=0.1.0-unnamed"})
    void aBuildThatNamesNoDefaultsRecordsThat(String option) throws IOException {
        Files.writeString(sources.resolve("Main.java"), "class Main { void main() {} }");

        Compilation.of(Compilation.Compiler.JAVAC, sources, output, option);

        assertThat(output.resolve(CompiledDefaults.PROGRAMS + "Main")).hasContent("0.1.0-unnamed");
    }

    @ParameterizedTest
    @EnumSource
    void aProgramWithoutAnyAnnotationHasItsDefaults(Compilation.Compiler compiler)
            throws IOException {
        Files.writeString(
                sources.resolve("Main.java"),
                "package edge; class Main { void main() {} record Meal(String main) {} }");

        Compilation.of(compiler, sources, output, "-Adoudou.defaults=0.2");

        var programs = output.resolve(CompiledDefaults.PROGRAMS);
        assertThat(programs.toFile().list()).containsExactly("edge.Main");
        assertThat(programs.resolve("edge.Main")).hasContent("0.2.0");
    }
}
