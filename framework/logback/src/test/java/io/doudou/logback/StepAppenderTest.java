package io.doudou.logback;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;

import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;
import io.doudou.logging.StepLog;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.logging.LogRecord;
import java.util.logging.StreamHandler;

/** Lines of the library reach the recorded step in which they are logged, once. */
class StepAppenderTest {

    @Test
    void aLineInAStepIsRecordedOnce() {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        var library = new Logback(context);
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

    @Test
    void aWarningOutsideOfAStepReachesTheListenersUnlessTheJdksLogHasPassedItOn() {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        var library = new Logback(context);
        library.writeTo(new StreamHandler());
        var passedOn = new LogRecord(java.util.logging.Level.SEVERE, "again");
        passedOn.setLoggerName("com.shop.Timer");
        var listener = new Lines(new CopyOnWriteArrayList<>());
        StepLog.install();
        var end = StepLog.listen(listener);

        context.getLogger("com.shop.Timer").info("tick");
        context.getLogger("com.shop.Timer").warn("late");
        library.write(passedOn, Map.of());
        end.run();
        context.getLogger("com.shop.Timer").warn("after the end");

        assertThat(listener.list())
                .filteredOn(line -> line.contains("Timer"))
                .containsExactly("900 com.shop.Timer late");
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
