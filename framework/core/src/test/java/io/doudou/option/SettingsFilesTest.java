package io.doudou.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The settings of a service two folders below the root of its repository. */
class SettingsFilesTest {

    private static final String ORDERS = "shop/services/orders";
    private static final Option<String> KEYS = Option.text("GDD_KEYS", "");

    @TempDir private Path outside;

    @BeforeEach
    void create() throws IOException {
        write(".env", "GDD_OUTSIDE=1\nOTHER=1");
        write("shop/pom.xml", "<doudou.defaults>0.8.0</doudou.defaults>");
        write("shop/.env", "GDD_KEYS=made-up\nA=shared");
        write(ORDERS + "/.env", "A=own\nB=own");
    }

    @Test
    void aProfileWinsAndThenTheNearestFile() throws IOException {
        write("shop/services/.env", "GDD_ENV=prod");
        write("shop/.env.prod", "B=shared prod\nC=shared prod");
        write(ORDERS + "/.env.prod", "C=own prod");

        for (var settings : List.of(in(ORDERS), in(ORDERS + "/service"))) {
            assertThat(List.of("GDD_KEYS", "A", "B", "C", "OTHER"))
                    .map(name -> settings.text(name).orElse(""))
                    .containsExactly("made-up", "own", "shared prod", "own prod", "");
            assertThat(warnings(settings)).isEmpty();
        }
        assertThat(in(ORDERS).list(List.of(KEYS)).getFirst().origin()).isEqualTo("../../.env");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.9", "0.3", "0.3.0", "0.10.0", "1.0.0"})
    void theNearestDefaultsDecideAsTheRuleSays(String defaults) throws IOException {
        write(
                ORDERS + "/build.gradle",
                "// -Adoudou.defaults=0.3.0\nargs << '-Adoudou.defaults=" + defaults + "'");

        assertThat(in(ORDERS).has(KEYS))
                .isEqualTo(
                        StricterRule.SHARED_SETTINGS.binds(
                                ReleaseNumber.of(defaults).orElseThrow()));
    }

    @Test
    void anOldProjectKeepsItsSettingsAndIsToldTheNamesThatItMisses() throws IOException {
        write("shop/pom.xml", "<!--\n<doudou.defaults>0.8.0</doudou.defaults> -->");

        assertThat(in(ORDERS).has(KEYS)).isFalse();
        assertThat(warnings(in(ORDERS)))
                .startsWith("../../.env sets GDD_KEYS, but is not read")
                .contains("doudou.defaults")
                .doesNotContain("made-up");

        write("shop/.env", "not a setting");
        assertThat(in(ORDERS).text("A")).contains("own");
    }

    @Test
    void anEmptyValueThatHidesASharedOneGetsAWarning() throws IOException {
        write(ORDERS + "/.env", "GDD_KEYS=");

        assertThat(in(ORDERS).get(KEYS)).isEmpty();
        assertThat(warnings(in(ORDERS))).startsWith("../../.env sets GDD_KEYS, but an empty value");
    }

    @Test
    void aGitFolderIsTheRootUnlessItsParentHasOneToo() throws IOException {
        write("shop/.git", "");
        assertThat(in("shop").text("OTHER")).isEmpty();
        assertThat(warnings(in("shop")))
                .startsWith("../.env sets GDD_OUTSIDE, OTHER, but is not read")
                .contains("git init");

        write(".git", "");
        assertThat(in("shop").text("OTHER")).isPresent();

        write(ORDERS + "/.git", "");
        assertThat(in(ORDERS).filesAbove()).isEmpty();
    }

    @Test
    void aPackedProgramReadsNothingOfItsProject() {
        assertThat(in(ORDERS + "/target/orders").filesAbove()).isEmpty();
    }

    @Test
    void aFolderOfTheSameNameIsSkipped() throws IOException {
        write("shop/services/.env/pyvenv.cfg", "");

        assertThat(in(ORDERS).get(KEYS)).isEqualTo("made-up");
    }

    private Settings in(String folder) {
        return Settings.load(new String[0], Map.of(), outside.resolve(folder));
    }

    private static String warnings(Settings settings) {
        return String.join("\n", settings.warnings(List.of(KEYS)));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(outside.resolve(name).getParent());
        Files.writeString(outside.resolve(name), text);
    }
}
