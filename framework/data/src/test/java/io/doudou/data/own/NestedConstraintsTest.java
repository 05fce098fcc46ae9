package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Databases;
import io.doudou.data.Dialect;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** The constraints of the records within a JSON column hold for each write. */
class NestedConstraintsTest {

    private static final String SOURCE =
            """
            @Table public record Cart(@Id long id, List<Line> lines, @Nullable Note note) {
                public record Line(@Positive int units, @Nullable Line gift) {}
                public record Note(String text, String author) {}

                static Cart of(long id, int units) {
                    return new Cart(id, List.of(new Line(1, new Line(units, null))), null);
                }

                public static List<String> outcomes(String url) {
                    try (var database = io.doudou.data.Database.at(url)) {
                        io.doudou.data.schema.Tables.update(database, Cart.class);
                        var carts = CartDao.of(database);
                        var table = CartTable.CART;
                        var outcomes = new ArrayList<String>();
                        for (Runnable write : List.<Runnable>of(
                                () -> carts.insert(of(1, 1)),
                                () -> carts.insert(of(2, -1)),
                                () -> carts.update(of(1, -1)),
                                () -> database.jooq().update(table).set(table.LINES, of(1, -1).lines())
                                        .where(table.ID.eq(1L)).execute())) {
                            try {
                                write.run();
                                outcomes.add("done");
                            } catch (io.doudou.data.ValueRefused refused) {
                                outcomes.add(refused.getMessage());
                            }
                        }
                        return outcomes;
                    }
                }
            }
            """;

    @Test
    void aWriteThatBreaksOneIsRefused() throws Exception {
        var sources = compile("0.6.0");
        var refusal =
                "the column lines breaks a constraint: the document[0].gift.units must be more than"
                        + " 0";

        assertThat(sources.problems()).isEmpty();
        assertThat(outcomes(sources)).isEqualTo(List.of("done", refusal, refusal, refusal));
    }

    @Test
    void earlierDefaultsStoreItAndGetAWarning() throws Exception {
        var sources = compile("0.5.0");

        assertThat(sources.problems())
                .singleElement()
                .asString()
                .contains("WARNING", "stores JSON that breaks");
        assertThat(outcomes(sources)).isEqualTo(List.of("done", "done", "done", "done"));
    }

    private static Sources compile(String defaults) {
        return Sources.compile(false, Map.of("shop.Cart", SOURCE), "-Adoudou.defaults=" + defaults);
    }

    private static Object outcomes(Sources sources) throws Exception {
        return Sources.call(sources.type("shop.Cart"), "outcomes", Databases.create(Dialect.H2));
    }
}
