package io.doudou.data.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.testkit.process.Processes;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One key reaches two nodes that differ in release or defaults. Earlier nodes run their own code.
 */
@Tag("system")
class MixedReleasesTest {

    private static final int TODAY = 6;
    private static final String EVENT = "";
    private static final String REPLAYED = "repeated first";
    private static final String REFUSED = "other arguments";
    private static final String UNCLEAR = "once.tenant-unclear";
    private static final Map<String, String> TENANT = Map.of("tenant", "a");
    private static final Map<String, String> ORG = Map.of("org", "a");
    private static final List<Map<String, String>> METADATA =
            List.of(Map.of(), TENANT, ORG, Map.of("tenant", "a", "org", "a"));
    private static final List<Node> NODES = new ArrayList<>();

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void start(@TempDir Path folder) throws Exception {
        var url = Databases.create(Dialect.POSTGRES);
        var releases =
                List.of(
                        compile("0aeb14f4d", folder),
                        compile("a2b290fe9", folder),
                        InboxNode.class);
        for (int release = 4; release <= TODAY; release++) {
            for (int defaults = 4; defaults <= release; defaults++) {
                var node =
                        releases.get(release - 4)
                                .getConstructor(String.class, String.class)
                                .newInstance(url, "0." + defaults + ".0");
                NODES.add(new Node(release, defaults, (Closeable) node));
            }
        }
    }

    @AfterAll
    static void stop() throws IOException {
        for (var node : NODES) {
            node.inbox().close();
        }
    }

    @Test
    void anIdenticalRequestIsReplayed() throws Exception {
        for (var pair : pairs()) {
            for (var metadata : METADATA) {
                assertThat(pair.send("x", metadata, "x", metadata))
                        .as("%s %s", pair, metadata)
                        .isEqualTo(REPLAYED);
                // That node refuses the row which keeps its other tenants' events apart.
                boolean isRefused =
                        metadata.equals(ORG)
                                && pair.first().defaults() > 4
                                && pair.second().release() == 5
                                && pair.second().defaults() == 4;
                assertThat(pair.send(EVENT, metadata, EVENT, metadata))
                        .as("%s %s", pair, metadata)
                        .isEqualTo(isRefused ? REFUSED : REPLAYED);
            }
        }
    }

    @Test
    void otherArgumentsAreRefused() throws Exception {
        for (var pair : pairs()) {
            for (var metadata : METADATA) {
                assertThat(pair.send("x", metadata, "y", metadata))
                        .as("%s %s", pair, metadata)
                        .isEqualTo(REFUSED);
            }
        }
    }

    @Test
    void anotherTenantGetsNoResultWhereBothNodesKnowTenants() throws Exception {
        var other = Map.of("tenant", "b");
        for (var pair : pairs()) {
            var call =
                    pair.first().release() > 4 && pair.second().release() == TODAY
                            ? "done second"
                            : REFUSED;
            assertThat(pair.send("x", TENANT, "y", other)).as("%s", pair).isEqualTo(call);
            if (pair.first().release() > 4 && pair.second().release() > 4) {
                assertThat(pair.send("x", TENANT, "x", other)).as("%s", pair).isEqualTo(call);
                assertThat(pair.send(EVENT, TENANT, EVENT, other))
                        .as("%s", pair)
                        .isEqualTo("done second");
            }
        }
    }

    @Test
    void aRepeatThatHasLostItsTenantNeverRuns() throws Exception {
        for (var pair : pairs()) {
            if (pair.first().release() > 4 && pair.second().release() == TODAY) {
                boolean isStrict = pair.second().defaults() > 4;
                assertThat(pair.send(EVENT, TENANT, EVENT, Map.of()))
                        .as("%s", pair)
                        .isEqualTo(isStrict ? REFUSED : REPLAYED);
                assertThat(pair.send("x", TENANT, "x", Map.of()))
                        .as("%s", pair)
                        .isEqualTo(isStrict || pair.first().release() == 5 ? UNCLEAR : REPLAYED);
            }
        }
    }

    private static List<Pair> pairs() {
        return NODES.stream()
                .flatMap(first -> NODES.stream().map(second -> new Pair(first, second)))
                .filter(it -> it.first().release() == TODAY || it.second().release() == TODAY)
                .toList();
    }

    private static Class<?> compile(String commit, Path parent) throws Exception {
        var folder = parent.resolve(commit);
        var libraries =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(it ->
                                it.endsWith(".jar") && !new File(it).getName().startsWith("doudou"))
                        .collect(Collectors.joining(File.pathSeparator));
        var script =
                new ProcessBuilder("../../dev/earlier-inbox", commit, libraries, folder.toString());
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Processes.run(script, Duration.ofMinutes(4)).successfulOutput();
        return new Release(
                        folder.toUri().toURL(),
                        InboxNode.class.getProtectionDomain().getCodeSource().getLocation())
                .loadClass(InboxNode.class.getName());
    }

    private record Node(int release, int defaults, Closeable inbox) {
        Object run(String id, String arguments, Map<String, String> metadata, String result)
                throws ReflectiveOperationException {
            return inbox.getClass()
                    .getMethod("run", String.class, String.class, Map.class, String.class)
                    .invoke(inbox, id, arguments, metadata, result);
        }
    }

    private record Pair(Node first, Node second) {
        Object send(
                String arguments,
                Map<String, String> metadata,
                String laterArguments,
                Map<String, String> laterMetadata)
                throws ReflectiveOperationException {
            var id = UUID.randomUUID().toString();
            assertThat(first.run(id, arguments, metadata, "first")).isEqualTo("done first");
            return second.run(id, laterArguments, laterMetadata, "second");
        }
    }

    /** Shares only the libraries with this release. */
    private static final class Release extends URLClassLoader {
        Release(URL... classes) {
            super(classes, Release.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve)
                throws ClassNotFoundException {
            if (!name.startsWith("io.doudou.")) {
                return super.loadClass(name, resolve);
            }
            var loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}
