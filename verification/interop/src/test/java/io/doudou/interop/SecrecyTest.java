package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.concurrent.TimeUnit;

/** Compression, encryption, labels and protocol versions, as both sides may have them set. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SecrecyTest {

    private static final String KEY = "000102030405060708090a0b0c0d0e0f";
    private static final String OTHER_KEY = "f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff";

    @AutoClose private final TestPeers peers = new TestPeers();

    @ParameterizedTest
    @CsvSource({"CURRENT,true,false", "CURRENT,false,true", "OLD,false,false", "OLD,true,true"})
    void eachSideCompressesAsItLikes(GoLibrary library, boolean inGo, boolean inJava) {
        var go = peers.go(library, "go", "-compress=" + inGo);
        var java = peers.javaSeededBy(go, "java", "GDD_MEM_COMPRESSION", "" + inJava);

        assertCommunicating(go, java);
    }

    @ParameterizedTest
    @EnumSource
    void aKeyOfEachLengthIsUnderstood(GoLibrary library) {
        for (var key : new String[] {KEY, KEY + "1011121314151617", KEY + OTHER_KEY}) {
            var go = peers.go(library, "go" + key.length(), "-keys", key);
            var java = peers.javaSeededBy(go, "java" + key.length(), "GDD_MEM_KEY", key);

            assertCommunicating(go, java);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CURRENT", "OLD"})
    void keysAreChangedWhileTheClusterRuns(GoLibrary library) {
        var go = peers.go(library, "go", "-keys", KEY);
        var java = peers.javaSeededBy(go, "java", "GDD_MEM_KEY", KEY);
        TestPeers.awaitConverged(go, java);

        for (var step : new String[] {"add " + OTHER_KEY, "use " + OTHER_KEY, "remove " + KEY}) {
            go.request("key " + step, "turned");
            assertCommunicating(go, java);
            java.request("key " + step, "turned");
            assertCommunicating(go, java);
        }
        var late = peers.javaSeededBy(go, "late", "GDD_MEM_KEY", OTHER_KEY);
        TestPeers.awaitConverged(go, java, late);
    }

    @Test
    void aNodeWithAWrongOrMissingKeyLogsAWarning() {
        var go = peers.go(GoLibrary.CURRENT, "go", "-keys", KEY);
        var other = peers.javaSeededBy(go, "other", "GDD_MEM_KEY", OTHER_KEY);
        var none = peers.javaSeededBy(go, "none");

        other.expect("log\t.*none of this member's keys decrypts it \\(GDD_MEM_KEY\\)");
        none.expect("log\t.*encrypted and this member has no key \\(GDD_MEM_KEY\\)");
        assertThat(go.names()).containsExactly("go");
    }

    @Test
    void aJavaNodeLogsJoinAttemptsWithAWrongOrMissingKey() {
        var java = peers.java("java", "GDD_MEM_KEY", KEY);

        peers.go(GoLibrary.CURRENT, "other", "-keys", OTHER_KEY, "-join", java.address());
        java.expect("log\t.*none of this member's keys decrypts it \\(GDD_MEM_KEY\\)");
        peers.go(GoLibrary.CURRENT, "none", "-join", java.address());
        java.expect("log\t.*not encrypted.*GDD_MEM_KEY.*");
        assertThat(java.names()).containsExactly("java");
    }

    @Test
    void aLabelKeepsClustersApart() {
        var go = peers.go(GoLibrary.CURRENT, "go", "-label", "blue");
        var blue = peers.javaSeededBy(go, "blue", "GDD_MEM_LABEL", "blue");
        assertCommunicating(go, blue);

        var red = peers.javaSeededBy(blue, "red", "GDD_MEM_LABEL", "red");
        blue.expect("log\t.*label.*GDD_MEM_LABEL.*");
        red.expect("log\t.*GDD_MEM_LABEL.*");
        assertThat(blue.names()).containsExactlyInAnyOrder("blue", "go");
    }

    @Test
    void aLabelAndAKeyGoTogether() {
        var go = peers.go(GoLibrary.CURRENT, "go", "-label", "blue", "-keys", KEY);
        var java = peers.javaSeededBy(go, "java", "GDD_MEM_LABEL", "blue", "GDD_MEM_KEY", KEY);

        assertCommunicating(go, java);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void everyProtocolVersionIsSpoken(int version) {
        var library = version % 2 == 0 ? GoLibrary.CURRENT : GoLibrary.OLD;
        var go = peers.go(library, "go", "-protocol", "" + version, "-keys", KEY);
        var java =
                peers.javaSeededBy(
                        go, "java", "GDD_MEM_PROTOCOL", "" + version, "GDD_MEM_KEY", KEY);

        assertCommunicating(go, java);
    }

    /** Joins, gossip and messages in both directions. */
    private static void assertCommunicating(Peer go, Peer java) {
        TestPeers.awaitConverged(go, java);
        java.send("stream %s hello go".formatted(go.name()));
        go.expect("message\thello go");
        go.send("stream %s hello java".formatted(java.name()));
        java.expect("message\thello java");
        var word = "word" + System.nanoTime();
        java.send("meta " + word);
        go.expect("update\t.*\t" + word);
        java.awaitPing(go);
    }
}
