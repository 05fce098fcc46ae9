package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;

/** {@code @OmitNull} concerns writing, unless a service is strict or has earlier defaults. */
class OmittedNullsTest {

    private static final String SOURCE =
            """
            package boxes;

            import io.doudou.service.*;
            import org.jspecify.annotations.Nullable;

            @Service %s
            public interface Boxes {
                @OmitNull
                record Box(int width, @Nullable Long height, Change<@Nullable String> label) {}

                @Post("/box")
                Box echo(Box box);

                final class Echo implements Boxes {
                    public Box echo(Box box) {
                        return box;
                    }
                }
            }
            """;

    @ParameterizedTest
    @CsvSource({"0.6.0, '', 200", "0.6.0, @OmitNull, 400", "0.5.0, '', 400"})
    void aRequestMayHaveNull(String defaults, String mark, int status, @TempDir Path folder)
            throws Exception {
        var file = Files.writeString(folder.resolve("Boxes.java"), SOURCE.formatted(mark));
        var compiled = Compiled.file(file, "-Adoudou.defaults=" + defaults);
        try (var served = ServedFixture.of(compiled, "boxes.Boxes", "boxes.Boxes$Echo")) {
            for (var member : new String[] {"height", "label"}) {
                var body = "{\"width\":2,\"%s\":null}".formatted(member);

                var response =
                        served.send("POST", "/box", body, "Content-Type", "application/json");

                assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
                assertThat(response.body()).doesNotContain("\"height\":null");
            }
        }
    }
}
