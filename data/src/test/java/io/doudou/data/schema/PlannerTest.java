package io.doudou.data.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Book;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Loan;
import io.doudou.data.Word;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The schema changes that are planned for records, on every database. */
class PlannerTest {

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theTablesOfRecordsAreCreatedOnceAndThenMatch(Dialect dialect) throws Exception {
        try (var connection = DriverManager.getConnection(Databases.create(dialect))) {
            var first = plan(connection);
            assertThat(first.changes()).isNotEmpty();
            execute(connection, first);
            assertThat(plan(connection)).isEqualTo(new Plan(List.of(), List.of(), List.of()));
        }
    }

    /** Every kind of change, on a table whose existing row must keep its values. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void changesOfARecordAreDoneAndNoRowIsLost(Dialect dialect) throws Exception {
        var first =
                """
                {"record": "shop.Item", "name": "item", "comment": "An item.", "columns": [
                  {"name": "id", "kind": "LONG", "key": true, "generated": true},
                  {"name": "name", "kind": "STRING", "length": 50},
                  {"name": "amount", "kind": "INT"},
                  {"name": "note", "kind": "STRING", "length": 50},
                  {"name": "old", "kind": "INT", "nullable": true}],
                 "indexes": [{"name": "by_name", "unique": false, "columns": ["name"]}]}
                """;
        var second =
                first.replace("An item.", "It's an item.")
                        .replace("\"STRING\", \"length\": 50},\n  {\"name\": \"amount\"", WIDER)
                        .replace("\"amount\", \"kind\": \"INT\"", "\"amount\", \"kind\": \"LONG\"")
                        .replace("\"note\", ", "\"remark\", \"nullable\": true, ")
                        .replace(
                                "{\"name\": \"old\", \"kind\": \"INT\", \"nullable\": true}", ADDED)
                        .replace("[\"name\"]}", "[\"name desc\", \"amount\"]}");
        try (var connection = DriverManager.getConnection(Databases.create(dialect))) {
            execute(connection, plan(connection, first, false));
            execute(connection, "insert into item (name, amount, note) values ('a', 1, 'it''s')");

            var plan = plan(connection, second, false);
            assertThat(plan.obstacles()).isEmpty();
            assertThat(plan.left()).anyMatch(left -> left.contains("drop the column old"));
            execute(connection, plan);
            assertThat(plan(connection, second, false).changes()).isEmpty();
            assertThat(row(connection)).isEqualTo("a 1 it's 7");

            execute(connection, plan(connection, second, true));
            assertThat(plan(connection, second, true)).isEqualTo(NOTHING);
            assertThat(row(connection)).isEqualTo("a 1 it's 7");
        }
    }

    private static final String WIDER =
            "\"STRING\", \"length\": 80, \"options\": \"default 'new'\"},\n  {\"name\": \"amount\"";
    private static final String ADDED =
            "{\"name\": \"price\", \"kind\": \"INT\", \"options\": \"default 7\"}";
    private static final Plan NOTHING = new Plan(List.of(), List.of(), List.of());

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void changesThatLoseDataOrLackAValueAreLeftToTheUser(Dialect dialect) throws Exception {
        var wide =
                """
                {"record": "shop.Item", "name": "item", "columns": [
                  {"name": "id", "kind": "LONG", "key": true},
                  {"name": "name", "kind": "STRING", "length": 50}]}
                """;
        var narrow = wide.replace("50}", "10}, {\"name\": \"count\", \"kind\": \"INT\"}");
        try (var connection = DriverManager.getConnection(Databases.create(dialect))) {
            execute(connection, plan(connection, wide, false));
            execute(connection, "insert into item (id, name) values (1, 'longer than ten')");
            var plan = plan(connection, narrow, false);
            assertThat(plan.obstacles()).anyMatch(each -> each.contains("count"));
            // SQLite never truncates values, whatever the declared type.
            if (dialect != Dialect.SQLITE) {
                assertThat(plan.left()).anyMatch(left -> left.contains("name"));
            }
        }
    }

    /** Only MySQL and MariaDB have the constants in the type; elsewhere there is nothing to do. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void anEnumGetsNewConstantsAndLosesNone(Dialect dialect) throws Exception {
        var two =
                """
                {"record": "shop.Item", "name": "item", "columns": [
                  {"name": "id", "kind": "LONG", "key": true},
                  {"name": "state", "kind": "ENUM", "constants": ["NEW", "SOLD"]}]}
                """;
        var three = two.replace("\"SOLD\"", "\"SOLD\", \"LOST\"");
        try (var connection = DriverManager.getConnection(Databases.create(dialect))) {
            execute(connection, plan(connection, two, false));
            execute(connection, plan(connection, three, false));
            assertThat(plan(connection, three, false)).isEqualTo(NOTHING);
            execute(connection, "insert into item (id, state) values (1, 'LOST')");

            var plan = plan(connection, two, false);
            assertThat(plan.changes()).isEmpty();
            assertThat(plan.left()).hasSize(dialect.name().matches("MARIADB|MYSQL") ? 1 : 0);
        }
    }

    private static String row(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select name, amount, remark, price from item")) {
            assertThat(row.next()).isTrue();
            return "%s %s %s %s"
                    .formatted(row.getString(1), row.getInt(2), row.getString(3), row.getInt(4));
        }
    }

    private static Plan plan(Connection connection, String description, boolean allowDrop)
            throws SQLException {
        var terms = new Planner.Terms(allowDrop, Map.of("item.note", "remark"));
        return new Planner(Catalog.of(connection), terms)
                .plan(
                        List.of(
                                RecordDescription.parse(
                                        description.getBytes(StandardCharsets.UTF_8))));
    }

    private static Plan plan(Connection connection) throws SQLException, IOException {
        var terms = new Planner.Terms(false, Map.of());
        return new Planner(Catalog.of(connection), terms)
                .plan(List.of(describe(Book.class), describe(Loan.class), describe(Word.class)));
    }

    private static void execute(Connection connection, Plan plan) throws SQLException {
        for (var sql : plan.sql()) {
            execute(connection, sql);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static RecordDescription describe(Class<?> record) throws IOException {
        var name = record.getSimpleName() + RecordDescription.SUFFIX;
        try (var file = record.getResourceAsStream(name)) {
            return RecordDescription.parse(file.readAllBytes());
        }
    }
}
