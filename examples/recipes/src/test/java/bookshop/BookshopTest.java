package bookshop;

import static bookshop.AccountTable.ACCOUNT;
import static bookshop.BookTable.BOOK;
import static bookshop.BrandTable.BRAND;
import static bookshop.OrderLinesTable.ORDER_LINES;
import static bookshop.OrderTable.ORDER;
import static bookshop.ParcelTable.PARCEL;
import static bookshop.PlacementTable.PLACEMENT;
import static bookshop.ProductTable.PRODUCT;
import static bookshop.ReviewTable.REVIEW;
import static bookshop.ShelfTable.SHELF;

import static io.doudou.data.Conditions.ifNotNull;
import static io.doudou.data.Conditions.ifPresent;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.jooq.impl.DSL.count;
import static org.jooq.impl.DSL.multiset;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.selectFrom;
import static org.jooq.impl.DSL.sum;

import bookshop.MailTasks.Mail;
import bookshop.Order.Line;
import bookshop.OrderEvents.Cancelled;
import bookshop.OrderEvents.Placed;

import io.doudou.app.Application;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.ConstraintViolated;
import io.doudou.data.CursorPage;
import io.doudou.data.Database;
import io.doudou.data.Groups;
import io.doudou.data.Page;
import io.doudou.data.PageOf;
import io.doudou.data.StaleRow;
import io.doudou.data.Transaction;
import io.doudou.data.Transaction.Isolation;
import io.doudou.data.ValueRefused;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.lease.JobLeases;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;
import io.doudou.fault.Fault;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.option.Settings;
import io.doudou.testkit.DoubleDelivery;
import io.doudou.testkit.ManualTicker;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs the examples of the guides on tables, transactions, events, tasks and jobs. */
class BookshopTest {

    @AutoClose
    private final Application app =
            Application.onFreePort(
                    Settings.ofProperties(
                            Map.of("GDD_DB_URL", "jdbc:h2:mem:", "GDD_DEFAULTS", "0.4.0")));

    private final List<String> done = new CopyOnWriteArrayList<>();

    // Tables and records

    @Test
    void aRowIsInsertedReadChangedAndDeleted() {
        // region: open
        var database = app.use(Database.of(app.settings()));
        Tables.update(database, Book.class); // creates the table if it is missing
        var books = BookDao.of(database);
        // endregion
        // region: insert
        Book dune = books.insert(new Book(0, "Dune", "Herbert", 3));
        Optional<Book> found = books.get(dune.id());
        // endregion
        assertThat(dune).hasToString("Book[id=1, title=Dune, author=Herbert, stock=3]");
        assertThat(found).contains(dune);

        // region: update
        books.update(new BookBuilder(dune).stock(10).build());
        // endregion
        assertThat(books.get(1L)).contains(new Book(1, "Dune", "Herbert", 10));

        books.insert(new Book(0, "Emma", "Austen", 0));
        // region: delete
        boolean existed = books.delete(dune.id());
        int deleted = books.deleteWhere(BOOK.STOCK.eq(0));
        // endregion
        assertThat(existed).isTrue();
        assertThat(deleted).isOne();
    }

    @Test
    void rowsAreFoundByConditions() {
        var books = threeBooks(open(Book.class));
        // region: all
        List<Book> all = books.selectAll(BOOK.TITLE);
        long total = books.countAll();
        // endregion
        // region: filter
        var available = BOOK.AUTHOR.eq("Austen").and(BOOK.STOCK.gt(0));
        List<Book> some = books.select(available, BOOK.TITLE.desc());

        Optional<Book> emma = books.find(BOOK.TITLE.eq("Emma"));
        boolean anySoldOut = books.exists(BOOK.STOCK.eq(0));
        // endregion
        assertThat(all).extracting(Book::title).containsExactly("Dune", "Emma", "Persuasion");
        assertThat(total).isEqualTo(3);
        assertThat(some).containsExactly(emma.orElseThrow());
        assertThat(anySoldOut).isTrue();
    }

    @Test
    void rowsAreReadInPages() {
        var books = threeBooks(open(Book.class));
        // region: page
        PageOf<Book> page = books.page(BOOK.STOCK.ge(0), Page.of(1, 2), BOOK.TITLE);
        // endregion
        // region: cursor
        var austen = BOOK.AUTHOR.eq("Austen");
        CursorPage<Book> first = books.pageAfter(austen, "", 1, BOOK.TITLE);
        CursorPage<Book> second =
                books.pageAfter(austen, first.next().orElseThrow(), 1, BOOK.TITLE);
        // endregion
        assertThat(page.items()).extracting(Book::title).containsExactly("Dune", "Emma");
        assertThat(page.total()).isEqualTo(3);
        assertThat(second.items()).extracting(Book::title).containsExactly("Persuasion");
        assertThat(second.next()).isEmpty();
    }

