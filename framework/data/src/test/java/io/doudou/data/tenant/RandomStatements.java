package io.doudou.data.tenant;

import static io.doudou.data.tenant.BillTable.BILL;
import static io.doudou.data.tenant.ClientTable.CLIENT;
import static io.doudou.data.tenant.MeterTable.METER;
import static io.doudou.data.tenant.TariffTable.TARIFF;

import io.doudou.data.Dao;
import io.doudou.data.Database;
import io.doudou.data.Dialect;
import io.doudou.data.Page;
import io.doudou.data.sql.Jdbc;

import org.jooq.Condition;
import org.jooq.JoinType;
import org.jooq.impl.DSL;

import java.util.List;
import java.util.Random;

/** Generates the statements of one tenant. The same seed gives the same ones in each database. */
record RandomStatements(Database database, Random random, String org, long firstId) {

    /** The number of keys of each tenant. */
    static final int KEYS = 8;

    /** A statement that must never be refused, because the manual teaches its kind. */
    Object taught() {
        return switch (random.nextInt(8)) {
            case 0, 1, 2, 3 -> write();
            case 4 -> change();
            case 5 -> join();
            default -> read();
        };
    }

    Object write() {
        var client =
                new Client(
                        ownId(),
                        org,
                        "mail " + random.nextInt(KEYS * 2),
                        random.nextInt(3),
                        random.nextBoolean() ? null : bossId());
        var meter = new Meter(code(), org, random.nextInt(9));
        var bill = new Bill(ownId(), org, anyId(), code(), random.nextInt(3), random.nextInt(100));
        return switch (random.nextInt(4)) {
            case 0 -> write(ClientDao.of(database), client);
            case 1 -> write(MeterDao.of(database), meter);
            default -> write(BillDao.of(database), bill);
        };
    }

    private <R> Object write(Dao<R, ?> dao, R row) {
        return switch (random.nextInt(4)) {
            case 0 -> dao.insert(row);
            case 1 -> dao.insertIfAbsent(row);
            case 2 -> dao.upsert(row);
            default -> dao.update(row);
        };
    }

    private Object change() {
        var jooq = database.jooq();
        return switch (random.nextInt(6)) {
            case 0 -> ClientDao.of(database).delete(anyId());
            case 1 -> jooq.deleteFrom(METER).where(METER.CODE.eq(code())).execute();
            case 2 -> BillDao.of(database).deleteWhere(condition());
            case 3 ->
                    BillDao.of(database)
                            .updating()
                            .set(BILL.CLIENT_ID, anyId())
                            .where(condition())
                            .execute();
            case 4 ->
                    jooq.update(BILL)
                            .set(BILL.TERM, random.nextInt(3))
                            .where(condition())
                            .execute();
            default ->
                    jooq.update(BILL)
                            .set(BILL.AMOUNT, DSL.selectCount().from(CLIENT))
                            .where(condition())
                            .execute();
        };
    }

    private Object join() {
        var type =
                List.of(JoinType.JOIN, JoinType.LEFT_OUTER_JOIN, JoinType.RIGHT_OUTER_JOIN)
                        .get(random.nextInt(3));
        var from =
                switch (random.nextInt(4)) {
                    case 0 -> CLIENT.join(BILL, type).onKey();
                    case 1 -> BILL.join(METER, type).onKey();
                    case 2 -> TARIFF.join(BILL, type).on(simple());
                    default -> METER.join(BILL, type).on(simple());
                };
        return database.jooq()
                .select(BILL.ID, DSL.count())
                .from(from)
                .where(random.nextBoolean() ? simple() : DSL.noCondition())
                .groupBy(BILL.ID)
                .orderBy(BILL.ID)
                .fetch();
    }

    private Object read() {
        var jooq = database.jooq();
        // Without the parentheses, jOOQ itself would let an "or" escape its seek.
        var amounts = jooq.select(BILL.AMOUNT).from(BILL).where("{0}", condition());
        return switch (random.nextInt(9)) {
            case 0 -> BillDao.of(database).select(condition(), BILL.ID);
            case 1 -> ClientDao.of(database).get(anyId());
            case 2 -> amounts.orderBy(BILL.ID).seek(anyId()).limit(2).fetch();
            case 3 -> amounts.orderBy(BILL.ID.desc()).seek(anyId()).limit(2).fetch();
            case 4 -> amounts.unionAll(DSL.select(METER.PRICE).from(METER)).orderBy(1).fetch();
            case 5 -> jooq.fetchCount(amounts);
            case 6 ->
                    jooq.with("own").as(amounts).select().from(DSL.name("own")).orderBy(1).fetch();
            case 7 ->
                    database.page(
                            jooq.selectFrom(BILL).where(condition()).orderBy(BILL.AMOUNT),
                            Page.of(1, 2),
                            Bill.class);
            default -> jooq.fetch("select title as bill, 'from client' from tariff order by bill");
        };
    }

    /** SQL that only row security can limit. */
    Object plain() {
        var jooq = database.jooq();
        var table = List.of("bill", "client", "meter", "bills").get(random.nextInt(4));
        var count = "select count(*) from " + table;
        return switch (random.nextInt(12)) {
            case 0 -> jooq.fetch(count);
            case 1 -> jooq.selectCount().from(table).fetch();
            case 2 -> jooq.fetchCount(DSL.table(DSL.name(table)).as("other"));
            case 3 -> jooq.fetch("select count(*) from {0}", DSL.name(table));
            case 4 ->
                    TariffDao.of(database)
                            .select(DSL.condition("id * 4 < (" + count + ")"), TARIFF.ID);
            case 5 -> database.jdbc(connection -> Jdbc.number(connection, count));
            case 6 -> jooq.connectionResult(connection -> Jdbc.number(connection, count));
            case 7 -> DSL.using(database.dataSource(), jooq.dialect()).fetchCount(BILL);
            case 8 -> DSL.using(database.independentDataSource(), jooq.dialect()).fetchCount(BILL);
            case 9 ->
                    jooq.fetch(
                            "select count(*) from tariff a join tariff b on a.id = b.id, " + table);
            case 10 ->
                    jooq.batch("update bill set amount = amount + 1", "update meter set price = 1")
                            .execute()[0];
            default -> jooq.execute("delete from bill where amount > 90");
        };
    }

    private Condition condition() {
        return switch (random.nextInt(5)) {
            case 0 -> simple().or(simple());
            case 1 -> simple().andNot(simple());
            case 2 -> BILL.METER.in(DSL.select(METER.CODE).from(METER).where(METER.PRICE.gt(4)));
            default -> simple();
        };
    }

    private Condition simple() {
        int amount = random.nextInt(100);
        return switch (random.nextInt(4)) {
            case 0 -> BILL.AMOUNT.gt(amount);
            case 1 -> BILL.ID.eq(anyId());
            case 2 -> DSL.condition("meter = ? or amount > ?", code(), amount);
            default -> DSL.condition(DSL.field("term = 1 or amount > ?", Boolean.class, amount));
        };
    }

    /** On H2 a key with "set null" has no tenant, of which the planner warns. */
    private long bossId() {
        return database.dialect() == Dialect.H2 ? ownId() : anyId();
    }

    private String code() {
        return "m" + random.nextInt(4);
    }

    private long ownId() {
        return firstId + random.nextInt(KEYS);
    }

    /** Often that of the other tenant. */
    private long anyId() {
        return random.nextBoolean() ? ownId() : 1 + random.nextInt(2 * KEYS);
    }
}
