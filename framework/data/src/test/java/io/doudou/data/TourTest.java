package io.doudou.data;

import static io.doudou.data.BookTable.BOOK;
import static io.doudou.data.PlacementTable.PLACEMENT;
import static io.doudou.data.ReviewTable.REVIEW;
import static io.doudou.data.ShelfTable.SHELF;

import static org.assertj.core.api.Assertions.assertThat;
import static org.jooq.impl.DSL.count;

import io.doudou.data.Transaction.Isolation;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Everyday uses of DAOs, transactions and relations. */
class TourTest {

    @AutoClose
    private final Database database =
            Databases.open(Dialect.H2, Book.class, Review.class, Shelf.class, Placement.class);

    @Test
    void whatADaoDoes() {
        var books = BookDao.of(database);
        var dune = books.insert(Book.of("Dune", "Herbert", "12.50")); // with its generated id
        books.insertAll(
                List.of(Book.of("Emma", "Austen", "9.99"), Book.of("Ivanhoe", "Scott", "7.00")));

        var cheap = BOOK.PRICE.lt(new BigDecimal("10.00"));
        var page = books.page(cheap.and(BOOK.AUTHOR.ne("Scott")), Page.of(1, 20), BOOK.TITLE.asc());
        var renamed = books.update(dune.withTitle("Dune Messiah")); // empty when it is gone
        assertThat(page.items()).extracting(Book::title).containsExactly("Emma");
        assertThat(renamed).isPresent();

        database.transaction(() -> {
            var emma = books.select(BOOK.TITLE.eq("Emma")).getFirst();
            books.delete(emma.id());
            ReviewDao.of(database).insert(new Review(0, dune.id(), "Ada", 5, ""));
        });
        var careful = Transaction.PLAIN.isolated(Isolation.SERIALIZABLE).attempts(3);
        int sold = database.transaction(careful, () -> books.deleteWhere(BOOK.STARS.lt(2)));
        assertThat(sold).isZero();

        var stars =
                database.jooq()
                        .select(BOOK.TITLE, count())
                        .from(BOOK)
                        .join(REVIEW)
                        .on(REVIEW.BOOK_ID.eq(BOOK.ID))
                        .groupBy(BOOK.TITLE)
                        .fetchMap(BOOK.TITLE, count());
        assertThat(stars).containsEntry("Dune Messiah", 1);
    }

    @Test
    void rowsAreReadInParts() {
        var books = BookDao.of(database);
        var all =
                books.insertAll(
                        IntStream.range(100, 145)
                                .mapToObj(i -> Book.of("No. " + i, "Scott", "1"))
                                .toList());
        var scott = BOOK.AUTHOR.eq("Scott");
        PageOf<Book> second = books.page(scott, Page.of(2, 20), BOOK.TITLE); // with a total
        List<Book> some = books.slice(scott, 10, 25, BOOK.TITLE); // limit 10 offset 25

        CursorPage<Book> first = books.pageAfter(scott, "", 20, BOOK.TITLE);
        var next = books.pageAfter(scott, first.next().orElseThrow(), 20, BOOK.TITLE);
        assertThat(next.items()).isEqualTo(second.items()).isEqualTo(all.subList(20, 40));
        assertThat(some).isEqualTo(all.subList(25, 35));
    }

    @Test
    void relatedRowsAreLoadedTogether() {
        var dune = BookDao.of(database).insert(Book.of("Dune", "Herbert", "12.50"));
        var emma = BookDao.of(database).insert(Book.of("Emma", "Austen", "9.99"));
        var reviews = ReviewDao.of(database);
        var review = reviews.insert(new Review(0, dune.id(), "Ada", 5, ""));
        var classics = ShelfDao.of(database).insert(new Shelf(0, "classics"));
        var space = ShelfDao.of(database).insert(new Shelf(0, "space"));
        PlacementDao.of(database)
                .insertAll(
                        List.of(
                                new Placement(dune.id(), space.id()),
                                new Placement(dune.id(), classics.id()),
                                new Placement(emma.id(), classics.id())));

        var ids = List.of(dune.id(), emma.id());
        Map<Long, List<Review>> byBook = reviews.selectGrouped(REVIEW.BOOK_ID, ids, REVIEW.ID);
        assertThat(byBook).isEqualTo(Map.of(dune.id(), List.of(review), emma.id(), List.of()));

        Map<Long, List<Shelf>> shelvesByBook =
                database.jooq()
                        .select()
                        .from(PLACEMENT)
                        .join(SHELF)
                        .on(SHELF.ID.eq(PLACEMENT.SHELF_ID))
                        .where(PLACEMENT.BOOK_ID.in(ids))
                        .orderBy(SHELF.NAME)
                        .fetchGroups(PLACEMENT.BOOK_ID, Shelf.class);
        assertThat(shelvesByBook)
                .isEqualTo(
                        Map.of(dune.id(), List.of(classics, space), emma.id(), List.of(classics)));
    }
}
