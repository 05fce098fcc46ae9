package databench;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.LockModeType;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

import java.util.ArrayList;
import java.util.List;

/** Orders in Hibernate, with the fetch join that its guide recommends. */
record HibernateOrders(SessionFactory sessions) implements OrderAccess, AutoCloseable {

    private static final String FETCH = "from Purchase o left join fetch o.lines where o.id ";

    HibernateOrders(String url) {
        this(
                new Configuration()
                        .addAnnotatedClass(Purchase.class)
                        .addAnnotatedClass(Line.class)
                        .setProperty("hibernate.connection.url", url)
                        .setProperty(
                                "hibernate.connection.provider_class",
                                "org.hibernate.hikaricp.internal.HikariCPConnectionProvider")
                        .buildSessionFactory());
    }

    /** The entity of an order. */
    @Entity(name = "Purchase")
    @Table(name = "t_order")
    public static class Purchase {
        @Id public long id;
        public String customer;
        @Version public int version;

        @OneToMany(cascade = CascadeType.ALL, orphanRemoval = true)
        @JoinColumn(name = "order_id", nullable = false)
        @OrderColumn(name = "position")
        public List<Line> lines = new ArrayList<>();
    }

    /** The entity of a line. */
    @Entity(name = "Line")
    @Table(name = "t_order_lines")
    public static class Line {
        @Id public long id;
        public String product;
        public int quantity;
    }

    @Override
    public int load(long lastId) {
        return sessions.fromSession(session ->
                session
                        .createQuery(FETCH + "<= ?1 order by o.id", Purchase.class)
                        .setParameter(1, lastId)
                        .getResultList()
                        .stream()
                        .mapToInt(order -> order.lines.size())
                        .sum());
    }

    @Override
    public void changeLine(long id) {
        sessions.inTransaction(session -> {
            var query = session.createQuery(FETCH + "= ?1", Purchase.class);
            var order = query.setParameter(1, id).getSingleResult();
            session.lock(order, LockModeType.OPTIMISTIC_FORCE_INCREMENT);
            order.lines.getFirst().quantity++;
        });
    }

    @Override
    public void close() {
        sessions.close();
    }
}
