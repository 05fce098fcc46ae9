package io.doudou.testkit.prices;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;

import org.jspecify.annotations.NullUnmarked;

import javax.annotation.processing.Generated;

/** How the types of {@link PriceEvents} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class PriceEventsJson {

    static final JsonCodec<PriceEvents.Price> PRICE =
            JsonCodec.of(PriceEventsJson::readPrice, PriceEventsJson::writePrice);

    private static final JsonFields PRICE_FIELDS =
            JsonFields.none().required("article").required("cents");

    private PriceEventsJson() {}

    private static PriceEvents.Price readPrice(JsonReader in) {
        String article = null;
        long cents = 0L;
        var object = in.object(PRICE_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> article = in.string();
                case 1 -> cents = in.longValue();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new PriceEvents.Price(article, cents);
    }

    private static void writePrice(JsonWriter out, PriceEvents.Price value) {
        out.beginObject();
        out.name(PRICE_FIELDS, 0);
        out.value(value.article());
        out.name(PRICE_FIELDS, 1);
        out.value(value.cents());
        out.endObject();
    }
}
