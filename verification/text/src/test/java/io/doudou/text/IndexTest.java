package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.toMap;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** Checks the indexes from which {@code dev/site} makes its navigation, and its redirects. */
class IndexTest {

    private static final Path MANUAL = SourceTree.ROOT.resolve("docs");
    private static final Path INDEX = MANUAL.resolve("README.md");
    private static final Path DECISIONS = MANUAL.resolve("decisions/README.md");
    private static final Pattern REDIRECT = Pattern.compile("(?m)^\"(.+\\.md)\" = \"(.+)\"$");

    /** Messages, settings files and outbox rows of releases up to 0.3.0 name these pages. */
    private static final String NAMED_BY_RELEASES =
            """
            cache codecs consul data dns etcd eureka faults gateway gossip health kafka kubernetes
            logging mcp mdns mqtt nats options outbox pubsub rabbitmq redis schema secrets security
            telemetry testing upgrade users zookeeper
            """;

    @Test
    void everyPageHasARowInAnIndex() {
        var missing =
                SourceTree.documents().stream()
                        .filter(page -> page.startsWith(MANUAL) && !page.equals(INDEX))
                        .filter(page -> !isListed(page, INDEX) && !isListed(page, DECISIONS))
                        .map(SourceTree::relative)
                        .toList();

        assertThat(missing)
                .as("pages without a row that begins with their link, in docs/README.md")
                .isEmpty();
    }

    @Test
    void theSiteRedirectsThePagesThatReleasesName() {
        assertThat(NAMED_BY_RELEASES.split("\\s+"))
                .allSatisfy(name -> assertThat(redirects()).containsKey("docs/" + name + ".md"));
    }

    @Test
    void everyRedirectLeadsFromAFreePathToAPage() {
        assertThat(redirects())
                .allSatisfy((from, to) -> {
                    assertThat(SourceTree.ROOT.resolve(from)).doesNotExist();
                    assertThat(SourceTree.ROOT.resolve(to)).isRegularFile();
                });
    }

    private static Map<String, String> redirects() {
        return REDIRECT.matcher(SourceTree.read("dev/site.d/zensical.toml"))
                .results()
                .collect(toMap(row -> row.group(1), row -> row.group(2)));
    }

    private static boolean isListed(Path page, Path index) {
        var link = index.getParent().relativize(page).toString().replace('\\', '/');
        var row = Pattern.compile("(?m)^\\| \\[[^]]+]\\(" + Pattern.quote(link) + "\\)");
        return row.matcher(SourceTree.read(index)).find();
    }
}
