package io.doudou.call.login;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;

/** The file of the console's token. */
class ConsoleTokenTest {
    @TempDir private Path home;

    @Test
    void nodesThatStartTogetherGetOneToken() throws IOException {
        var tokens =
                IntStream.range(0, 16).parallel().mapToObj(_ -> ConsoleToken.in(home)).toList();

        assertThat(tokens).containsOnly(Files.readString(home.resolve(ConsoleToken.FILE)).strip());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsUserCanReadIt() throws IOException {
        ConsoleToken.in(home);

        assertThat(Files.getPosixFilePermissions(home.resolve(ConsoleToken.FILE)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void withoutAUsableFileTheProcessHasItsOwn() throws IOException {
        var stored = ConsoleToken.in(home);
        Files.writeString(home.resolve(ConsoleToken.FILE), "");

        assertThat(ConsoleToken.in(home))
                .hasSize(32)
                .isNotEqualTo(stored)
                .isEqualTo(ConsoleToken.in(home.resolve("none")));
        assertThat(home.resolve("none")).doesNotExist();
    }
}
