package io.doudou.interop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

/** The same with millions of messages. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SlowConsumerLongTest extends SlowConsumerTest {

    @Override
    int messages() {
        return 2_000_000;
    }

    @Override
    int posts() {
        return 200_000;
    }
}
