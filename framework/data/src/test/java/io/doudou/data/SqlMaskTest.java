package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Spans and logs show statements without their literals. */
class SqlMaskTest {

    @Test
    void everyKindOfLiteralIsMasked() {
        assertThat(
                        SqlMask.of(
                                "select \"a1\", b2, $1, 'it''s', E'a\\'b', $$c$$, $t$d$$e$t$,"
                                        + " 1.5e-3, 0x1F",
                                Dialect.POSTGRES))
                .isEqualTo("select \"a1\", b2, $1, ?, ?, ?, ?, ?, ?");
        assertThat(SqlMask.of("select `a1`, \"text\", 'a\\'b', 'open", Dialect.MYSQL))
                .isEqualTo("select `a1`, ?, ?, ?");
    }

    @Test
    void anApostropheInACommentUncoversNoLiteral() {
        assertThat(SqlMask.of("select /* it's */ 'secret' -- it's\n, 'secret'", Dialect.H2))
                .doesNotContain("secret");
    }

    @Test
    void commentsAndNamesEndWhereTheirDatabaseEndsThem() {
        assertThat(SqlMask.of("select /* /* */ it's */ 'secret'", Dialect.POSTGRES))
                .doesNotContain("secret");
        assertThat(SqlMask.of("select // it's\n 'secret'", Dialect.H2)).doesNotContain("secret");
        assertThat(SqlMask.of("select --\tit's\n 'secret'", Dialect.MYSQL))
                .doesNotContain("secret");
        assertThat(SqlMask.of("select [it's], 'secret'", Dialect.SQLITE))
                .isEqualTo("select [it's], ?");
    }

    @Test
    void ddlKeepsItsSizesButNoText() {
        assertThat(SqlMask.of("create table a (b varchar(20) default 'secret')", Dialect.H2))
                .isEqualTo("create table a (b varchar(20) default ?)");
    }

    @Test
    void aLiteralMayHaveAnyLength() {
        assertThat(SqlMask.of("select '" + "x".repeat(1_000_000) + "'", Dialect.H2))
                .isEqualTo("select ?");
    }

    @Test
    void theWordsOfCommentsAreMasked() {
        assertThat(SqlMask.of("/* for ada */ select a -- token abc\nfrom b", Dialect.POSTGRES))
                .isEqualTo("/* ? */ select a /* ? */\nfrom b");
    }
}
