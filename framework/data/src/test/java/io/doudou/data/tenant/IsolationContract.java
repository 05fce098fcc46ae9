package io.doudou.data.tenant;

import static io.doudou.data.tenant.BillTable.BILL;
import static io.doudou.data.tenant.ClientTable.CLIENT;
import static io.doudou.data.tenant.MeterTable.METER;
import static io.doudou.data.tenant.TariffTable.TARIFF;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.Tenant;
import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;
import io.doudou.health.warm.StartCheck;
import io.doudou.testkit.LogLines;

import org.jooq.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.Parameter;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A tenant gets what it would get from a database that has only its rows, or a refusal. */
@Isolated("counts the lines of a logger that all tests share")
abstract class IsolationContract {

    private static final long SEED = Long.getLong("seed", 20270102);
    private static final int STATEMENTS = 700;
    private static final Tenant ACME = Tenant.of("acme");
    private static final Tenant BOLT = Tenant.of("zzzz");
    private static final String REFUSED = "refused";

    @Parameter private Dialect dialect;

    private Database open(String defaults) {
        var database = Databases.withDefaults(defaults, Databases.forTenants(dialect));
        Tables.update(database, Tariff.class, Meter.class, Client.class, Bill.class);
        TariffDao.of(database)
                .insertAll(List.of(new Tariff(0, "a"), new Tariff(1, "b"), new Tariff(2, "c")));
        database.unchecked(
                () -> database.jooq().execute("create view bills as select * from bill"));
        return database;
    }

    @Test
    void eachStatementDoesWhatItWouldDoWithoutTheOtherTenant() {
        try (var shared = open("0.6.0");
                var alone = open("0.6.0")) {
            var seeds = new Random(SEED);
            var other = new RandomStatements(shared, seeds, BOLT.id(), 1 + RandomStatements.KEYS);
            IntStream.range(0, 150).forEach(_ -> outcome(BOLT, other::write));
            var foreign = BOLT.call(() -> rows(shared));
            var outcomes = new HashSet<String>();
            for (int i = 0; i < STATEMENTS; i++) {
                outcomes.add(compare(shared, alone, seeds.nextLong(), i % 6 == 5));
            }

            assertThat(ACME.call(() -> rows(shared))).isEqualTo(Tenant.ALL.call(() -> rows(alone)));
            assertThat(BOLT.call(() -> rows(shared))).isEqualTo(foreign).noneMatch(List::isEmpty);
            assertThat(Tenant.ALL.call(() -> rows(shared)).getFirst())
                    .containsAll(foreign.getFirst());
            assertThat(outcomes)
                    .contains("UNIQUE", "FOREIGN_KEY")
                    .hasSizeGreaterThan(STATEMENTS / 5);
        }
    }

    private String compare(Database shared, Database alone, long seed, boolean isPlain) {
        var tested = new RandomStatements(shared, new Random(seed), ACME.id(), 1);
        var model = new RandomStatements(alone, new Random(seed), ACME.id(), 1);
        var got = outcome(ACME, isPlain ? tested::plain : tested::taught);
        var wanted =
                isPlain && dialect != Dialect.POSTGRES
                        ? REFUSED
                        : outcome(Tenant.ALL, isPlain ? model::plain : model::taught);
        assertThat(got).as("seed %s, statement %s", SEED, seed).isEqualTo(wanted);
        return got;
    }

