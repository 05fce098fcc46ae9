package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

/** The compiler names a key whose events lose their order between two topics. */
class KeysOfTopicsTest {

    private static final String SOURCE =
            """
            public interface Events {
                record Placed(long orderId) {}
                record Cancelled(long orderId) {}
                record User(long id) {}
                record Product(long id) {}

                @Topic("orders") @Key("orderId") void placed(Placed event);
                @Topic(value = "orders", kind = "paid") @Key("orderId") void paid(Placed event);
                @Topic("cancellations") @Key("orderId") void cancelled(Cancelled event);
                @Topic("users") @Key("id") void joined(User event);
                @Topic("products") @Key("id") void added(Product event);
            }
            """;

    @ParameterizedTest
    @CsvSource({"0.5.0, WARNING", "0.6.0, ERROR"})
    void oneKeyInTwoTopicsIsReportedAndKindsOrUnrelatedIdsAreNot(String defaults, String kind) {
        var sources =
                Sources.compile(
                        false, Map.of("shop.Events", SOURCE), "-Adoudou.defaults=" + defaults);

        assertThat(sources.problems())
                .singleElement()
                .asString()
                .contains(kind, "@Topic(value = \"orders\", kind = \"cancelled\")");
    }
}
