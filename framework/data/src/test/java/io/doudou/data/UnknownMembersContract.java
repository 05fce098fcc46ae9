package io.doudou.data;

import static io.doudou.data.BasketTable.BASKET;
import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.EarlierDao.earlier;
import static io.doudou.data.LabelledTable.LABELLED;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.Basket.Content;
import io.doudou.data.Basket.Line;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** On every database, a DAO keeps the members of a JSON column that a newer version wrote. */
@SuppressWarnings("deprecation") // The methods that skip absent values.
abstract class UnknownMembersContract {

    @AutoClose private Database database;
    private BasketDao baskets;

    @Parameter private Dialect dialect;

    @BeforeEach
    void openDatabase() {
        database = Databases.open(dialect, Basket.class);
        baskets = BasketDao.of(database);
        baskets.upsert(new Basket(1, content(0), 0));
    }

    @Test
    void everyKindOfUpdateKeepsThem() {
        store("{'a':{'n':0,'inner':'ä'},'outer':12345678901}");
        List<Consumer<Basket>> updates =
                List.of(
                        baskets::upsert,
                        baskets::update,
                        baskets::updatePresent,
                        baskets::upsert,
                        baskets::upsertPresent,
                        row -> baskets.updateWhere(BASKET.ID.eq(1), row),
                        row -> baskets.updatePresentWhere(BASKET.ID.plus(1).eq(2), row));
        for (int version = 0; version < updates.size(); version++) {
            updates.get(version).accept(new Basket(1, content(version + 1), version));
            assertThat(baskets.get(1)).contains(new Basket(1, content(version + 1), version + 1));
            assertThat(stored()).contains("'inner':'ä'", "'outer':12345678901");
        }
    }

    @Test
    void aConcurrentWriterLosesNone() {
        var older =
                CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; i < 40; i++) {
                                earlier(database, baskets).upsert(new Basket(1, content(i), 0));
                            }
                        },
                        Thread::startVirtualThread);
        for (int i = 0; i < 40; i++) {
            store("{'count':" + i + "}");
            assertThat(stored()).contains("'count':" + i);
        }
        older.join();
        assertThat(stored()).contains("'count':39");
    }

    @Test
    void anUncertainUpdateChangesNothingAndJooqReplacesTheDocument() {
        store("{'b':{'n':5,'x':7}}");
        assertThatThrownBy(() -> baskets.update(new Basket(1, content(5), 0)))
                .isInstanceOf(ValueRefused.class)
                .hasMessageContainingAll("the column content", "$.b.x");
        assertThatThrownBy(() -> baskets.update(new Basket(1, content(5), 9)))
                .isInstanceOf(StaleRow.class);
        assertThat(stored()).contains("'x':7");
        database.jooq().update(BASKET).set(BASKET.CONTENT, content(5)).where(allRows()).execute();
        assertThat(stored()).doesNotContain("'x'");
    }

    @Test
    void anUpdateOfRowsInWhichTheyDifferIsRefused() {
        store("{'x':7}");
        var second = baskets.insert(new Basket(2, content(2), 0));
        assertThatThrownBy(() -> baskets.updateWhere(BASKET.ID.gt(0), second))
                .isInstanceOf(ValueRefused.class)
                .hasMessageContaining("differ between the matching rows");
    }

    @Test
    void anUpdateOverAnUnreadableDocumentWarnsOldProjects() {
        openWithDefaults("0.3.0");
        store("{'a':'unreadable'}");
        try (var log = new LogLines(Dao.class)) {
            baskets.update(new Basket(1, content(5), 0));
            assertThat(log.with("content holds a document that this program cannot read"))
                    .isNotEmpty();
        }
    }

    private void openNewProject() {
        database.close();
        database = Database.at(Databases.create(dialect));
    }

    private void openWithDefaults(String release) {
        database.close();
        database = Databases.withDefaults(release, Databases.create(dialect));
        Tables.update(database, Basket.class);
        baskets = BasketDao.of(database);
        baskets.upsert(new Basket(1, content(0), 0));
    }

    @Test
    void noPlainListReplacesAnUnreadableDocument() {
        openNewProject();
        Tables.update(database, Labelled.class);
        var rows = LabelledDao.of(database);
        var empty = rows.upsert(new Labelled(1, List.of()));
        var filled = new Labelled(1, List.of("a"));
        rows.update(filled);
        assertThat(rows.get(1)).contains(filled);
        var literal = dialect == Dialect.H2 ? "json '[[1]]'" : "'[[1]]'";
        database.jooq().execute("update labelled set labels = " + literal);
        for (var row : List.of(empty, filled)) {
            assertThatThrownBy(() -> rows.update(row)).isInstanceOf(ValueRefused.class);
            assertThatThrownBy(() -> rows.upsert(row)).isInstanceOf(ValueRefused.class);
            assertThatThrownBy(() -> rows.updateWhere(LABELLED.ID.eq(1), row))
                    .isInstanceOf(ValueRefused.class);
        }
    }

    @Test
    void newProjectsKeepAnUnreadableDocument() {
        openNewProject();
        Tables.update(database, Basket.class);
        baskets = BasketDao.of(database);
        var basket = baskets.insert(new Basket(1, content(0), 0));
        store("{'a':'unreadable'}");
        for (var update :
                List.<Consumer<Basket>>of(
                        baskets::update,
                        baskets::upsert,
                        row -> baskets.updateWhere(BASKET.ID.eq(1), row))) {
            assertThatThrownBy(() -> update.accept(basket))
                    .isInstanceOf(ValueRefused.class)
                    .hasMessageContaining("cannot read");
        }
        assertThat(stored()).contains("unreadable");
    }

    private static Content content(int n) {
        return new Content(new Line(n), null, null, null, null, null, null);
    }

    private void store(String json) {
        var literal = (dialect == Dialect.H2 ? "json '" : "'") + json.replace('\'', '"') + "'";
        database.jooq().execute("update basket set content = " + literal);
    }

    private String stored() {
        return database.jooq()
                .fetchSingle("select content from basket")
                .get(0)
                .toString()
                .replace('"', '\'')
                .replace(" ", "");
    }
}
