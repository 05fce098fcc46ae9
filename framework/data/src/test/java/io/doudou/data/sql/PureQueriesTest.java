package io.doudou.data.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PureQueriesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "select count(*), \"update\" from t where (a in (?) and lower(b) = 'lend()')",
                "with x as (select 1) select * from x for update"
            })
    void aQueryWithBuiltInFunctionsOnlyReads(String sql) {
        assertThat(PureQueries.onlyReads(sql, "postgresql")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select lend_one /* now */ ()",
                "select * from \"lend\"(1)",
                "select own.count(1)",
                "select 1 into copy",
                "with x as (delete from t returning id) select * from x"
            })
    void anyOtherMayWrite(String sql) {
        assertThat(PureQueries.onlyReads(sql, "postgresql")).isFalse();
    }
}
