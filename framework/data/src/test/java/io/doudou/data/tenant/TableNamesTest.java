package io.doudou.data.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.sql.TableNames;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableNamesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select * from NOTE",
                "select * from shop.`note` n",
                "select * from (a, (note))",
                "select * from a join b on f(x, y) = 1, note",
                "select * from a join b using (id), note",
                "select (select max(id) from note) from a",
                "with x as (select 1) update note set a = 1",
                "update a, note set x = 1",
                "insert note values (1)",
                "delete from a using note",
                "merge into a using note on 1 = 1",
                "select 1 /*!50000 from note */",
                "select 1; table note",
                "create table a as select * from note"
            })
    void aTableIsFoundWhereverItStands(String sql) {
        assertThat(TableNames.inStatement(sql, "mariadb")).contains("note");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select note, 'from note' from a /* join note */ where note = 1 order by id, note",
                "insert into a (id, note) values (1, 2) on duplicate key update note = 3",
                "update a set x = 1, note = 2",
                "select * from a join b on note = 1",
                "create index i on note (id)",
                "alter table note add x int"
            })
    void aColumnOrADefinitionIsNoUse(String sql) {
        assertThat(TableNames.inStatement(sql, "mariadb")).doesNotContain("note");
    }
}
