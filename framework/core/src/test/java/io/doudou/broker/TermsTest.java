package io.doudou.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

@SuppressWarnings("deprecation") // Programs of earlier releases use these factories.
class TermsTest {

    @Test
    void eachTermIsSetIndependently() {
        var second = Duration.ofSeconds(1);
        var terms =
                Terms.queue("billing")
                        .attempts(3)
                        .backoff(second, second)
                        .timeLimit(second)
                        .waiting(7)
                        .drain(second);
        var queue = Terms.queue("billing").queue();
        assertThat(terms).isEqualTo(new Terms(queue, 3, second, second, second, 7, second));
    }

    @Test
    void aRefusalShowsTheValueThatIsWrong() {
        assertThatThrownBy(() -> Terms.alone().backoff(Duration.ZERO, Duration.ofSeconds(-1)))
                .hasMessage("maximum back-off must not be negative, but is PT-1S");
    }

    @Test
    void invalidTermsAreRefused() {
        var minus = Duration.ofSeconds(-1);
        for (ThrowingCallable wrong :
                List.<ThrowingCallable>of(
                        () -> Terms.queue(" "),
                        () -> Terms.alone().attempts(0),
                        () -> Terms.alone().attempts(1001),
                        () -> Terms.alone().backoff(minus, Duration.ZERO),
                        () -> Terms.alone().timeLimit(Duration.ZERO),
                        () -> Terms.alone().waiting(0),
                        () -> Terms.alone().drain(minus))) {
            assertThatThrownBy(wrong)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("but is");
        }
    }
}
