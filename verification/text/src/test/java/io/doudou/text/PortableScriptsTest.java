package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.stream.Stream;

/** Checks that the scripts that users of macOS run have nothing that it is known to lack. */
class PortableScriptsTest {

    /** The scripts of the README and of a release, and those that the default tests run. */
    private static final String PORTABLE =
            "doudou|dev/(jdk|test|new-plugin|package|version|try-package|release/.*)";

    @Test
    void theScriptsOfUsersNeedOnlyBash32AndBsdTools() {
        var scripts =
                ShellScripts.all().stream()
                        .map(SourceTree::relative)
                        .filter(path -> path.matches(PORTABLE))
                        .toList();

        assertThat(scripts).contains("doudou", "dev/test", "dev/release/install");
        assertThat(scripts.stream().flatMap(PortableScriptsTest::findings))
                .as("lines that fail on macOS")
                .isEmpty();
    }

    @ParameterizedTest
    @FieldSource("io.doudou.text.Unportable#ALL")
    void everyRuleFindsItsExample(Unportable rule) {
        assertThat(Unportable.in("\n" + rule.example())).containsExactly("2: " + rule.instead());
    }

    @Test
    void anArrayThatMayBeEmptyNeedsAGuard() {
        assertThat(Unportable.in("flags=()\njava \"${flags[@]}\"")).hasSize(1);
        assertThat(Unportable.in("flags=()\njava ${flags[@]+\"${flags[@]}\"}")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# Not readlink -f, which macOS lacks.",
                "sed -E 's/a\\+//' | sort -u",
                "sed -n -e 't end' -e ':end'",
                "kind=$(case $1 in (a) echo b ;; esac)",
                "echo \"${words[@]:1}\" ${name:-1}"
            })
    void portableLinesPass(String line) {
        assertThat(Unportable.in(line)).isEmpty();
    }

    private static Stream<String> findings(String script) {
        return Unportable.in(SourceTree.read(script)).stream().map(it -> script + ":" + it);
    }
}
