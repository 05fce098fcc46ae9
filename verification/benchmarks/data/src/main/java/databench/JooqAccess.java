package databench;

import static databench.ItemTable.ITEM;

import org.jooq.DSLContext;
import org.jooq.InsertValuesStep6;
import org.jooq.Record;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/** jOOQ as its manual shows it. */
record JooqAccess(DSLContext jooq) implements DataAccess {

    private InsertValuesStep6<Record, String, String, LocalDate, BigDecimal, Integer, Instant>
            insertOf(Item item) {
        return jooq.insertInto(
                        ITEM,
                        ITEM.TITLE,
                        ITEM.AUTHOR,
                        ITEM.PUBLISHED,
                        ITEM.PRICE,
                        ITEM.STOCK,
                        ITEM.CHANGED)
                .values(
                        item.title(),
                        item.author(),
                        item.published(),
                        item.price(),
                        item.stock(),
                        item.changed());
    }

    @Override
    public long insert(Item item) {
        return insertOf(item).returningResult(ITEM.ID).fetchSingle().value1();
    }

    @Override
    public int insertAll(List<Item> items) {
        jooq.transaction(transaction -> {
            var batch = transaction.dsl().batch(insertOf(Item.number(0)));
            for (var item : items) {
                batch.bind(
                        item.title(),
                        item.author(),
                        item.published(),
                        item.price(),
                        item.stock(),
                        item.changed());
            }
            batch.execute();
        });
        return items.size();
    }

    @Override
    public Item get(long id) {
        return jooq.selectFrom(ITEM).where(ITEM.ID.eq(id)).fetchSingle(JooqAccess::read);
    }

    @Override
    public List<Item> select(int stock) {
        return jooq.selectFrom(ITEM)
                .where(ITEM.STOCK.lt(stock))
                .orderBy(ITEM.ID)
                .fetch(JooqAccess::read);
    }

    @Override
    public long page(int stock, int page) {
        var items =
                jooq.selectFrom(ITEM)
                        .where(ITEM.STOCK.lt(stock))
                        .orderBy(ITEM.ID)
                        .limit((page - 1) * 20, 20)
                        .fetch(JooqAccess::read);
        return items.size() + jooq.fetchCount(ITEM, ITEM.STOCK.lt(stock));
    }

    private static Item read(Record row) {
        return new Item(
                row.get(ITEM.ID),
                row.get(ITEM.TITLE),
                row.get(ITEM.AUTHOR),
                row.get(ITEM.PUBLISHED),
                row.get(ITEM.PRICE),
                row.get(ITEM.STOCK),
                row.get(ITEM.CHANGED));
    }
}
