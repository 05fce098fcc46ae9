package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that docs/reference/faults.md lists every fault code, because programs branch on them. */
@Tag("thorough")
class FaultsTest {

    /** The modules that serve and make calls; docs/reference/dao.md has those of databases. */
    private static final String RUNNING =
            "(framework|protocols)/(?!data/|testkit/)[^/]+/src/main/.*";

    private static final Pattern CODE_IN_SOURCE =
            Pattern.compile(
                    "(?:(?:\\b[45]\\d\\d|\\w*[sS]tatus),\\s+|ABORTED\\.fault\\()\"([a-z-]+(?:\\.[a-z-]+)?)\"");
    private static final Pattern CONSTANT_AS_CODE =
            Pattern.compile(
                    "(?<=new Fault\\([45]\\d\\d, |ABORTED\\.fault\\()([A-Z]\\w+)\\.([A-Z_]+)(?=,)");
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *\\*.*$");
    private static final Pattern CODE_IN_PAGE =
            Pattern.compile("(?m)^\\|[^|]+\\| `([a-z.-]+)` \\| \\S");

    @Test
    void thePageListsEveryFault() {
        var page = SourceTree.read("docs/reference/faults.md");

        assertThat(codes(CODE_IN_PAGE, Stream.of(page)))
                .as("docs/reference/faults.md")
                .containsExactlyInAnyOrderElementsOf(codesInSources());
    }

    private static Set<String> codesInSources() {
        var sources =
                SourceTree.java().stream()
                        .filter(path -> SourceTree.relative(path).matches(RUNNING))
                        .map(SourceTree::read)
                        .map(source -> COMMENT.matcher(source).replaceAll(""))
                        .map(CONSTANT_AS_CODE::matcher)
                        .map(constants -> constants.replaceAll(FaultsTest::literal));
        return codes(CODE_IN_SOURCE, sources);
    }

    /** The string literal that a constant of another class stands for. */
    private static String literal(MatchResult constant) {
        var declaration = Pattern.compile("String " + constant.group(2) + " =\\s+(\"[a-z.-]+\")");
        return SourceTree.java().stream()
                .filter(path -> path.endsWith(constant.group(1) + ".java"))
                .flatMap(path -> declaration.matcher(SourceTree.read(path)).results())
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow(() -> new AssertionError(constant.group() + " is not a fault code"));
    }

    private static Set<String> codes(Pattern pattern, Stream<String> texts) {
        return texts.flatMap(text -> pattern.matcher(text).results())
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