    @Test
    void aServiceReturnsThePageRecordOfItsApi() {
        app.serve(TitlesRoutes.of(new StoredTitles(threeBooks(open(Book.class))))).start();

        var page = TitlesClient.of(app).listTitles(1);

        assertThat(page.items()).extracting(Titles.Title::name).containsExactly("Dune", "Emma");
        assertThat(page.total()).isEqualTo(2);
        assertThat(page.hasNext()).isFalse();
    }

    @Test
    void aServiceReturnsRowsAndPages() {
        app.serve(BooksRoutes.of(new StoredBooks(threeBooks(open(Book.class))))).start();
        var client = BooksClient.of(app);

        assertThat(client.listBooks("herb", 1).items()).containsExactly(client.getBook(1));
        assertThatThrownBy(() -> client.getBook(9)).hasMessageContaining("there is no book 9");
    }

    @Test
    void annotationsShapeTheColumns() {
        var database = open(Book.class, Review.class, Customer.class, Parcel.class, Bill.class);
        var reviews = ReviewDao.of(database);
        var home = new Address("High Street 1", "Leeds");
        var parcels = ParcelDao.of(database);
        parcels.insert(new Parcel(1, home, new Address("Mill Lane 2", "York")));
        var ada = CustomerDao.of(database).insert(new Customer(0, "ada", home, List.of("maths")));

        assertThat(CustomerDao.of(database).get(ada.id())).contains(ada);
        assertThat(parcels.exists(PARCEL.BILLING_CITY.eq("York"))).isTrue();
        assertThatThrownBy(() -> reviews.insert(new Review(0, 1, 5, Optional.of("x".repeat(2001)))))
                .isInstanceOf(ValueRefused.class);
        assertThatThrownBy(() -> reviews.insert(new Review(0, 1, 5, Optional.empty())))
                .isInstanceOf(ConstraintViolated.class);
    }

    // Transactions

    @Test
    void aTransferHappensWhollyOrNotAtAll() {
        var database = open(Account.class);
        var accounts = AccountDao.of(database);
        accounts.insertAll(List.of(new Account("Ada", 100), new Account("Bob", 0)));
        var bank = new Bank(database);

        assertThatThrownBy(() -> bank.transfer("Ada", "Bob", 101)).isInstanceOf(Fault.class);
        Account bob = database.transaction(() -> accounts.lock("Bob").orElseThrow());
        assertThat(bob.cents()).isZero();

        // region: attempts
        var careful = Transaction.PLAIN.attempts(3).within(Duration.ofSeconds(2));
        database.transaction(careful, () -> bank.transfer("Ada", "Bob", 30));
        // endregion
        // region: isolated
        var snapshot = Transaction.PLAIN.readOnly().isolated(Isolation.REPEATABLE_READ);
        List<Account> all = database.transaction(snapshot, () -> accounts.selectAll(ACCOUNT.OWNER));
        // endregion
        assertThat(all).extracting(Account::cents).containsExactly(70L, 30L);
    }

    @Test
    void aNestedTransactionRollsBackAlone() {
        var database = open(Account.class);
        var accounts = AccountDao.of(database);
        accounts.insert(new Account("bonus", 0));
        var bank = new Bank(database);
        // region: nested
        database.transaction(() -> {
            accounts.insert(new Account("Eve", 0));
            try {
                bank.transfer("bonus", "Eve", 500); // a transaction of its own
            } catch (Fault noBonusLeft) {
                // Only the transfer is rolled back. Eve keeps her account.
            }
        });
        // endregion
        // region: after
        database.transaction(() -> {
            accounts.delete("bonus");
            database.afterCommit(() -> evictFromCache("bonus"));
        });
        // endregion
        // region: jdbc
        int changed =
                database.jdbc(connection -> {
                    try (var sql = connection.createStatement()) {
                        return sql.executeUpdate("update account set cents = cents + 1");
                    }
                });
        // endregion
        assertThat(changed).isOne();
        assertThat(accounts.selectAll()).containsExactly(new Account("Eve", 1));
        assertThat(done).containsExactly("evicted bonus");
    }

    private void evictFromCache(String owner) {
        done.add("evicted " + owner);
    }

    // Queries

