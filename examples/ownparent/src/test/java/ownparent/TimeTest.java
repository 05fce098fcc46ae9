package ownparent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.fault.Fault;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

class TimeTest {

    @Test
    void theCompilerGetsTheDefaultsOfThePom() throws IOException {
        var recorded =
                Path.of("target/classes/META-INF/doudou/defaults/types/ownparent.TimeService");

        assertThat(Path.of("pom.xml"))
                .content()
                .contains("<doudou.defaults>" + Files.readString(recorded).strip() + "<");
    }

    @Test
    void aProjectWithoutOurParentHasRoutesClientAndConstraints() {
        var settings =
                Settings.load(
                        new String[0],
                        Map.of("GDD_HOST", "127.0.0.1", "GDD_PORT", "0"),
                        Path.of(""));
        try (var app = Application.with(settings).serve(TimeServiceRoutes.of(new Time())).start()) {
            var time = TimeServiceClient.of(app);

            assertThat(time.getMinutes(2.5)).isEqualTo(30);
            assertThatThrownBy(() -> time.getMinutes(-1)).isInstanceOf(Fault.class);
        }
    }
}
