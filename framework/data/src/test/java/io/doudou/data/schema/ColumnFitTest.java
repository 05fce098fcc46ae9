package io.doudou.data.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Databases;
import io.doudou.data.Dialect;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** A changed component is found, and the steps of a rolling update are not refused. */
class ColumnFitTest {

    /**
     * @param generated the finding for a table that was created from the record
     * @param handWritten that for any other table
     */
    private record Case(
            String sql,
            String kind,
            int length,
            boolean nullable,
            String generated,
            String handWritten) {}

    private static final List<Case> OF_ALL =
            List.of(
                    new Case("int not null", "INT", 0, false, "", ""),
                    new Case("bigint not null", "INT", 0, false, "", ""),
                    new Case("text not null", "STRING", 255, false, "", ""),
                    new Case("varchar(500) not null", "STRING", 255, false, "", ""),
                    new Case("varchar(20) not null", "ENUM", 0, false, "", ""),
                    new Case("decimal(19, 4) not null", "DECIMAL", 0, false, "", ""),
                    new Case("int not null, later int default 0 not null", "INT", 0, false, "", ""),
                    new Case(
                            "int not null, removed int not null",
                            "INT",
                            0,
                            false,
                            "warning",
                            "warning"),
                    new Case("int", "INT", 0, false, "warning", "warning"),
                    new Case("int not null", "INT", 0, true, "obstacle", "warning"),
                    new Case("int not null", "STRING", 255, false, "obstacle", "obstacle"),
                    new Case("varchar(255) not null", "LONG", 0, false, "obstacle", "obstacle"));

    /** SQLite enforces none of these. */
    private static final List<Case> OF_SIZES =
            List.of(
                    new Case("int not null", "LONG", 0, false, "obstacle", "warning"),
                    new Case("int not null", "DECIMAL", 0, false, "obstacle", "warning"),
                    new Case("varchar(255) not null", "STRING", 500, false, "obstacle", "warning"),
                    new Case("varchar(255) not null", "STRING", 0, false, "obstacle", "warning"),
                    new Case("decimal(8, 2) not null", "DECIMAL", 0, false, "obstacle", "warning"),
                    new Case("decimal(12, 4) not null", "DECIMAL", 0, false, "obstacle", "warning"),
                    new Case("date not null", "LOCAL_DATE_TIME", 0, false, "obstacle", "warning"));

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void onlyAColumnThatCannotHoldTheValuesIsAnObstacle(Dialect dialect) throws SQLException {
        try (var connection = DriverManager.getConnection(Databases.create(dialect))) {
            for (var each : OF_ALL) {
                check(connection, each);
            }
            for (var each : dialect == Dialect.SQLITE ? List.<Case>of() : OF_SIZES) {
                check(connection, each);
            }
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void theSameHoldsOnServers(Dialect dialect) throws SQLException {
        onlyAColumnThatCannotHoldTheValuesIsAnObstacle(dialect);
    }

    private static void check(Connection connection, Case each) throws SQLException {
        var catalog = Catalog.of(connection);
        catalog.execute("create table tea (price " + each.sql() + ")");
        var column =
                new RecordDescription.Column(
                        "price",
                        each.kind(),
                        List.of("GREEN"),
                        false,
                        false,
                        each.nullable(),
                        each.length(),
                        12,
                        2,
                        "",
                        "",
                        "");
        var record =
                new RecordDescription(
                        "Tea", "tea", "", List.of(column), List.of(), List.of(), List.of());
        var planner = new Planner(catalog, new Planner.Terms(false, Map.of()));

        assertThat(
                        List.of(
                                finding(planner.compareColumns(record, true)),
                                finding(planner.compareColumns(record, false))))
                .as(each.toString())
                .containsExactly(each.generated(), each.handWritten());
        catalog.execute("drop table tea");
    }

    private static String finding(Proposal found) {
        return !found.obstacles().isEmpty()
                ? "obstacle"
                : found.warnings().isEmpty() ? "" : "warning";
    }
}
