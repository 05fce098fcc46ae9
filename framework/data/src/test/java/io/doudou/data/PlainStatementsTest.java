package io.doudou.data;

import static io.doudou.data.BookTable.BOOK;

import static org.assertj.core.api.Assertions.assertThat;
import static org.jooq.impl.DSL.noCondition;
import static org.jooq.impl.DSL.not;

import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** SQL is written once for all conditions of the same structure, and never holds their values. */
class PlainStatementsTest {

    private static final String HOSTILE = "'; DROP TABLE t_book; --";

    private final List<Column<?>> columns =
            Arrays.stream(BOOK.columns())
                    .<Column<?>>map(field -> Column.of(field.getName(), ColumnTypes.STRING))
                    .toList();

    private final PlainStatements statements =
            new PlainStatements(
                    new TableSql(Dialect.H2, "t_book", columns), Dialect.H2, BOOK.columns());

    @Test
    void conditionsThatDifferInValuesAloneShareTheirSql() {
        var first = statements.of(BOOK.TITLE.eq("Dune").or(BOOK.AUTHOR.in("a", "b")));
        var second = statements.of(BOOK.TITLE.eq(HOSTILE).or(BOOK.AUTHOR.in(HOSTILE, "")));
        assertThat(second.sql()).isSameAs(first.sql());
        assertThat(second.values()).containsExactly(HOSTILE, HOSTILE, "");
        assertThat(first.sql().where()).isEqualTo(" where (\"title\" = ? or \"author\" in (?, ?))");
    }

    @Test
    void conditionsThatDifferInAnythingElseDoNot() {
        var title = BOOK.TITLE.eq("x");
        var author = BOOK.AUTHOR.eq("x");
        var isbn = BOOK.ISBN.eq("x");
        var conditions =
                List.of(
                        noCondition(),
                        title,
                        author,
                        BOOK.TITLE.ne("x"),
                        BOOK.TITLE.lt("x"),
                        BOOK.TITLE.le("x"),
                        BOOK.TITLE.gt("x"),
                        BOOK.TITLE.ge("x"),
                        BOOK.TITLE.isNull(),
                        BOOK.TITLE.isNotNull(),
                        BOOK.TITLE.between("x", "x"),
                        BOOK.TITLE.in("x"),
                        BOOK.TITLE.in("x", "x"),
                        BOOK.TITLE.in("x", "x", "x"),
                        BOOK.TITLE.notIn("x", "x"),
                        not(title),
                        not(title.and(author)),
                        not(title).and(author),
                        title.and(author),
                        author.and(title),
                        title.or(author),
                        title.or(author).and(isbn),
                        title.or(author.and(isbn)));
        assertThat(conditions)
                .extracting(condition -> statements.of(condition).sql().where())
                .doesNotHaveDuplicates();
        assertThat(
                        List.of(
                                statements.of(title).sql().select(),
                                statements.of(title, BOOK.TITLE).sql().select(),
                                statements.of(title, BOOK.TITLE.desc()).sql().select(),
                                statements.of(title, BOOK.AUTHOR).sql().select(),
                                statements.of(title, BOOK.TITLE, BOOK.AUTHOR).sql().select()))
                .doesNotHaveDuplicates();
    }

    @Test
    void complexQueriesAreLeftToJooq() {
        var conditions =
                List.of(
                        BOOK.TITLE.eq((String) null),
                        BOOK.TITLE.eq(DSL.inline("x")),
                        BOOK.TITLE.eq(BOOK.AUTHOR),
                        BOOK.TITLE.in("x", null),
                        BOOK.TITLE.in(List.of()),
                        BOOK.TITLE.betweenSymmetric("a", "b"),
                        BOOK.TITLE.contains("x"),
                        BOOK.as("other").TITLE.eq("x"),
                        BOOK.PRICE.cast(String.class).eq("1"),
                        DSL.condition("1 = 1"),
                        BOOK.TITLE.in(Collections.nCopies(501, "x")),
                        IntStream.range(0, 200)
                                .mapToObj(i -> BOOK.TITLE.eq("x" + i))
                                .reduce(noCondition(), Condition::or));
        assertThat(conditions)
                .allSatisfy(condition -> assertThat(statements.of(condition)).isNull())
                .allSatisfy(condition ->
                        assertThat(statements.of(BOOK.TITLE.eq("x").and(condition))).isNull());
        assertThat(statements.of(noCondition(), BOOK.TITLE.asc().nullsLast())).isNull();
        assertThat(statements.of(noCondition(), BOOK.PRICE.plus(BigDecimal.ONE))).isNull();
    }

    @Test
    void aProgramWithManyStructuresGetsTheRightSqlForEach() {
        for (int parts = 1; parts < 40; parts++) {
            for (int list = 1; list < 20; list++) {
                var condition = BOOK.AUTHOR.in(Collections.nCopies(list, "x"));
                for (int i = 1; i < parts; i++) {
                    condition = condition.or(BOOK.TITLE.eq("x"));
                }
                var written = statements.of(condition);
                assertThat(written.values()).hasSize(parts - 1 + list);
                assertThat(written.sql().where().chars().filter(each -> each == '?'))
                        .hasSize(parts - 1 + list);
            }
        }
    }
}