    @Test
    void aJoinFillsARecord() {
        var database = twoBrands();
        // region: join
        record Offer(String name, String brandName, BigDecimal price) {}

        var query =
                database.jooq()
                        .select(PRODUCT.NAME, PRODUCT.PRICE, BRAND.NAME)
                        .from(PRODUCT)
                        .join(BRAND)
                        .onKey()
                        .orderBy(PRODUCT.PRICE);

        List<Offer> offers = query.fetchInto(Offer.class);
        // endregion
        // region: joined-page
        PageOf<Offer> page = database.page(query, Page.of(1, 20), Offer.class);
        // endregion
        assertThat(offers)
                .hasToString(
                        "[Offer[name=pen, brandName=Acme, price=1.10],"
                                + " Offer[name=ink, brandName=Acme, price=4.50]]");
        assertThat(page.items()).isEqualTo(offers);
    }

    @Test
    void sumsFillARecord() {
        var database = twoBrands();
        // region: sums
        record Totals(String name, int products, BigDecimal worth) {}

        List<Totals> totals =
                database.jooq()
                        .select(BRAND.NAME, count(), sum(PRODUCT.PRICE.mul(PRODUCT.STOCK)))
                        .from(BRAND)
                        .join(PRODUCT)
                        .onKey()
                        .groupBy(BRAND.NAME)
                        .fetchInto(Totals.class);
        // endregion
        assertThat(totals).hasToString("[Totals[name=Acme, products=2, worth=13.40]]");
    }

    @Test
    void aBrandWithoutProductsIsListed() {
        var database = twoBrands();
        // region: left
        record Listing(Brand brand, Optional<Product> product) {}

        var query =
                database.jooq()
                        .select()
                        .from(BRAND)
                        .leftJoin(PRODUCT)
                        .onKey()
                        .orderBy(BRAND.ID, PRODUCT.ID);

        List<Listing> listings = query.fetchInto(Listing.class);
        Map<Brand, List<Product>> byBrand = query.collect(Groups.by(Brand.class, Product.class));
        // endregion
        // region: multiset
        record Range(String name, List<Product> products) {}

        var products = selectFrom(PRODUCT).where(PRODUCT.BRAND_ID.eq(BRAND.ID));
        List<Range> ranges =
                database.jooq()
                        .select(BRAND.NAME, multiset(products).as("products"))
                        .from(BRAND)
                        .orderBy(BRAND.NAME)
                        .fetchInto(Range.class);
        // endregion
        assertThat(listings.getLast().product()).isEmpty();
        assertThat(byBrand.values()).extracting(List::size).containsExactly(2, 0);
        assertThat(ranges).extracting(range -> range.products().size()).containsExactly(2, 0);
    }

    @Test
    void anAbsentFilterMatchesEveryRow() {
        var products = ProductDao.of(twoBrands());

        assertThat(search(products, Optional.empty(), null)).hasSize(2);
        assertThat(search(products, Optional.of(1L), BigDecimal.TWO)).hasSize(1);
    }

    private static List<Product> search(
            ProductDao products, Optional<Long> brand, @Nullable BigDecimal maxPrice) {
        // region: optional
        var ofBrand = ifPresent(brand, PRODUCT.BRAND_ID::eq); // brand is an Optional<Long>
        var affordable = ifNotNull(maxPrice, PRODUCT.PRICE::le); // maxPrice may be null
        List<Product> found = products.select(ofBrand.and(affordable));
        // endregion
        return found;
    }

    @Test
    void theDatabaseComputesAValue() {
        var database = twoBrands();
        var products = ProductDao.of(database);
        var brands = BrandDao.of(database);
        var before = products.get(1L).orElseThrow();
        long id = before.id();
        // region: decrement
        int changed =
                products.updating()
                        .set(PRODUCT.STOCK, PRODUCT.STOCK.minus(4))
                        .where(PRODUCT.ID.eq(id), PRODUCT.STOCK.ge(4))
                        .execute();
        // endregion
        // region: absent
        Optional<Brand> added = brands.insertIfAbsent(new Brand(0, "Acme"));
        // endregion
        assertThat(changed).isOne();
        assertThat(added).isEmpty();
        assertThatThrownBy(() -> products.update(before)).isInstanceOf(StaleRow.class);
    }

    // Related tables

