package io.doudou.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.SpanRecorder;
import io.opentelemetry.sdk.trace.data.SpanData;

import org.junit.jupiter.api.Test;

import java.util.Map;

class PollingTest {

    private final Recorder recorder = new Recorder();
    private final SpanRecorder statements = Telemetry.of(recorder.sdk()).resources().orElseThrow();

    private void run(String thread, CallScope scope, String statement) throws InterruptedException {
        Thread.ofVirtual()
                .name(thread)
                .start(() ->
                        scope.call(() -> {
                            statements.begin(statement, Map.of()).close();
                            return true;
                        }))
                .join();
    }

    @Test
    void onlyTheFrameworksOwnStatementsBeginNoTrace() throws Exception {
        run("doudou-outbox", CallScope.NONE, "poll");
        run("doudou-job-report", CallScope.named("1").with(Caller.PROGRAM), "of a job");
        run("main", CallScope.NONE, "of main");

        assertThat(recorder.spans(2))
                .extracting(SpanData::getName)
                .containsExactlyInAnyOrder("of a job", "of main");
        assertThat(recorder.isEmpty()).isTrue();
    }
}
