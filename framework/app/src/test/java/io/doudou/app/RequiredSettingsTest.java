package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.option.Option;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.Map;

/** A program does not start without a setting that it declares as the manual says. */
@Timeout(120)
@Tag("thorough")
class RequiredSettingsTest {

    @ParameterizedTest
    @CsvSource({"0.6.0, OTHER, false, 1", "0.5.0, OTHER, true, 1", "0.6.0, CARRIER, true, 0"})
    void aMissingOneStopsANewProgramAndWarnsAnOldOne(
            String defaults, String given, boolean starts, int messages, @TempDir Path folder)
            throws Exception {
        try (var programs = new StartedPrograms(folder)) {
            var process = programs.start(Shop.class, Map.of("GDD_DEFAULTS", defaults, given, "x"));
            var output = process.inputReader().readAllAsString();
            output += process.errorReader().readAllAsString();

            assertThat(process.waitFor() == 0).as(output).isEqualTo(starts);
            assertThat(output.lines().filter(it -> it.contains("is required")))
                    .hasSize(messages)
                    .allMatch(it -> it.contains("CARRIER"));
        }
    }

    static final class Shop {
        private Shop() {}

        public static void main(String[] arguments) {
            var required = Option.text("CARRIER", "").where(it -> !it.isEmpty(), "set");
            var optional = Option.text("PARTNER", "").where(it -> it.startsWith("http"), "a URL");
            Application.from(arguments, required, optional).close();
        }
    }
}
