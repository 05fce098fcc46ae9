package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares API, settings, commands and flags with each release in git's history. It reads the
 * generated listings, which other tests keep equal to the code. The first releases lack two of the
 * listings; those of dd47eba76 contain their names.
 */
@Tag("thorough")
class ReleasedNamesTest {

    private static final String SETTINGS = "docs/reference/options.md";
    private static final String COMMANDS = "docs/reference/commands.md";

    private static final Pattern SETTING =
            Pattern.compile("(?m)(?:^\\||deprecated name is) `(\\w+)`");
    private static final Pattern FLAGS = Pattern.compile("(?m)^ {2,6}(-\\S+(?: -\\S+)*)");
    private static final Pattern FLAG = Pattern.compile("(?:^| )(-[\\w\\[\\]-]*\\w)");

    private static final ApiListing API = new ApiListing(ExportedTypes.ofProject());

    @ParameterizedTest
    @MethodSource("io.doudou.text.ReleaseHistory#commits")
    void everyNameOfAReleaseStillExists(String release) {
        assertThat(API.breaks(ReleaseHistory.file(release, ApiListing.FILE).orElse("")))
                .as("the API of %s", release)
                .isEmpty();
        assertThat(lost(release, SETTINGS, ReleasedNamesTest::settings))
                .as("settings of %s that are gone", release)
                .isEmpty();
        assertThat(lost(release, COMMANDS, ReleasedNamesTest::commands))
                .as("commands and flags of %s that are gone", release)
                .isEmpty();
    }

    @Test
    void theListingsOfAReleaseAreUnderstood() {
        assertThat(settings(released(SETTINGS))).contains("GDD_PORT").hasSizeGreaterThan(250);
        assertThat(commands(released(COMMANDS)))
                .contains("doudou svc init", "doudou run --nodes", "doudou -v", "doudou --version");
        assertThat(new ApiListing(List.of()).breaks(released(ApiListing.FILE)))
                .anyMatch(it -> it.startsWith("io.doudou.client.RemoteServices"));
    }

    private static String released(String path) {
        return listing("35a8834d0", path).orElseThrow();
    }

    /** Up to 0.3.0, the manual had no folders. */
    private static Optional<String> listing(String release, String path) {
        return ReleaseHistory.file(release, path.replace("reference/", ""))
                .filter(page -> !isSignpost(page))
                .or(() -> ReleaseHistory.file(release, path));
    }

    /** Some releases have, at the old path, a text that only says where the page is now. */
    private static boolean isSignpost(String page) {
        return page.matches("# .*\\n\\nThis page is now \\[.*\\n");
    }

    private static Set<String> lost(
            String release, String path, Function<String, Set<String>> namesIn) {
        var names = namesIn.apply(listing(release, path).orElse(""));
        names.removeAll(namesIn.apply(SourceTree.read(path)));
        return names;
    }

    private static Set<String> settings(String page) {
        return new TreeSet<>(found(SETTING, page).toList());
    }

    /** Each command by itself, and with each of its flags. */
    private static Set<String> commands(String page) {
        var names = new TreeSet<String>();
        for (var section : page.split("\n## ")) {
            if (section.startsWith("doudou")) {
                var command = section.lines().findFirst().orElseThrow();
                names.add(command);
                found(FLAGS, section)
                        .flatMap(flags -> found(FLAG, flags))
                        .forEach(flag -> names.add(command + " " + flag));
            }
        }
        return names;
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}
