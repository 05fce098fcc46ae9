package io.doudou.data.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.util.concurrent.atomic.AtomicInteger;

@Isolated("counts the lines of a logger that all tests share")
class KeptWritesTest {

    @Test
    void aPlainTransactionLearnsOnceThatNothingIsKept() {
        var writes = new AtomicInteger();
        Runnable keep = () -> Inbox.keep(writes::incrementAndGet);

        try (var database = Databases.withDefaults("0.8.0", Databases.create(Dialect.H2));
                var log = new LogLines(Inbox.class)) {
            keep.run();
            assertThat(log.with("keeps nothing")).isEmpty();

            database.transaction(keep::run);
            database.transaction(keep::run);
            assertThat(log.with("keeps nothing")).hasSize(1);
        }
        assertThat(writes).hasValue(3);
    }
}
