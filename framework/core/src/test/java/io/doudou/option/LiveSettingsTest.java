package io.doudou.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

class LiveSettingsTest {

    private static final Option<Integer> LIMIT = Option.integer("SHOP_LIMIT", 1).atLeast(1).live();
    private static final Option<Boolean> SWITCH =
            Option.flag("SHOP_CHECKOUT", true).live().about("Sells.");
    private static final Option<Integer> PORT = Option.integer("SHOP_PORT", 80);
    private static final List<Option<?>> KNOWN = List.of(LIMIT, SWITCH, PORT);
    private static final Instant LATER = Instant.EPOCH.plusSeconds(60);

    @TempDir private Path folder;
    private Path file;
    private Settings settings;
    private LiveSettings live;

    @BeforeEach
    void start() throws IOException {
        file = Files.writeString(folder.resolve("live.env"), "SHOP_LIMIT=100\nSHOP_PORT=81\n");
        startWith(file);
    }

    private void startWith(Path path) {
        var usual = Settings.load(new String[] {"--shop-limit=7"}, Map.of(), folder);
        settings = LiveSettings.addTo(usual, path.toString(), Instant.EPOCH);
        live = LiveSettings.of(settings);
    }

    private List<String> save(String text) throws IOException {
        Files.writeString(file, text);
        return readTwice();
    }

    private List<String> readTwice() {
        assertThat(live.update(settings, () -> KNOWN, LATER)).isEmpty();
        return live.update(settings, () -> KNOWN, LATER);
    }

    @Test
    void theFileWinsAndAValueThatLeavesItFallsBack() throws IOException {
        assertThat(settings.get(LIMIT)).isEqualTo(100);

        assertThat(save("\uFEFFSHOP_PORT=81\r\nSHOP_CHECKOUT=off\r\n"))
                .containsExactly("SHOP_CHECKOUT", "SHOP_LIMIT");

        assertThat(settings.get(LIMIT)).isEqualTo(7);
        assertThat(settings.with(PORT, 1).get(SWITCH)).isFalse();
        assertThat(live.since(SWITCH)).isEqualTo(LATER);
        assertThat(live.ignoredChanges(() -> KNOWN)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
SHOP_CHECKOUT=off;SHOP_LIMIT=0;  | SHOP_LIMIT is "0"
SHOP_CHECKOUT=off;SHOP_PORT=x;   | SHOP_PORT is "x"
SHOP_CHECKOUT=;SHOP_LIMIT=5;     | SHOP_CHECKOUT is empty
SHOP_CHECKOUT=off;SHOP_LI;       | line 2 is not NAME=value
SHOP_CHECKOUT=off;SHOP_LIMIT=10  | no longer ends with a line break
;                                | is empty
""")
    void aWrongOrHalfWrittenFileChangesNothing(String lines, String reason) {
        assertThatThrownBy(() -> save(lines.replace(';', '\n'))).hasMessageContaining(reason);

        assertThat(settings.get(LIMIT)).isEqualTo(100);
        assertThat(settings.get(SWITCH)).isTrue();
    }

    @Test
    void aFileThatHadTheMarkMustKeepIt() throws IOException {
        save("SHOP_LIMIT=5\nSHOP_CHECKOUT=off\n# end");

        assertThatThrownBy(() -> save("SHOP_LIMIT=5\n")).hasMessageContaining("# end");
        assertThat(settings.get(SWITCH)).isFalse();
    }

    @Test
    void aVanishedFileChangesNothingButStopsAStart() throws IOException {
        Files.delete(file);

        assertThatThrownBy(this::readTwice).hasMessageContaining("do not exist");
        assertThat(settings.get(LIMIT)).isEqualTo(100);
        assertThatThrownBy(() -> startWith(file)).hasMessageContaining("do not exist");
    }

    @Test
    void otherChangesAreNamedAndDoNotHoldUpTheLiveOnes() throws IOException {
        save("SHOP_LIMIT=5\nSHOP_PORT=82\nSHOP_CHEKOUT=off\n");

        assertThat(List.of(settings.get(LIMIT), settings.get(PORT))).containsExactly(5, 81);
        assertThat(live.ignoredChanges(() -> KNOWN))
                .containsExactly(
                        "SHOP_CHEKOUT is not a setting of this program; did you mean"
                                + " SHOP_CHECKOUT?",
                        "SHOP_PORT has changed, but needs a restart");
    }

    @Test
    void oneFollowerRefusesForAll() {
        var adopted = new AtomicBoolean();
        live.follow(_ -> () -> adopted.set(true));
        live.follow(_ -> {
            throw new IllegalArgumentException("no such route");
        });

        assertThatThrownBy(() -> save("SHOP_LIMIT=5\n")).hasMessage("no such route");
        assertThat(adopted).isFalse();
        assertThat(settings.get(LIMIT)).isEqualTo(100);
    }

    @Test
    void anOptionThatWasOnlyReadIsCheckedToo() {
        var unregistered = Option.integer("OTHER_LIMIT", 3).live();
        assertThat(settings.get(unregistered)).isEqualTo(3);

        assertThatThrownBy(() -> save("OTHER_LIMIT=many\n")).hasMessageContaining("OTHER_LIMIT");
        assertThat(settings.get(unregistered)).isEqualTo(3);
    }

    @Test
    void aFolderIsReadAsKubernetesWritesIt() throws IOException {
        var volume = Files.createDirectory(folder.resolve("volume"));
        mount(volume, "..first", "SHOP_LIMIT", "20");
        startWith(volume);
        assertThat(settings.get(LIMIT)).isEqualTo(20);

        mount(volume, "..second", "SHOP_CHECKOUT", "false\n");

        assertThat(readTwice()).containsExactly("SHOP_CHECKOUT", "SHOP_LIMIT");
    }

    private static void mount(Path volume, String version, String name, String value)
            throws IOException {
        Files.writeString(Files.createDirectory(volume.resolve(version)).resolve(name), value);
        Files.deleteIfExists(volume.resolve("..data"));
        Files.createSymbolicLink(volume.resolve("..data"), Path.of(version));
    }

    @Test
    void theProgramSetsOnlyLiveOptions() throws IOException {
        live.set(settings, LIMIT, 9, LATER);
        save("SHOP_LIMIT=5\n");

        assertThat(settings.get(LIMIT)).isEqualTo(9);
        assertThatThrownBy(() -> live.set(settings, PORT, 1, LATER)).hasMessageContaining("live()");
    }

    @Test
    void theMistakesOfAFileOutliveARestartUntilTheyAreCorrected() throws IOException {
        startWith(Files.writeString(file, "SHOP_LIMT=5\nSHOP_CHECKOUT=\nOF_ANOTHER_PROGRAM=1\n"));

        var mistakes = live.mistakesAtStart(settings, KNOWN);

        assertThat(mistakes).containsOnlyKeys("SHOP_LIMT", "SHOP_CHECKOUT");
        assertThat(mistakes.get("SHOP_LIMT")).contains("SHOP_LIMIT");
        assertThat(mistakes.get("SHOP_CHECKOUT")).contains("is empty", "its default applies");
        save("SHOP_LIMT=5\nSHOP_CHECKOUT=off\n");
        assertThat(mistakes.keySet()).filteredOn(live::isUnchanged).containsExactly("SHOP_LIMT");
    }
}
