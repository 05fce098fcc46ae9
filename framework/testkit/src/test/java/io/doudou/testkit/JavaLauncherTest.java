package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;

@Tag("thorough")
class JavaLauncherTest {

    /** Prints its arguments, and needs one. */
    static final class Echo {
        public static void main(String[] arguments) {
            System.out.println("said " + Arrays.asList(arguments).getFirst());
        }
    }

    @Test
    void aProgramGetsItsArgumentsAndItsClassesFromTheArchive() throws IOException {
        var launcher = new JavaLauncher(Echo.class, "sample");
        var command =
                new ArrayList<>(launcher.command(Echo.class, "--enable-native-access=ALL-UNNAMED"));
        command.add(1, "-Xlog:class+load");
        command.add("hello");
        try (var output = new ProcessBuilder(command).start().inputReader()) {
            assertThat(output.lines())
                    .contains("said hello")
                    .anyMatch(line -> line.matches(".*JavaLauncherTest.Echo .*shared objects.*"));
        }
    }

    @Test
    void aSampleThatFailsSaysWhy() {
        assertThatThrownBy(() -> new JavaLauncher(Echo.class).command(Echo.class))
                .hasMessageContaining("NoSuchElementException");
    }
}
