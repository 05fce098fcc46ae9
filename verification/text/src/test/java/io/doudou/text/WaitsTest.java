package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Checks that no test can wait for ever. */
class WaitsTest {

    private static final String TESTS = "/src/test/java/";

    /** A loop that only polls. One that runs until a flag is set is a test's load, and no wait. */
    private static final Pattern POLLING =
            Pattern.compile(
                    "while \\((?!true\\)|!?\\w+\\)).*\\) \\{\\s*"
                            + "(Thread\\.onSpinWait|Thread\\.yield|System\\.gc|wait)\\(\\);\\s*}");

    private static final Pattern JOINING = Pattern.compile("\\w\\.onExit\\(\\)\\.join\\(\\)");

    @Test
    void noTestPollsWithoutALimit() {
        assertThat(testsWith(POLLING))
                .as("loops without a limit; use Eventually.eventually")
                .isEmpty();
    }

    @Test
    void noTestJoinsAProcessWithoutALimit() {
        assertThat(testsWith(JOINING)).as("no timeout ends this; use Processes.awaitEnd").isEmpty();
    }

    @Test
    void everyModuleCanEndATestThatIgnoresItsInterrupt() {
        var unguarded =
                tests().stream()
                        .map(WaitsTest::module)
                        .distinct()
                        .filter(module -> !isGuarded(module))
                        .map(SourceTree::relative)
                        .toList();

        assertThat(unguarded)
                .as(
                        "modules that need the test kit for its watchdog, or the"
                                + " junit-platform.properties of framework/core")
                .isEmpty();
    }

    private static List<String> testsWith(Pattern pattern) {
        return tests().stream()
                .filter(test -> pattern.matcher(SourceTree.read(test)).find())
                .map(SourceTree::relative)
                .toList();
    }

    private static List<Path> tests() {
        return SourceTree.java().stream()
                .filter(path -> SourceTree.relative(path).contains(TESTS))
                .toList();
    }

    private static Path module(Path test) {
        var folder = test.getParent();
        return Files.exists(folder.resolve("pom.xml")) ? folder : module(folder);
    }

    private static boolean isGuarded(Path module) {
        var properties = module.resolve("src/test/resources/junit-platform.properties");
        return SourceTree.read(module.resolve("pom.xml"))
                        .contains("<artifactId>doudou-testkit</artifactId>")
                || (Files.exists(properties)
                        && SourceTree.read(properties).contains("mode.default=SEPARATE_THREAD"));
    }
}
