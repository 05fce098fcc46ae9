package io.doudou.log4j;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;

import org.apache.logging.log4j.core.LoggerContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.logging.StreamHandler;

/** Lines of the library reach the recorded step in which they are logged, once. */
class StepAppenderTest {

    @Test
    void aLineInAStepIsRecordedOnce() {
        var context = new LoggerContext("steps");
        var library = new Log4j(context);
        library.writeTo(new StreamHandler());
        library.writeTo(new StreamHandler());
        var logger = context.getLogger("com.shop.Orders");
        var step = new Lines(new ArrayList<>());

        logger.error("outside");
        step.in(CallScope.NONE)
                .call(() -> {
                    logger.error("sold {}", 7);
                    return step;
                });

        assertThat(step.list()).containsExactly("1000 com.shop.Orders sold 7");
    }

    private record Lines(List<String> list) implements RecordedStep {

        @Override
        public String header() {
            return "";
        }

        @Override
        public void log(
                int severity, String logger, Supplier<String> message, @Nullable Throwable thrown) {
            list.add(severity + " " + logger + " " + message.get());
        }
    }
}
