package io.doudou.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A contract file is read as it was written, or refused with its line. */
class ContractTextTest {

    private static final String TEXT =
            """
            format 1
            service shop.Orders orders
              method getOrder route="GET /order"
                query id long #1
                returns Order
              record Order
                field cents long #1
                field note string? #2 optional
            end
            """;

    @TempDir private Path folder;

    @Test
    void aByteOrderMarkLineEndingsAndTabsChangeNothing() {
        var saved = "\uFEFF" + TEXT.replace("\n", " \r\n").replace("  ", "\t").strip();

        assertThat(Contract.parse(saved)).isEqualTo(Contract.parse(TEXT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "\"", "\\", "#1", "a=b", "\nend\n", "größe", "😀", "\uFFFD"})
    void anyNameAndDefaultStayText(String text) {
        var field =
                new Member(Member.Kind.FIELD, text, "string", 1, Map.of(Attribute.DEFAULT, text));
        var record = new Block(Block.Kind.RECORD, "Order", Map.of(), List.of(field));
        var contract =
                new Contract(
                        List.of(new Section(Section.Kind.SERVICE, "Orders", text, List.of(record))),
                        Contract.FORMAT,
                        true,
                        List.of(text),
                        List.of(text),
                        List.of(new StoredName(StoredName.Kind.QUEUE, text)),
                        List.of(WiringLine.Kind.RECEIVES.of(text, text)));

        assertThat(Contract.parse(contract.text())).isEqualTo(contract);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    format 1      | format 4      | line 1: format 4 needs a later release
                    /order"       | /order        | line 3: a quote is not closed
                    query id      | qeury id      | line 4: "qeury" is not expected
                    returns Order | returns Ordre | line 5: the type Ordre is unknown
                    cents long    | cents list<   | line 7: the type list< is unknown
                    field cents   | <<<<<<< HEAD  | line 7: a merge conflict
                    ? #2          | ? #1          | line 8: cents and note both have number 1
                    ? #2          | ? #0          | line 8: the number must be from 1
                    ? #2          | ?             | line 8: note has no number
                    field note    | field cents   | line 8: an earlier line has the same name
                    optional      | optinal       | line 8: "optinal" is not expected
                    """)
    void damageIsNamedWithItsLine(String good, String bad, String message) {
        assertThatThrownBy(() -> Contract.parse(TEXT.replace(good, bad)))
                .hasMessageStartingWith(message);
    }

    @Test
    void wiringMayBeTypedAnywhereAndReplacesTheSameLineOfTheCode() {
        var typed =
                "format 2\n"
                        + "never calls mail\n"
                        + "protocols http\n"
                        + "calls mail\n"
                        + "calls stock\n"
                        + "end\n"
                        + "also receives sold depot";

        assertThat(Contract.parse(typed).text())
                .contains("format 3\n")
                .endsWith("\ncalls stock\nalso receives sold depot\nnever calls mail\n\nend\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2 | also calls      | line 3: the name is missing
                    2 | also calls a b  | line 3: "b" is not expected
                    2 | also call a     | line 3: "call" is not expected
                    2 | also runs kafka | line 3: "kafka" is not expected
                    2 | also calls mail | line 3: an earlier line says the opposite
                    1 | also calls a    | line 2: format 1 has no wiring
                    """)
    void mistypedWiringIsNamedWithItsLine(int format, String line, String message) {
        var text = "format %d\nnever calls mail\n%s\nend".formatted(format, line);

        assertThatThrownBy(() -> Contract.parse(text)).hasMessageStartingWith(message);
    }

    @Test
    void aFileThatIsCutAnywhereIsRefused() {
        for (int length = 0; length < TEXT.strip().length(); length++) {
            var cut = TEXT.substring(0, length);
            assertThatThrownBy(() -> Contract.parse(cut)).hasMessageStartingWith("line ");
        }
    }

    @Test
    void anotherEncodingIsNamed() throws IOException {
        var file = Files.writeString(folder.resolve(Contract.FILE), TEXT, StandardCharsets.UTF_16);

        assertThatThrownBy(() -> Contract.read(file))
                .hasMessageStartingWith(file + ", line 1: the file is not in UTF-8");
    }
}