    @Test
    void anOrderIsSavedAndLoadedWithItsLines() {
        var database = open(Order.class);
        // region: save
        var orders = OrderDao.of(database);
        var lines = List.of(new Line(0, "tea", 2), new Line(0, "cups", 6));
        var order = orders.insert(new Order(0, "Ada", lines, 0));

        Order loaded = orders.get(order.id()).orElseThrow();
        // endregion
        assertThat(loaded.lines())
                .hasToString(
                        "[Line[id=1, product=tea, quantity=2],"
                                + " Line[id=2, product=cups, quantity=6]]");

        // region: change
        var tea = order.lines().getFirst();
        var changed = List.of(new Line(0, "pot", 1), new Line(tea.id(), "tea", 3));
        orders.update(new OrderBuilder(order).lines(changed).build());
        // endregion
        // region: by-line
        var withTea =
                select(ORDER_LINES.ORDER_ID).from(ORDER_LINES).where(ORDER_LINES.PRODUCT.eq("tea"));
        var page = orders.page(ORDER.ID.in(withTea), Page.of(1, 20)); // with all their lines
        // endregion
        assertThat(page.items().getFirst().lines())
                .containsExactly(new Line(3, "pot", 1), new Line(1, "tea", 3));
    }

    @Test
    void referencesAndLinksAreLoadedForManyBooks() {
        var database = open(Book.class, Review.class, Shelf.class, Placement.class);
        var books = threeBooks(database);
        var dune = books.get(1L).orElseThrow();
        var reviews = ReviewDao.of(database);
        reviews.insert(new Review(0, dune.id(), 5, Optional.empty()));
        var classics = ShelfDao.of(database).insert(new Shelf(0, "Classics"));
        // region: grouped
        List<Long> ids = books.selectAll().stream().map(Book::id).toList();
        Map<Long, List<Review>> byBook = reviews.selectGrouped(REVIEW.BOOK_ID, ids);
        // endregion
        // region: place
        PlacementDao.of(database).insert(new Placement(dune.id(), classics.id()));
        // endregion
        // region: many
        Map<Long, List<Shelf>> shelvesByBook =
                database.jooq()
                        .select()
                        .from(PLACEMENT)
                        .join(SHELF)
                        .onKey()
                        .where(PLACEMENT.BOOK_ID.in(ids))
                        .collect(Groups.by(PLACEMENT.BOOK_ID, Shelf.class));
        // endregion
        assertThat(byBook.values()).extracting(List::size).containsExactlyInAnyOrder(1, 0, 0);
        assertThat(shelvesByBook).isEqualTo(Map.of(dune.id(), List.of(classics)));
    }

    // Events

    @Test
    void anEventOfTheOutboxTakesEffectOnce() {
        var database = open(Order.class);
        var orders = OrderDao.of(database);
        var billing = new Billing();
        var twice = app.use(DoubleDelivery.ofEvents());
        // region: outbox
        var outbox = app.use(Outbox.of(database, app.broker()));
        OrderEvents events = OrderEventsTopics.publisher(outbox);
        // endregion
        // region: once
        app.use(Inbox.of(database));
        app.subscribe(OrderEventsTopics.of(billing).queue("billing").once());
        // endregion
        app.start();
        var lines = List.of(new Line(0, "tea", 2));
        // region: publish
        database.transaction(() -> {
            var order = orders.insert(new Order(0, "Ada", lines, 0));
            events.placed(new Placed(order.id()));
        });
        // endregion
        eventually(() -> twice.repeats() == 1);
        assertThat(done).containsExactly("billed 1");
    }

    @Test
    void subscriptionsChooseEventsAndOptions() {
        app.use(Inbox.of(open()));
        var billing = new Billing();
        // region: one
        app.subscribe(OrderEventsTopics.onCancelled(billing::cancelled).queue("refunds"));
        // endregion
        // region: named
        app.subscribe(
                OrderEventsTopics.of(billing)
                        .queue("billing")
                        .once(Placed.class, Placed::orderId)
                        .once(Cancelled.class, Cancelled::orderId));
        // endregion
        var events = OrderEventsTopics.publisher(app.start().broker());
        events.placed(new Placed(7));
        events.placed(new Placed(7));
        events.cancelled(new Cancelled(7));

        eventually(() -> done.stream().filter("refunded 7"::equals).count() == 2);
        assertThat(done).containsOnlyOnce("billed 7");
    }

    @Test
    void aSubscriptionTakesOptions() {
        var billing = new Billing();
        app.subscribe(
                OrderEventsTopics.of(billing)
                        .queue("billing")
                        .options(usual -> usual.attempts(3).timeLimit(Duration.ofSeconds(5))));
        // region: concurrency
        app.subscribe(
                OrderEventsTopics.onPlaced(billing::placed)
                        .queue("invoices")
                        .options(usual -> usual.concurrency(8)));
        // endregion
        OrderEventsTopics.publisher(app.start().broker()).placed(new Placed(7));

        eventually(() -> done.equals(List.of("billed 7", "billed 7")));
    }