    private static String outcome(Tenant tenant, Supplier<Object> statement) {
        try {
            var result = tenant.call(statement::get);
            return result instanceof Result<?> rows ? rows.formatCSV(false) : result.toString();
        } catch (ConstraintViolated violated) {
            return violated.rule().name();
        } catch (RuntimeException failure) {
            if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                    .noneMatch(it -> it.toString().contains("nothing limits this SQL"))) {
                throw failure;
            }
            return REFUSED;
        }
    }

    private static List<List<Object>> rows(Database database) {
        return List.of(
                List.copyOf(ClientDao.of(database).selectAll(CLIENT.ID)),
                List.copyOf(MeterDao.of(database).selectAll(METER.CODE)),
                List.copyOf(BillDao.of(database).selectAll(BILL.ID)));
    }

    @Test
    void deletesKeepTheirActionsAndOneLineAllowsPlainSql() {
        try (var database = open("0.6.0")) {
            var jooq = database.jooq();
            var clients = ClientDao.of(database);
            BOLT.run(() -> clients.insert(new Client(3, "", "a", 0, null)));
            ACME.run(() -> {
                clients.insertAll(
                        List.of(new Client(1, "", "a", 0, null), new Client(2, "", "b", 0, 1L)));
                MeterDao.of(database).insert(new Meter("m", "", 1));
                BillDao.of(database).insert(new Bill(0, "", 1, "m", 1, 1));
                clients.delete(1L);

                assertThat(BillDao.of(database).countAll()).isZero();
                assertThat(database.unchecked(() -> clients.selectAll()))
                        .containsExactly(new Client(2, "acme", "b", 0, null));
                assertThat(
                                database.unchecked(() ->
                                        jooq.fetch(
                                                "select id from client where org =" + " 'acme'")))
                        .hasSize(1);
                for (var query :
                        List.of(
                                jooq.query("truncate table bill"),
                                jooq.query("TRUNCATE tariff CASCADE"),
                                jooq.truncate("bill"),
                                jooq.truncate(TARIFF).cascade())) {
                    assertThatThrownBy(query::execute)
                            .hasMessageContaining("truncate would delete");
                }
            });
        }
    }

    @Test
    void aNewTableThatOtherTenantsCouldReadIsRefused() {
        try (var database = open("0.6.0")) {
            var create = "create temporary table report (title varchar(9))";
            Runnable plain = () -> database.jooq().execute(create);

            assertThatThrownBy(() -> ACME.run(plain)).hasMessageContaining("on commit drop");
            assertThatThrownBy(() ->
                            ACME.run(() ->
                                    database.jdbc(it -> it.prepareStatement(create).execute())))
                    .hasMessageContaining("on commit drop");
            if (dialect == Dialect.POSTGRES) {
                var copy = database.jooq().query("create table archive as select * from bill");
                assertThatThrownBy(() -> ACME.run(copy::execute)).hasMessageContaining("this copy");
                ACME.run(() -> database.jooq().execute(create + " on commit drop"));
            }
            ACME.run(() -> database.unchecked(plain::run));
        }
    }

    @Test
    void aHandWrittenUniqueIndexWithoutTheTenantIsNamedAndLosesNoRow() throws Exception {
        try (var log = new LogLines("io.doudou.data");
                var database = Databases.withDefaults("0.6.0", Databases.forTenants(dialect))) {
            Tables.update(database, Note.class);
            var notes = NoteDao.of(database);
            var part = dialect == Dialect.POSTGRES ? "lower(text)" : "text";
            database.unchecked(() -> {
                database.jooq()
                        .execute("create unique index one_text on note (%s)".formatted(part));
                database.jooq()
                        .execute(
                                "create unique index own_text on note (tenant, %s)"
                                        .formatted(part));
            });
            ((StartCheck) database.checks().getFirst().inspection()).checkStart();
            BOLT.run(() -> notes.insert(Note.of(1, "a", "bug")));

            assertThat(log.with("lacks the tenant"))
                    .singleElement()
                    .asString()
                    .contains("one_text");
            assertThatThrownBy(() -> ACME.run(() -> notes.insertIfAbsent(Note.of(2, "b", "bug"))))
                    .isInstanceOf(ConstraintViolated.class);
            if (dialect != Dialect.SQLITE) {
                assertThat(BOLT.call(() -> notes.insertIfAbsent(Note.of(3, "a", "other"))))
                        .isEmpty();
            }
        }
    }

    @Test
    void rowsWithoutATenantAreNeverHiddenFromWorkForAll() {
        try (var database = Databases.withDefaults("0.6.0", Databases.forTenants(dialect))) {
            database.unchecked(() -> {
                database.jooq()
                        .execute(
                                "create table note (id bigint primary key, tenant"
                                        + " varchar(255), code varchar(255) not null, text"
                                        + " varchar(255) not null)");
                database.jooq().execute("insert into note values (1, null, 'a', 'of nobody')");
            });
            if (dialect == Dialect.POSTGRES) {
                assertThatThrownBy(() -> Tables.update(database, Note.class))
                        .hasMessageContaining("rows whose tenant is null");
            }

            assertThat(Tenant.ALL.call(() -> database.jooq().fetch("select * from note")))
                    .hasSize(1);
        }
    }

    @Test
    void withEarlierDefaultsPlainSqlRunsWithAWarning() {
        try (var log = new LogLines("io.doudou.data");
                var database = open("0.5.0")) {
            assertThat(
                            ACME.call(() ->
                                    database.jooq()
                                            .fetch("select id from bill where org =" + " 'acme'")))
                    .isEmpty();
            assertThat(log.with("nothing limits this SQL"))
                    .hasSize(dialect == Dialect.POSTGRES ? 0 : 1);
        }
    }
}
