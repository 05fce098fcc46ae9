package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Body;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;

class RequestMetricsTest {

    private final ManualTicker ticker = new ManualTicker();
    private final RequestMetrics metrics = new RequestMetrics(ticker);

    @Test
    void aRequestCountsInEachBucketThatIsNotTooShortForIt() throws Exception {
        var filter = metrics.of("GET", "/user");
        for (var millis : List.of(0, 5, 6, 1000, 10_000, 10_001)) {
            sendRequest(filter, 200, Duration.ofMillis(millis));
        }
        var timing = metrics.timings().getFirst();
        assertThat(timing.buckets())
                .containsExactly(2L, 3L, 3L, 3L, 3L, 3L, 3L, 4L, 4L, 4L, 5L, 6L);
        assertThat(timing.count()).isEqualTo(6);
        assertThat(timing.seconds()).isEqualTo(21.012);
    }

    @Test
    void routesAreToldApartByPathAndMethodAndSorted() throws Exception {
        sendRequest(metrics.of("POST", "/b"), 200, Duration.ZERO);
        sendRequest(metrics.of("GET", "/b"), 404, Duration.ZERO);
        sendRequest(metrics.of("GET", "/a"), 404, Duration.ZERO);
        metrics.of("GET", "/never");
        assertThat(metrics.timings())
                .extracting(timing -> timing.method() + " " + timing.path())
                .containsExactly("GET /a", "GET /b", "POST /b");
        assertThat(metrics.statuses()).isEqualTo(Map.of(200, 1L, 404, 2L));
    }

    @Test
    void aRouteHasFewSeriesWhateverItsStatuses() throws Exception {
        for (int status = 200; status < 600; status++) {
            sendRequest(metrics.of("GET", "/relay"), status, Duration.ZERO);
        }

        assertThat(metrics.timingsByStatus()).hasSizeLessThan(20);
        assertThat(metrics.timings().getFirst().count()).isEqualTo(400);
        assertThat(metrics.statuses()).hasSize(400);
    }

    private void sendRequest(Filter filter, int status, Duration took) throws Exception {
        var expected = Response.of(status, "text/plain", new byte[0]);
        var headers = expected.headers();
        var request =
                new Request("GET", "/", "", Map.of(), headers, new Body.None(), "memory", "http");
        Handler slow =
                _ -> {
                    ticker.advance(took);
                    return expected;
                };
        assertThat(filter.filter(request, slow)).isSameAs(expected);
    }
}
