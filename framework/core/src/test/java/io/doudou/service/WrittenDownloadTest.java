package io.doudou.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.CallScope;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Random;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;

/** A download whose content is written while it is read. */
class WrittenDownloadTest {

    @Test
    void theReaderGetsAllBytesAndTheWriterItsScopeWithoutTheDeadline() throws IOException {
        var content = new byte[100_000];
        new Random(1).nextBytes(content);
        var seen = new AtomicReference<CallScope>();
        Download.Writer writer =
                out -> {
                    seen.set(CallScope.current());
                    out.write(content[0]);
                    out.write(content, 1, content.length - 1);
                };

        try (var download =
                CallScope.named("7").until(1).call(() -> Download.of("a", "text/csv", writer))) {
            assertThat(seen).hasNullValue();
            assertThat(download.stream().readAllBytes()).isEqualTo(content);
        }

        assertThat(seen).hasValue(CallScope.named("7"));
    }

    @Test
    void aFailureOfTheWriterIsNoEnd() throws IOException {
        Download.Writer writer =
                out -> {
                    out.write(1);
                    throw new IOException("lost");
                };
        try (var download = Download.of("a", "text/csv", writer)) {
            assertThatThrownBy(download.stream()::readAllBytes).hasRootCauseMessage("lost");
        }
    }

    @Test
    void theWriterWaitsForTheReaderAndEndsWhenItLeaves() throws Exception {
        var written = new LinkedBlockingQueue<Integer>();
        Download.Writer writer =
                out -> {
                    int chunks = 0;
                    try {
                        for (; chunks < 1000; chunks++) {
                            out.write(new byte[16 * 1024]);
                        }
                    } finally {
                        written.add(chunks);
                    }
                };

        try (var download = Download.of("a", "text/csv", writer)) {
            assertThat(download.stream().read()).isZero();
        }

        assertThat(written.take()).isLessThan(10);
    }
}
