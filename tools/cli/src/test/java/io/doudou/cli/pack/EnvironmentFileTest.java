package io.doudou.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.option.SettingsFiles;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

class EnvironmentFileTest {

    @Test
    void aValueStaysTheTextThatItIs(@TempDir Path folder) {
        var values =
                Map.of(
                        "A",
                        "a b #c $d\\",
                        "B",
                        "it's \"x\" \\n",
                        "C",
                        "http://db/x?a=1&b=ü",
                        "D",
                        "");

        EnvironmentFile.write(folder.resolve("a.env"), EnvironmentFile.text("A comment", values));

        assertThat(SettingsFiles.variables(folder.resolve("a.env"))).isEqualTo(values);
    }

    @Test
    void aValueWithSeveralLinesIsRefusedWithoutShowingIt() {
        assertThatThrownBy(() -> EnvironmentFile.text("", Map.of("KEY", "hunter2\nB=1")))
                .hasMessageContaining("KEY_FILE")
                .hasMessageNotContaining("hunter2");
    }
}
