package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

/** The default limit of a page applies to requests. {@link QueriesContract} sets another. */
class PageLimitTest {

    private static final int ROWS = 10_001;
    private static final int LARGE = 20_000;
    private static final CallScope REQUEST = CallScope.named("7");

    @AutoClose private final Database database = Databases.open(Dialect.H2, Score.class);
    private final ScoreDao scores = ScoreDao.of(database);

    @BeforeEach
    void fill() {
        database.jooq()
                .execute("insert into score (points) select * from system_range(1, " + ROWS + ")");
    }

    @Test
    void theProgramGetsAsManyRowsAsItAsksFor() {
        var job = CallScope.named("8").with(Caller.PROGRAM);
        for (var scope : List.of(CallScope.NONE, job)) {
            assertThat(scope.call(this::largePage).size()).isEqualTo(ROWS);
            assertThat(scope.call(this::largeSlice).size()).isEqualTo(ROWS);
            assertThat(scope.call(this::largeKeysetPage).size()).isEqualTo(ROWS);
        }
    }

    @Test
    void aRequestDoesNotThoughItsHandlerActsAsTheProgram() {
        var elevated = REQUEST.within(Duration.ofHours(1), Ticker.system()).with(Caller.PROGRAM);
        for (var scope : List.of(REQUEST, REQUEST.with(Caller.named("ada")), elevated)) {
            var refusal = assertThatExceptionOfType(PageRefused.class);
            refusal.isThrownBy(() -> scope.call(this::largePage));
            refusal.isThrownBy(() -> scope.call(this::largeSlice));
            refusal.isThrownBy(() -> scope.call(this::largeKeysetPage));
        }
    }

    @Test
    void aRequestGetsALargePageThatHasFewEnoughRows() {
        scores.deleteWhere(ScoreTable.SCORE.POINTS.eq(1));
        assertThat(REQUEST.call(this::largePage).size()).isEqualTo(ROWS - 1);
    }

    @Test
    void aRequestedSizeIsLimitedInAnyCode() {
        assertThat(scores.requestedPage(2, 10_000)).isEqualTo(Page.of(2, 10_000));
        assertThatExceptionOfType(PageRefused.class)
                .isThrownBy(() -> scores.requestedPage(1, 10_001));
    }

    private List<Score> largePage() {
        return scores.page(noCondition(), Page.of(1, LARGE)).items();
    }

    private List<Score> largeSlice() {
        return scores.slice(noCondition(), LARGE, 0);
    }

    private List<Score> largeKeysetPage() {
        return scores.pageAfter(noCondition(), "", LARGE).items();
    }
}
