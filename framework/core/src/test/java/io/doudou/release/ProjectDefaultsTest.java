package io.doudou.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.option.Settings;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

/** The defaults of code that has no settings, in a process of its own. */
class ProjectDefaultsTest {

    private static final String NOTICE = "names no defaults";

    private static final String PROGRAM =
            """
            import io.doudou.option.Settings;
            import io.doudou.release.ProjectDefaults;

            class Main {
                public static void main(String[] args) {
                    ProjectDefaults.of(Settings.none());
                    System.out.println("has " + ProjectDefaults.of(Settings.none()));
                }
            }
            """;

    @TempDir private static Path classes;
    @TempDir private Path folder;

    @BeforeAll
    static void compile() throws Exception {
        var source = Files.writeString(classes.resolve("Main.java"), PROGRAM).toString();
        var javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, "-proc:none", "-cp", core(), source)).isZero();
    }

    @Test
    void theSettingCountsFromEverySource() throws Exception {
        Files.writeString(folder.resolve(".env"), "GDD_DEFAULTS=0.2.0");

        assertThat(run("0.1.0-unnamed", Map.of())).containsExactly("has 0.2.0");
        assertThat(run("0.1.0", Map.of("GDD_DEFAULTS", "0.3.0"))).containsExactly("has 0.3.0");
        assertThat(run("0.1.0", Map.of(), "--defaults", "0.4.0")).containsExactly("has 0.4.0");
    }

    @Test
    void aProgramThatNamesNoDefaultsIsToldOnce() throws Exception {
        assertThat(run("0.1.0-unnamed", Map.of()))
                .contains("has 0.1.0")
                .filteredOn(line -> line.contains(NOTICE))
                .hasSize(1);
    }

    @Test
    void aProgramMayNameTheFirstDefaultsAndHaveItsOwnFlag() throws Exception {
        assertThat(run("0.1.0", Map.of(), "--defaults", "my.ini")).containsExactly("has 0.1.0");
    }

    private List<String> run(String recorded, Map<String, String> variables, String... arguments)
            throws Exception {
        var record = folder.resolve(CompiledDefaults.PROGRAMS + "Main");
        Files.createDirectories(record.getParent());
        Files.writeString(record, recorded);
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var path = String.join(File.pathSeparator, folder.toString(), classes.toString(), core());
        var command = new ArrayList<>(List.of(java, "-cp", path, "Main"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("GDD_.*|.*JAVA.*_OPTIONS"));
        builder.environment().putAll(variables);
        try (var output = builder.redirectErrorStream(true).start().inputReader()) {
            return output.lines().toList();
        }
    }

    private static String core() throws Exception {
        var location = Settings.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(location.toURI()).toString();
    }
}
