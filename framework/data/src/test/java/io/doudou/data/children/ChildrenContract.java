package io.doudou.data.children;

import static io.doudou.data.children.OrderLinesTable.ORDER_LINES;
import static io.doudou.data.children.OrderTable.ORDER;
import static io.doudou.data.children.ProjectStagesStepsTable.PROJECT_STAGES_STEPS;
import static io.doudou.data.children.ProjectStagesTable.PROJECT_STAGES;
import static io.doudou.data.children.ProjectTable.PROJECT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.jooq.impl.DSL.select;

import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Groups;
import io.doudou.data.Page;
import io.doudou.data.StaleRow;
import io.doudou.data.ValueRefused;
import io.doudou.data.children.Order.Line;
import io.doudou.data.children.Project.Member;
import io.doudou.data.children.Project.Phase;
import io.doudou.data.children.Project.Step;
import io.doudou.data.schema.Tables;

import org.jooq.exception.MappingException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A record is stored and loaded with its children, on every database. */
abstract class ChildrenContract {

    @AutoClose private Database database;
    private OrderDao orders;

    @Parameter private Dialect dialect;

    @BeforeEach
    void openDatabase() {
        database = Database.at(Databases.create(dialect));
        Tables.update(database, Order.class);
        orders = OrderDao.of(database);
    }

    @Test
    void anOrderIsSavedChangedAndFoundWithItsLines() {
        var lines = List.of(new Line(0, "tea", 2), new Line(0, "cups", 6));
        var order = orders.insert(new Order(0, "Ada", lines, 0)); // order and lines get keys

        var tea = order.lines().getFirst();
        var changed = List.of(new Line(0, "pot", 1), new Line(tea.id(), "tea", 3));
        orders.update(order.withLines(changed)); // deletes the cups, updates the tea, adds the pot

        var withTea =
                select(ORDER_LINES.ORDER_ID).from(ORDER_LINES).where(ORDER_LINES.PRODUCT.eq("tea"));
        var page = orders.page(ORDER.ID.in(withTea), Page.of(1, 20)); // with all their lines

        assertThat(page.total()).isEqualTo(1);
        assertThat(page.items().getFirst().lines())
                .containsExactly(new Line(3, "pot", 1), new Line(tea.id(), "tea", 3));
        assertThat(database.jooq().fetchCount(ORDER.join(ORDER_LINES).onKey())).isEqualTo(2);
    }

    @Test
    void onKeyJoinsOwnersAndChildrenInBothDirectionsAndAtAnyDepth() {
        var stored = orders.insertAll(List.of(order(0), order(2)));
        var jooq = database.jooq();
        var lines = jooq.select().from(ORDER).leftJoin(ORDER_LINES).onKey().orderBy(ORDER_LINES.ID);
        assertThat(lines.collect(Groups.by(ORDER.ID, Line.class)))
                .isEqualTo(Map.of(1L, List.of(), 2L, stored.getLast().lines()));
        var alias = ORDER_LINES.as("line");
        assertThat(jooq.select(ORDER.ID).from(alias).join(ORDER).onKey().fetch(ORDER.ID))
                .containsExactly(2L, 2L);

        var deep = PROJECT.join(PROJECT_STAGES).onKey().join(PROJECT_STAGES_STEPS).onKey();
        assertThat(deep.toString())
                .contains("\"stage\".\"project_id\" = \"project\".\"id\"")
                .contains("\"stage_steps\".\"stage_id\" = \"stage\".\"id\"");
    }

    @Test
    void aPageCountsOwners() {
        var all =
                orders.insertAll(IntStream.range(0, 7).mapToObj(ChildrenContract::order).toList());
        var second = orders.page(ORDER.CUSTOMER.eq("Ada"), Page.of(2, 3), ORDER.CUSTOMER);
        assertThat(second.total()).isEqualTo(7);
        assertThat(second.items()).isEqualTo(all.subList(3, 6));
        assertThat(orders.find(ORDER.ID.eq(all.getLast().id()))).contains(all.getLast());
    }

    @Test
    void aRefusedWriteLeavesNothingBehindEvenInsideATransaction() {
        var mine = orders.insert(order(2));
        var theirs = orders.insert(order(1));
        var first = mine.lines().getFirst();
        database.transaction(() -> {
            refuses(ConstraintViolated.class, mine.withLines(theirs.lines()), "another record");
            refuses(ConstraintViolated.class, mine.withLines(List.of(first, first)), "twice");
            refuses(StaleRow.class, mine.withLines(List.of(new Line(99, "", 1))), "no row 99");
            refuses(StaleRow.class, new Order(mine.id(), "Eve", List.of(), 7), "was changed");
            refuses(
                    ValueRefused.class,
                    mine.withLines(List.of(new Line(0, "x".repeat(300), 1))),
                    "255");
            assertThatExceptionOfType(ConstraintViolated.class)
                    .isThrownBy(() -> orders.insert(new Order(0, "Eve", theirs.lines(), 0)));
        });
        assertThat(orders.update(new Order(99, "Eve", order(1).lines(), 0))).isEmpty();
        assertThat(orders.selectAll(ORDER.ID)).containsExactly(mine, theirs);
    }

