package io.doudou.data.library;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.MyBatisPlugin;
import io.doudou.data.SpringListener;
import io.doudou.data.outbox.Outbox;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.apache.ibatis.session.SqlSessionFactory;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionTemplate;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import javax.sql.DataSource;

/**
 * Nests the transactions of all libraries at random. The model is the commit rule: a transaction
 * that returns passes its writes to the one around it, or commits them; one that throws drops them.
 * A program without a planted failure or mistake must return. {@code -Dseed} chooses other
 * programs.
 */
abstract class LibraryModelContract extends Clinic {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int PROGRAMS = Integer.getInteger("programs", 200);
    private static final int DEPTH_MAX = 4;

    private final Random random = new Random(SEED);
    private final Writes stored = new Writes();
    private final StringBuilder trace = new StringBuilder();
    private Outbox outbox;
    private SqlSessionFactory myBatis;
    private PlatformTransactionManager spring;
    private PlatformTransactionManager lazySpring;
    private boolean mayFail;
    private int lastId;

    private enum Kind {
        DATABASE,
        JOOQ,
        SPRING,
        SPRING_NEW,
        SPRING_LAZY,
        HIBERNATE,
        MYBATIS
    }

    private enum Write {
        DAO,
        JOOQ,
        TEMPLATE,
        EVENT
    }

    @Test
    void rowsAndEventsAreThoseOfTheTransactionsThatReturned() {
        myBatis = myBatis(new MyBatisPlugin());
        hibernate();
        try (var broker = Broker.inMemory(Ticker.system(), new Random(SEED));
                var opened = Outbox.of(database, broker)) {
            var received = Messaging.received(broker, "pets", SubscriptionOptions.defaults());
            outbox = opened;
            write(Write.EVENT, stored);
            for (int program = 0; program < PROGRAMS; program++) {
                runProgram();
            }
            write(Write.EVENT, stored);
            eventually(() -> received.containsAll(stored.events));
            assertThat(received).as("seed %s", SEED).hasSameElementsAs(stored.events);
        }
        assertThat(stored.rows).hasSizeGreaterThan(PROGRAMS / 2);
        eventually(() -> borrowed() == 0);
    }

    private void runProgram() {
        var source = database.dataSource();
        spring =
                manager(
                        random.nextBoolean() ? source : new DelegatingDataSource(source),
                        random.nextBoolean());
        lazySpring =
                manager(new DelegatingDataSource(new LazyConnectionDataSourceProxy(source)), true);
        trace.setLength(0);
        mayFail = false;
        var root = any(Kind.values());
        catching(() -> transaction(root, root, 1, stored));
        assertThat(committed())
                .as("seed %s:%s", SEED, trace)
                .isEqualTo(stored.rows.stream().sorted().toList());
    }

    private PlatformTransactionManager manager(DataSource source, boolean hasListener) {
        var manager = new DataSourceTransactionManager(source);
        if (hasListener) {
            manager.addListener(SpringListener.of(database));
        }
        return manager;
    }

    private void catching(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException failure) {
            trace.append(" caught");
            if (!mayFail) {
                throw new AssertionError("seed " + SEED + ":" + trace, failure);
            }
        }
    }

    private void transaction(Kind kind, Kind root, int depth, Writes outer) {
        var own = new Writes();
        mayFail |= kind == Kind.SPRING_LAZY || (isSpring(kind) && !isSpring(root));
        trace.append(' ').append(kind).append('(');
        try {
            around(kind, own, () -> body(root, kind == Kind.SPRING_LAZY ? DEPTH_MAX : depth, own));
        } finally {
            trace.append(" )");
        }
        (kind == Kind.SPRING_NEW ? stored : outer).add(own);
    }

    private static boolean isSpring(Kind kind) {
        return kind == Kind.SPRING || kind == Kind.SPRING_NEW;
    }

    private void around(Kind kind, Writes own, Runnable body) {
        switch (kind) {
            case DATABASE -> ours(body);
            case JOOQ -> database.jooq().transaction(_ -> body.run());
            case SPRING -> inSpring(spring, Propagation.REQUIRED, body);
            case SPRING_NEW -> inSpring(spring, Propagation.REQUIRES_NEW, body);
            case SPRING_LAZY -> inSpring(lazySpring, Propagation.REQUIRED, body);
            case HIBERNATE ->
                    hibernate()
                            .inTransaction(session -> {
                                session.persist(new Pet(row(own)));
                                body.run();
                            });
            case MYBATIS -> {
                try (var session = myBatis.openSession()) {
                    body.run();
                    if (random.nextBoolean()) {
                        session.getMapper(PetMapper.class).add(row(own));
                    }
                    session.commit();
                }
            }
        }
    }

    private static void inSpring(
            PlatformTransactionManager manager, Propagation propagation, Runnable body) {
        var template = new TransactionTemplate(manager);
        template.setPropagationBehavior(propagation.value());
        template.executeWithoutResult(_ -> body.run());
    }

    private void body(Kind root, int depth, Writes own) {
        for (int steps = 1 + random.nextInt(3); steps > 0; steps--) {
            int choice = random.nextInt(30);
            if (depth == DEPTH_MAX || choice < 18) {
                write(any(Write.values()), own);
            } else if (choice < 22) {
                transaction(any(Kind.values()), root, depth + 1, own);
            } else if (choice < 29) {
                catching(() -> transaction(any(Kind.values()), root, depth + 1, own));
            } else {
                mistake(own);
            }
        }
        if (random.nextInt(6) == 0) {
            mayFail = true;
            trace.append(" throw");
            throw new IllegalStateException("planted");
        }
    }

    private void write(Write write, Writes own) {
        trace.append(' ').append(write);
        switch (write) {
            case DAO -> post(row(own));
            case JOOQ -> database.jooq().execute("insert into pet values (?)", row(own));
            case TEMPLATE -> addPet(row(own));
            case EVENT -> {
                own.events.add(Integer.toString(++lastId));
                outbox.publish("pets", Message.of(own.events.getLast()).with(Message.KEY, "one"));
            }
        }
    }

    private void mistake(Writes own) {
        mayFail = true;
        if (random.nextBoolean()) {
            trace.append(" unclosed");
            myBatis.openSession().getMapper(PetMapper.class).add(row(own));
        } else {
            trace.append(" unflushed");
            hibernate().inSession(session -> session.persist(new Pet(row(own))));
        }
    }

    private int row(Writes own) {
        own.rows.add(++lastId);
        trace.append(' ').append(lastId);
        return lastId;
    }

    private <T> T any(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static final class Writes {
        final List<Integer> rows = new ArrayList<>();
        final List<String> events = new ArrayList<>();

        void add(Writes inner) {
            rows.addAll(inner.rows);
            events.addAll(inner.events);
        }
    }
}
