package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that the POMs that users inherit have the versions that we build and test with. */
class PomsTest {

    private static final Pattern LIBRARY =
            Pattern.compile("<artifactId>([\\w.-]+)</artifactId>\\s*<version>([^<]+)</version>");
    private static final Pattern OWN_ARTIFACT =
            Pattern.compile("<artifactId>doudou-([\\w-]+)</artifactId>\\s*<version>");

    /** The folders that the script builds for everything but a service in one file. */
    private static final Pattern MODULES =
            Pattern.compile("(?m)^modules\\(\\) \\{[\\s\\S]*?^ +else\\n +echo (.+)$");

    private static final Pattern PARENT_OF_OURS =
            Pattern.compile(
                    "(?s)<parent>(?:(?!</parent>).)*<groupId>io\\.doudou(?:\\.\\w+)?</groupId>.*?</parent>");
    private static final List<String> OWN = List.of("${project.version}", "${doudou.version}");

    @Test
    void usersGetTheVersionsThatWeTest() {
        var ours = SourceTree.read("pom.xml");
        var wrong =
                Stream.of("release/bom/pom.xml", "release/parent/pom.xml")
                        .map(SourceTree::read)
                        .flatMap(pom -> LIBRARY.matcher(pom).results())
                        .filter(library -> !library.group(1).startsWith("doudou"))
                        .filter(library -> !OWN.contains(library.group(2)))
                        .filter(library -> ours.contains("<artifactId>" + library.group(1) + "<"))
                        .filter(library ->
                                !version(ours, library.group(1)).equals(library.group(2)))
                        .map(library -> library.group(1) + " " + library.group(2))
                        .toList();

        assertThat(wrong).as("versions in bom and parent that the root does not have").isEmpty();
    }

    @Test
    void parentsAreFoundInTheTreeBecauseNoRepositoryHasThem() {
        var wrong =
                SourceTree.texts().stream()
                        .filter(file -> file.endsWith("pom.xml"))
                        .filter(PomsTest::hasParentWithoutPath)
                        .map(SourceTree::relative)
                        .toList();

        assertThat(wrong).as("POMs whose parent Maven looks for in repositories").isEmpty();
    }

    @Test
    void theScriptInstallsEverythingThatUsersCanName() {
        var script = SourceTree.read("doudou");
        var modules =
                MODULES.matcher(script)
                        .results()
                        .findFirst()
                        .orElseThrow(() ->
                                new AssertionError("./doudou has no list that matches " + MODULES));
        var installed =
                Stream.of(modules.group(1).split(" "))
                        .map(glob -> FileSystems.getDefault().getPathMatcher("glob:" + glob))
                        .toList();
        var missing =
                OWN_ARTIFACT
                        .matcher(SourceTree.read("release/bom/pom.xml"))
                        .results()
                        .map(artifact ->
                                SourceTree.ROOT.relativize(Modules.named(artifact.group(1))))
                        .filter(module ->
                                installed.stream().noneMatch(glob -> glob.matches(module)))
                        .toList();

        assertThat(missing).as("modules of the BOM that ./doudou does not build").isEmpty();
    }

    private static boolean hasParentWithoutPath(Path pom) {
        return PARENT_OF_OURS
                .matcher(SourceTree.read(pom))
                .results()
                .anyMatch(parent -> parent.group().contains("<relativePath />"));
    }

    private static String version(String pom, String artifact) {
        var found =
                LIBRARY.matcher(pom)
                        .results()
                        .filter(one -> one.group(1).equals(artifact))
                        .findFirst();
        var version = found.map(one -> one.group(2)).orElse("");
        return version.startsWith("${") ? property(pom, version) : version;
    }

    private static String property(String pom, String reference) {
        var name = reference.substring(2, reference.length() - 1);
        var found = Pattern.compile("<" + Pattern.quote(name) + ">([^<]*)<").matcher(pom);
        return found.find() ? found.group(1) : "";
    }
}
