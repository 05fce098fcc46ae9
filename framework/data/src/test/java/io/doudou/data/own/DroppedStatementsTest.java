package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** A statement without {@code execute} does nothing, so the compiler names it. */
class DroppedStatementsTest {

    private static final String DESK =
            """
            import io.doudou.data.*;
            import org.jooq.*;
            import org.jooq.impl.DSL;

            class Desk {
                static final Field<Integer> SEATS = DSL.field("seats", Integer.class);
                static final org.jooq.Table<?> ROOM = DSL.table("room");

                void book(Database database, Dao<?, ?> rooms, List<Integer> ids) {
            %s
                }

                org.jooq.Query kept(org.jooq.Query query) { return query; }
            }
            """;

    private static final String UPDATE = "rooms.updating().set(SEATS, 1).where(SEATS.eq(2))";

    @Test
    void eachDroppedStatementIsAnError() {
        var problems =
                compile(
                        "0.6.0",
                        UPDATE + ";",
                        "database.jooq().deleteFrom(ROOM).where(SEATS.eq(0));",
                        "database.jooq().selectFrom(ROOM).forUpdate();",
                        "database.jooq().batch(\"delete from room\", \"delete from desk\");",
                        "ids.forEach(id -> %s);".formatted(UPDATE),
                        "database.transaction(() -> %s);".formatted(UPDATE),
                        "database.transaction(() -> { %s; });".formatted(UPDATE));

        assertThat(problems)
                .hasSize(7)
                .doesNotHaveDuplicates()
                .allMatch(it -> it.matches("ERROR Desk.java:\\d+ .* never runs: .*execute.*"));
    }

    @Test
    void earlierDefaultsWarn() {
        assertThat(compile("0.5.0", UPDATE + ";"))
                .singleElement()
                .asString()
                .startsWith("WARNING Desk.java")
                .endsWith("(an error from doudou.defaults 0.6.0 on)");
    }

    @Test
    void aStatementThatRunsOrIsKeptIsRight() {
        assertThat(
                        compile(
                                "0.6.0",
                                UPDATE + ".execute();",
                                "database.jooq().selectFrom(ROOM).forUpdate().fetch();",
                                "var later = %s;".formatted(UPDATE),
                                "later.and(SEATS.gt(0)).and(SEATS.lt(9));",
                                "kept(%s).queryTimeout(5);".formatted(UPDATE),
                                "var all = ids.stream().map(id -> %s).toList();".formatted(UPDATE),
                                "database.jooq().batch(all).execute();",
                                "ids.forEach(id -> %s.execute());".formatted(UPDATE)))
                .isEmpty();
    }

    private static List<String> compile(String defaults, String... lines) {
        var source = DESK.formatted(String.join("\n", lines));
        return Sources.compile(false, Map.of("desk.Desk", source), "-Adoudou.defaults=" + defaults)
                .problems();
    }
}
