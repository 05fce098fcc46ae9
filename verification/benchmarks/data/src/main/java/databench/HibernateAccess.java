package databench;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.query.Query;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/** Hibernate with an entity, as its guide shows it. */
record HibernateAccess(SessionFactory sessions) implements DataAccess {

    HibernateAccess(String url) {
        this(
                new Configuration()
                        .addAnnotatedClass(Row.class)
                        .setProperty("hibernate.connection.url", url)
                        .setProperty(
                                "hibernate.connection.provider_class",
                                "org.hibernate.hikaricp.internal.HikariCPConnectionProvider")
                        .setProperty("hibernate.jdbc.batch_size", "1000")
                        .buildSessionFactory());
    }

    /** The entity. Its fields are public, which adds no cost in Hibernate. */
    @Entity(name = "Item")
    @Table(name = "item")
    public static class Row {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        public long id;

        public String title;
        public String author;
        public LocalDate published;

        @Column(precision = 12, scale = 2)
        public BigDecimal price;

        public int stock;
        public Instant changed;
    }

    private static Row row(Item item) {
        var row = new Row();
        row.title = item.title();
        row.author = item.author();
        row.published = item.published();
        row.price = item.price();
        row.stock = item.stock();
        row.changed = item.changed();
        return row;
    }

    private static Item item(Row row) {
        return new Item(
                row.id, row.title, row.author, row.published, row.price, row.stock, row.changed);
    }

    @Override
    public long insert(Item item) {
        return sessions.fromTransaction(session -> {
            var row = row(item);
            session.persist(row);
            return row.id;
        });
    }

    @Override
    public int insertAll(List<Item> items) {
        sessions.inTransaction(session -> items.forEach(item -> session.persist(row(item))));
        return items.size();
    }

    @Override
    public Item get(long id) {
        return sessions.fromSession(session -> item(session.find(Row.class, id)));
    }

    @Override
    public List<Item> select(int stock) {
        return sessions.fromSession(session -> items(withLowerStock(session, stock)));
    }

    @Override
    public long page(int stock, int page) {
        return sessions.fromSession(session -> {
            var rows = withLowerStock(session, stock).setFirstResult((page - 1) * 20);
            var items = items(rows.setMaxResults(20));
            return items.size()
                    + session.createQuery("select count(*) from Item where stock < ?1", Long.class)
                            .setParameter(1, stock)
                            .getSingleResult();
        });
    }

    private static Query<Row> withLowerStock(Session session, int stock) {
        return session.createQuery("from Item where stock < ?1 order by id", Row.class)
                .setParameter(1, stock);
    }

    private static List<Item> items(Query<Row> query) {
        return query.getResultList().stream().map(HibernateAccess::item).toList();
    }

    @Override
    public void close() {
        sessions.close();
    }
}
