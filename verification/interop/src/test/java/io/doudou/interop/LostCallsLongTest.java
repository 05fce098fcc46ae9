package io.doudou.interop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

/** The same with half a minute of calls before and after a node ends. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class LostCallsLongTest extends LostCallsTest {

    @Override
    int seconds() {
        return 30;
    }

    @Override
    int rollingPerSecond() {
        return 500;
    }
}