    private void refuses(Class<? extends Exception> type, Order order, String reason) {
        assertThatExceptionOfType(type)
                .isThrownBy(() -> orders.update(order))
                .withMessageContaining(reason);
    }

    @Test
    void childrenKeepTheirRowsAndNeverChangeTheirOwner() {
        Tables.update(database, Remark.class, Stage.class, Project.class);
        var projects = ProjectDao.of(database);
        var step = new Step(UUID.randomUUID(), BigDecimal.ONE, null, 1);
        var stored = projects.insert(project(0, List.of(stage(0, step), stage(0))));
        var other = projects.insert(project(0, List.of(stage(0))));
        var ids = stored.stages().stream().map(Stage::id).toList();
        RemarkDao.of(database).insert(new Remark(1, ids.getFirst()));

        for (var thief :
                List.of(
                        project(stored.id(), List.of(stage(ids.get(0)), stage(ids.get(1), step))),
                        project(other.id(), List.of(stage(0, step))))) {
            assertThatExceptionOfType(ConstraintViolated.class)
                    .isThrownBy(() -> projects.update(thief));
        }
        var foreign = project(other.id(), List.of(), new Member(stored.id(), "ada", 1));
        assertThatExceptionOfType(ValueRefused.class).isThrownBy(() -> projects.update(foreign));
        projects.update(project(stored.id(), stored.stages().reversed()));

        assertThat(RemarkDao.of(database).get(1L)).isPresent();
        var stages = StageDao.of(database);
        assertThat(stages.get(ids.getFirst())).contains(stored.stages().getFirst());
        assertThatExceptionOfType(UnsupportedOperationException.class)
                .isThrownBy(() -> stages.delete(ids.getFirst()))
                .withMessageContaining("belong to those of project");
    }

    @Test
    void aQueryThatLacksTheChildrenGivesNoRecord() {
        orders.insert(order(2));
        assertThatExceptionOfType(MappingException.class)
                .isThrownBy(() -> database.jooq().selectFrom(ORDER).fetchInto(Order.class))
                .withMessageContaining("t_order_lines");
    }

    @Test
    void rowsMoveWithoutSharingAPosition() {
        database.jooq()
                .createUniqueIndex("one_line_each")
                .on(ORDER_LINES, ORDER_LINES.ORDER_ID, ORDER_LINES.POSITION)
                .execute();
        var order = orders.insert(order(4));
        var longer = Stream.concat(Stream.of(new Line(0, "new", 1)), order.lines().stream());
        order = orders.update(order.withLines(longer.toList())).orElseThrow();
        var lines = order.lines().subList(1, 5).reversed();
        orders.update(order.withLines(lines));
        assertThat(orders.get(order.id()).orElseThrow().lines()).isEqualTo(lines);
    }

    @Test
    void tablesThatOthersMadeAreUsedAsTheyAre() {
        var key =
                switch (dialect) {
                    case POSTGRES -> "serial primary key";
                    case SQLITE -> "integer primary key autoincrement";
                    case H2, MARIADB, MYSQL -> "int auto_increment primary key";
                };
        var jooq = database.jooq();
        jooq.execute("create table bill (bill_no " + key + ", payer varchar(40))");
        jooq.execute(
                "create table bill_entries (entry_no "
                        + key
                        + ", bill_no int not null, fee numeric(10, 2) not null, memo varchar(9),"
                        + " foreign key (bill_no) references bill (bill_no))");
        jooq.execute("insert into bill (payer) values ('Ada')");
        jooq.execute(
                "insert into bill_entries (bill_no, fee, memo) values (1, 1, 'a'), (1, 2, 'b')");
        var bills = BillDao.of(database);
        var fresh = new Bill.Entry(0, BigDecimal.TEN);
        var changed = new Bill.Entry(2, new BigDecimal("2.50"));

        var stored = bills.update(new Bill(1, "Ada", List.of(fresh, changed))).orElseThrow();

        assertThat(stored.entries())
                .containsExactly(changed, new Bill.Entry(3, new BigDecimal("10.00")));
        assertThat(bills.get(1)).contains(stored);
        assertThat(jooq.fetchValue("select memo from bill_entries where entry_no = 2"))
                .isEqualTo("b");
        assertThat(bills.delete(1)).isTrue();
        assertThat(jooq.fetchCount(BillEntriesTable.BILL_ENTRIES)).isZero();
    }

    static Order order(int lines) {
        var all = IntStream.range(0, lines).mapToObj(i -> new Line(0, "p" + i, i));
        return new Order(0, "Ada", all.toList(), 0);
    }

    private static Project project(long id, List<Stage> stages, Member... members) {
        return new Project(id, stages, "", Phase.DRAFT, true, List.of(), List.of(members), 0);
    }

    private static Stage stage(long id, Step... steps) {
        return new Stage(id, "", new Stage.Goal(1), List.of(steps), List.of());
    }
}
