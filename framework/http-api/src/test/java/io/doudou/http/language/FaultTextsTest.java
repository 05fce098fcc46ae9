package io.doudou.http.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.Fault;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/** Which text of the bundle a caller gets. */
class FaultTextsTest {

    @TempDir private Path folder;

    @Test
    void theCodeOfAFaultIsNoKeyUnderEarlierDefaults() throws IOException {
        write("", "stock.low=must not be below the reserve");

        assertThat(detail(true, "")).isEqualTo("must not be below the reserve");
        assertThat(detail(false, "")).isEqualTo("Only 9 are left.");
    }

    @Test
    void languagesAfterEnglishCountUnderEarlierDefaults() {
        for (boolean endsAtEnglish : new boolean[] {true, false}) {
            var bundles =
                    new MessageBundles(
                            file ->
                                    file.contains("_fr")
                                            ? new ByteArrayInputStream(new byte[0])
                                            : null,
                            endsAtEnglish);

            assertThat(bundles.of("en,fr;q=0.8")).hasSize(endsAtEnglish ? 0 : 1);
        }
    }

    @Test
    void anEmptyTranslationIsNone() throws IOException {
        write("_de", "stock.low=");

        assertThat(detail(true, "de")).isEqualTo("Only 9 are left.");
    }

    @Test
    void aFileInTheEncodingOfWindowsKeepsItsSigns() throws IOException {
        write("_de", "stock.low=Für 9 € ist nichts übrig.");

        assertThat(detail(true, "de")).isEqualTo("Für 9 € ist nichts übrig.");
    }

    private void write(String language, String line) throws IOException {
        var file = folder.resolve("ValidationMessages" + language + ".properties");
        Files.writeString(file, line, Charset.forName("windows-1252"));
    }

    private String detail(boolean translatesFaults, String languages) throws IOException {
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        try (var program = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
            thread.setContextClassLoader(program);
            return FaultTexts.ofProgram(translatesFaults)
                    .forCaller(languages)
                    .of(new Fault(409, "stock.low", "Only 9 are left."))
                    .detail();
        } finally {
            thread.setContextClassLoader(usual);
        }
    }
}
