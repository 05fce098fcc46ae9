package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.comparison.Changes;
import io.doudou.contract.Contract;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;

/** The contract notices when the stored values of a column get another meaning. */
@Tag("thorough")
class ConversionsInContractTest {

    private static final String CODES = "OPEN(1, \"o, /\"), SENT(2, \"s\")";
    private static final String CONVERT =
            "@Convert(converter = io.doudou.data.own.Quote.InCents.class) BigDecimal";

    @Test
    void anAddedConverterAndSwappedCodesAreBreaksAndANewConstantIsNone() throws IOException {
        var released = contract("0.6.0", "long", CODES);
        assertThat(released.text()).as("an enum from a class file").contains("codes:SMALL:sm");

        assertThat(
                        breaks(
                                released,
                                contract(
                                        "0.6.0",
                                        "long",
                                        "NEW(0, \"n\"), SHIPPED(2, \"s\"), OPEN(9, \"o, /\")")))
                .isEmpty();
        assertThat(
                        breaks(
                                released,
                                contract("0.6.0", CONVERT, "OPEN(1, \"s\"), SENT(2, \"o, /\")")))
                .contains("converter from none to InCents", "codes of OPEN, SENT");
    }

    @Test
    void earlierDefaultsKeepTheirFile() throws IOException {
        assertThat(contract("0.5.0", CONVERT, CODES).text()).doesNotContain("converter:", "codes:");
    }

    @ParameterizedTest
    @CsvSource({"0.5.0, WARNING", "0.6.0, ERROR"})
    void aCodeThatTheContractCannotSeeIsReported(String defaults, String kind) {
        assertThat(compile(defaults, "long", CODES + ", LOST(3, \"l\".strip())").problems())
                .singleElement()
                .asString()
                .contains(kind, "code of Stage.LOST");
    }

    @Test
    void aNullableEmbeddedRecordKeepsTheFileOfAnEarlierProject(@TempDir Path folder)
            throws IOException {
        var required = parcel(folder.resolve("first"), "0.4.0", "", "");
        var optional = parcel(folder.resolve("second"), "0.4.0", "@Nullable", "");

        assertThat(optional).isNotEqualTo(required);
        assertThat(parcel(folder.resolve("kept"), "0.4.0", "@Nullable", required))
                .isEqualTo(required);
        assertThat(parcel(folder.resolve("later"), "0.4.0", "@Nullable", optional))
                .isEqualTo(optional);
        assertThat(parcel(folder.resolve("raised"), "0.5.0", "@Nullable", required))
                .isEqualTo(optional);
    }

    private static String parcel(Path folder, String defaults, String presence, String released)
            throws IOException {
        Files.createDirectories(folder);
        if (!released.isEmpty()) {
            Files.writeString(folder.resolve(Contract.FILE), released);
        }
        var source =
                """
                @Table public record Parcel(@Id long id, @Embedded %s Address address) {
                    public record Address(String street, @Nullable String floor) {} }
                """
                        .formatted(presence);
        var sources =
                Sources.compileIn(
                        folder,
                        false,
                        Map.of("shop.Parcel", source),
                        "-Adoudou.defaults=" + defaults);
        assertThat(sources.problems()).isEmpty();
        return Files.readString(folder.resolve(Contract.FOLDER + "shop.Parcel"));
    }

    private static String breaks(Contract released, Contract now) {
        return String.join(
                " ",
                Changes.of(released, now, LocalDate.EPOCH).refused().stream()
                        .map(it -> it.refusal())
                        .toList());
    }

    private static Contract contract(String defaults, String price, String constants)
            throws IOException {
        var sources = compile(defaults, price, constants);
        assertThat(sources.problems()).isEmpty();
        return Contract.parse(sources.resource(Contract.FOLDER + "shop.Offer"));
    }

    private static Sources compile(String defaults, String price, String constants) {
        var source =
                """
                @Table public record Offer(@Id long id, %s price, Stage stage, io.doudou.data.own.Shirt.Size size) {
                    public enum Stage { %s;
                        @EnumeratedValue final String code;
                        Stage(long days, String text) { code = text; } } }
                """
                        .formatted(price, constants);
        return Sources.compile(
                false, Map.of("shop.Offer", source), "-Adoudou.defaults=" + defaults, "-proc:only");
    }
}
