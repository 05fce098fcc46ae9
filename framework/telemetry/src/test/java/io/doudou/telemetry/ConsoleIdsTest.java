package io.doudou.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;
import io.doudou.http.Routes;
import io.opentelemetry.api.OpenTelemetry;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/** The spans that a node records for its console have the ids of those that it exports. */
@Timeout(60)
class ConsoleIdsTest {

    @AutoClose private final Programs programs = new Programs();
    private final List<String> recorded = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"http", "mucp", "grpc"})
    void bothHaveTheSameIds(String scheme) throws Exception {
        var greeter = programs.program(Map.of("GDD_MANAGE_ENABLE", "true")).serve(noting()).start();
        var caller =
                programs.program(
                        Map.of("GDD_MANAGE_ENABLE", "true", "GREETER", address(greeter, scheme)));

        Greeter.hello(caller.client("greeter"), "Ada");

        var spans = programs.recorder.spans(2);
        var served = spans.getLast();
        assertThat(served.getParentSpanId()).isEqualTo(spans.getFirst().getSpanId());
        assertThat(recorded)
                .containsExactly(served.getTraceId() + "-" + served.getSpanId() + ";greeter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "mucp", "grpc"})
    void aCallerThatOnlyRecordsLeavesTheSamplingToTheExporter(String scheme) throws Exception {
        var greeter = programs.program(Map.of("GDD_MANAGE_ENABLE", "true")).serve(noting()).start();
        var environment = Map.of("GDD_MANAGE_ENABLE", "true", "GREETER", address(greeter, scheme));
        var caller = programs.program(environment).tracing(Telemetry.of(OpenTelemetry.noop()));
        var sent = new CopyOnWriteArrayList<String>();
        caller.callFilter((attempt, next) -> {
            sent.addAll(attempt.request().headers().all(RecordedStep.HEADER));
            next.run();
        });

        Greeter.hello(caller.client("greeter"), "Ada");

        var served = programs.recorder.spans(1).getFirst();
        assertThat(served.getParentSpanContext().isValid()).isFalse();
        assertThat(recorded)
                .containsExactly(
                        sent.getFirst().substring(0, 33) + served.getSpanId() + ";greeter");
    }

    private static String address(Application greeter, String scheme) {
        return greeter.address().replaceFirst("http", scheme);
    }

    private Routes noting() {
        return new Greeter(
                        name -> {
                            var scope = CallScope.current();
                            recorded.add(Objects.requireNonNull(RecordedStep.of(scope)).header());
                            recorded.addAll(scope.metadata().keySet());
                            return name;
                        })
                .routes();
    }
}
