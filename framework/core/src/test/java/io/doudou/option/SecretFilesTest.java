package io.doudou.option;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

class SecretFilesTest {

    private static final Option<String> PASS = Option.text("GDD_MANAGE_PASS", "").secret();
    private static final Option<String> USER = Option.text("GDD_MANAGE_USER", "");
    private static final List<Option<?>> KNOWN = List.of(PASS, USER);
    private static final Map<String, String> MOUNTED = Map.of("GDD_MANAGE_PASS_FILE", "secret");

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(strings = {" pä ss ", " pä ss \n", " pä ss \r\n\r\n", "\uFEFF pä ss \r\n"})
    void theValueIsTheTextWithoutWhatEditorsAdd(String saved) throws IOException {
        save(saved);
        var settings = load(MOUNTED);
        assertThat(settings.get(PASS)).isEqualTo(" pä ss ");
        assertThat(settings.warnings(KNOWN))
                .singleElement()
                .asString()
                .contains("GDD_MANAGE_PASS_FILE", "ends in a space")
                .doesNotContain("pä");
        assertThat(settings.list(KNOWN).toString())
                .contains("GDD_MANAGE_PASS_FILE")
                .doesNotContain("pä");
    }

    @Test
    void otherSpacesGetNoWarning() throws IOException {
        save(" pä ss\r\n");
        assertThat(load(MOUNTED).warnings(KNOWN)).isEmpty();
    }

    @Test
    void aUserNameAndAFlagCanNameFilesToo() throws IOException {
        Files.writeString(folder.resolve("secret"), "ada\r\n", StandardCharsets.UTF_16);
        var settings = load(Map.of(), "--manage-user-file", "secret");
        assertThat(settings.get(USER)).isEqualTo("ada");
        assertThat(settings.mistakes(KNOWN)).isEmpty();
    }

    @Test
    void anAddressWithAPasswordComesFromAFile() throws IOException {
        save("redis://shop:secret@cache\n");
        var settings = load(Map.of("GDD_REDIS_ADDRESS_FILE", "secret"));
        assertThat(settings.get(Option.text("GDD_REDIS_ADDRESS", "")))
                .isEqualTo("redis://shop:secret@cache");
    }

    @Test
    void aFileWithoutAValueStopsTheStart() throws IOException {
        assertMistake("GDD_MANAGE_PASS_FILE in the environment names no file");
        save("\n");
        assertMistake("is empty");
        Files.write(folder.resolve("secret"), new byte[] {(byte) 0xc3, 1});
        assertMistake("is not UTF-8");
        save("x".repeat((1 << 20) + 1));
        assertMistake("at most 1 MiB");
    }

    @Test
    void theMissingLoginOfAServiceStopsTheStartWithoutBeingShown() {
        assertThat(load(Map.of("PETSTORE_LOGIN_FILE", "hunter2")).mistakes(KNOWN))
                .singleElement()
                .asString()
                .contains("PETSTORE_LOGIN_FILE")
                .doesNotContain("hunter2");
    }

    @Test
    void aFileHasTheRankOfTheSourceThatNamesIt() throws IOException {
        save("mounted");
        Files.writeString(folder.resolve(".env"), "GDD_MANAGE_PASS=example");
        assertThat(load(MOUNTED).get(PASS)).isEqualTo("mounted");
        assertThat(load(MOUNTED, "--manage-pass", "typed").get(PASS)).isEqualTo("typed");
    }

    @Test
    void aFileForAnOptionThatIsNoSecretIsNamed() {
        var footer = Option.text("MAIL_FOOTER", "");
        var settings = load(Map.of("MAIL_FOOTER_FILE", "footer.txt"));

        assertThat(settings.warnings(List.of(footer)))
                .singleElement()
                .asString()
                .contains("MAIL_FOOTER_FILE is not read", "secret()");
        assertThat(settings.warnings(List.of(footer, Option.text("MAIL_FOOTER_FILE", ""))))
                .isEmpty();
    }

    @Test
    void aValueBesideItsFileWinsWithAWarningUnlessItIsBlank() throws IOException {
        save("mounted");
        var both = load(Map.of("GDD_MANAGE_PASS_FILE", "secret", "GDD_MANAGE_PASS", "set"));
        var blank = load(Map.of("GDD_MANAGE_PASS_FILE", "secret", "GDD_MANAGE_PASS", ""));
        assertThat(both.get(PASS)).isEqualTo("set");
        assertThat(both.warnings(KNOWN))
                .containsExactly(
                        "GDD_MANAGE_PASS_FILE is not read, because GDD_MANAGE_PASS is set too");
        assertThat(blank.get(PASS)).isEqualTo("mounted");
    }

    @Test
    void aPlainOptionOfTheProgramIsNotTakenFromAFile() {
        assertThat(load(Map.of("REPORT_FILE", "out.csv")).get(Option.text("REPORT", "daily")))
                .isEqualTo("daily");
    }

    @Test
    void aChangedFileIsSeenOnlyOnRequest() throws IOException {
        save("first");
        var settings = load(MOUNTED);
        assertThat(settings.get(PASS)).isEqualTo("first");
        save("second");
        assertThat(settings.withCurrentSecrets().get(PASS)).isEqualTo("second");
        assertThat(settings.get(PASS)).isEqualTo("first");
    }

    private void assertMistake(String words) {
        assertThat(load(MOUNTED).mistakes(KNOWN)).singleElement().asString().contains(words);
    }

    private void save(String text) throws IOException {
        Files.writeString(folder.resolve("secret"), text);
    }

    private Settings load(Map<String, String> environment, String... arguments) {
        return Settings.load(arguments, environment, folder);
    }
}