    // Tasks and jobs

    @Test
    void aTaskRunsAfterTheCommitOrAtItsTime() {
        var database = open(Customer.class);
        var customers = CustomerDao.of(database);
        var customer = new Customer(0, "ada@example.com", new Address("", ""), List.of());
        var mailer = new Mailer();
        // region: tasks
        var outbox = app.use(Outbox.of(database, app.broker()));
        app.subscribe(MailTasksTopics.of(mailer).queue("mailer"));
        MailTasks mails = MailTasksTopics.publisher(outbox);
        // endregion
        app.start();
        // region: enqueue
        database.transaction(() -> {
            customers.insert(customer);
            mails.welcome(new Mail(customer.email()));
        });
        // endregion
        var mail = new Mail("bob@example.com");
        var trialEnd = Instant.now();
        // region: later
        MailTasksTopics.publisher(outbox.after(Duration.ofDays(3))).welcome(mail);
        MailTasksTopics.publisher(outbox.at(trialEnd)).remind(mail);
        // endregion
        eventually(() -> done.size() == 2);
        assertThat(done)
                .containsExactlyInAnyOrder("welcomed ada@example.com", "reminded bob@example.com");
    }

    @Test
    void tasksTakeOptions() {
        var mailer = new Mailer();
        // region: patient
        var patient =
                SubscriptionOptions.queue("mailer")
                        .attempts(20)
                        .backoff(Duration.ofSeconds(10), Duration.ofHours(1))
                        .timeLimit(Duration.ofMinutes(5));
        app.subscribe(MailTasksTopics.of(mailer).options(_ -> patient));
        // endregion
        MailTasksTopics.publisher(app.start().broker()).welcome(new Mail("ada"));

        eventually(() -> done.contains("welcomed ada"));
    }

    @Test
    void aJobRunsWhenTheClockMoves() throws InterruptedException {
        var database = open();
        // region: every
        app.job(Job.of("cleaning", Schedule.every(Duration.ofMinutes(10)), this::clean));
        // endregion
        // region: cron
        var mornings = Schedule.cron("30 6 * * mon-fri", ZoneId.of("Europe/Vienna"));
        app.job(Job.of("prices", mornings, this::loadPrices));
        // endregion
        // region: lease
        app.use(JobLeases.in(database));
        app.job(Job.of("report", Schedule.cron("@daily"), this::sendReport).onOneNode());
        // endregion
        // region: clock
        var clock = new ManualTicker();
        var hourly = Schedule.every(Duration.ofHours(1));
        app.job(Job.of("reminders", hourly, this::remind).by(clock)).start();

        clock.awaitSleepers(1); // the job waits for its first run
        clock.advance(Duration.ofHours(1));
        // endregion
        eventually(() -> done.contains("reminded"));
    }

    private void clean() {}

    private void loadPrices() {}

    private void sendReport() {}

    private void remind() {
        done.add("reminded");
    }

    private Database open(Class<?>... records) {
        var database = app.use(Database.of(app.settings()));
        Tables.update(database, records);
        return database;
    }

    private static BookDao threeBooks(Database database) {
        var books = BookDao.of(database);
        books.insert(new Book(0, "Dune", "Herbert", 3));
        books.insert(new Book(0, "Emma", "Austen", 1));
        books.insert(new Book(0, "Persuasion", "Austen", 0));
        return books;
    }

    private Database twoBrands() {
        var database = open(Brand.class, Product.class);
        BrandDao.of(database).insertAll(List.of(new Brand(0, "Acme"), new Brand(0, "Bolt")));
        var products = ProductDao.of(database);
        products.insert(new Product(0, 1, "pen", new BigDecimal("1.10"), 4, 0));
        products.insert(new Product(0, 1, "ink", new BigDecimal("4.50"), 2, 0));
        return database;
    }

    private final class Billing implements OrderEvents {
        @Override
        public void placed(Placed event) {
            done.add("billed " + event.orderId());
        }

        @Override
        public void cancelled(Cancelled event) {
            done.add("refunded " + event.orderId());
        }
    }

    private final class Mailer implements MailTasks {
        @Override
        public void welcome(Mail task) {
            done.add("welcomed " + task.address());
        }

        @Override
        public void remind(Mail task) {
            done.add("reminded " + task.address());
        }
    }
}
