package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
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

    @ParameterizedTest
    @CsvSource({
        "0.6.0, bookingId, bookings, refunds, ERROR",
        "0.6.0, id, booking.made, booking.cancelled, ERROR",
        "0.6.0, sku, product.made, product.deleted, ERROR",
        "0.5.0, bookingId, bookings, refunds, WARNING"
    })
    void oneReceiverOfTwoTopicsAboutOneThingIsReportedWithoutAKeyToo(
            String defaults, String id, String first, String second, String kind) {
        assertThat(subscribe(defaults, id, first, second, "of(billing)"))
                .singleElement()
                .asString()
                .contains(kind + " Billing.java", "cancelled can overtake booked")
                .contains("onBooked(...).and(onCancelled(...))");
    }

    @ParameterizedTest
    @CsvSource({
        "bookingId, bookings, refunds,"
                + " onBooked(billing::booked).and(EventsTopics.onCancelled(billing::cancelled))",
        "bookingId, bookings, bookings, of(billing)",
        "id, users, products, of(billing)",
        "eventId, booking.made, booking.seen, of(billing)"
    })
    void oneTopicUnrelatedEventsAndReceiversOfTheirOwnAreRight(
            String id, String first, String second, String subscription) {
        assertThat(subscribe("0.6.0", id, first, second, subscription)).isEmpty();
    }

    @Test
    void anEventThatHasTheThingItselfIsAboutItsId() {
        var events =
                """
                public interface Events {
                    record Product(long id) {}
                    record Added(Product product) {}
                    record Sold(long productId) {}

                    @Topic("additions") void added(Added event);
                    @Topic("sales") void sold(Sold event);

                    static Object listen(Events receiver) { return EventsTopics.of(receiver); }
                }
                """;

        assertThat(
                        Sources.compile(
                                        false,
                                        Map.of("shop.Events", events),
                                        "-Adoudou.defaults=0.6.0")
                                .problems())
                .singleElement()
                .asString()
                .contains("sold can overtake added of the same productId");
    }

    private static List<String> subscribe(
            String defaults, String id, String first, String second, String subscription) {
        var events =
                """
                public interface Events {
                    record Booked(long %1$s) {}
                    record Cancelled(long %1$s) {}

                    @Topic("%2$s") void booked(Booked event);
                    @Topic(value = "%3$s", kind = "cancelled") void cancelled(Cancelled event);
                }
                """
                        .formatted(id, first, second);
        var billing =
                "class Billing { Object listen(Events billing) { return EventsTopics.%s; } }"
                        .formatted(subscription);
        var files = Map.of("shop.Events", events, "shop.Billing", billing);
        return Sources.compile(false, files, "-Adoudou.defaults=" + defaults).problems();
    }
}
