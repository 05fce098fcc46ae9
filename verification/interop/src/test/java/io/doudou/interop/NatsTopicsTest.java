package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Programs of go-micro and of ours publish to each other over a real server of NATS. */
@Tag("system")
@ExtendWith(GoMicroBuilt.class)
@Timeout(300)
class NatsTopicsTest {

    private static final Duration QUIET_PERIOD = Duration.ofMillis(200);

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();
    @TempDir private Path folder;
    @AutoClose private ExternalServer server;

    @BeforeEach
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void startServer() {
        server = ExternalServer.startNats(folder);
    }

    @ParameterizedTest
    @CsvSource({"MICRO5, core", "MICRO5, jetstream", "MICRO1, core", "MICRO1, jetstream"})
    void aJavaSubscriberReceivesFromAGoPublisher(GoMicro release, String delivery) {
        var java = java(delivery);
        listen(java, "subscribe orders");
        var go = go(release);
        for (int i = 0; i < 10; i++) {
            publish(go, i);
            java.expect("got\torders\t" + i + "\tjohn");
        }
    }

    @ParameterizedTest
    @CsvSource({"MICRO5, core", "MICRO5, jetstream", "MICRO1, core", "MICRO1, jetstream"})
    void aGoSubscriberReceivesFromAJavaPublisher(GoMicro release, String delivery) {
        var go = go(release);
        listen(go, "subscribe orders");
        var java = java(delivery);
        for (int i = 0; i < 10; i++) {
            publish(java, i);
            go.expect("got\torders\t" + i + "\tann");
        }
    }

    /** JetStream's queues are separate from the queue groups of core NATS. */
    @ParameterizedTest
    @EnumSource
    void aQueueOfJavaAndGoSharesWhatJavaPublishes(GoMicro release) {
        var go = go(release);
        listen(go, "subscribe orders billing");
        var java = java("core");
        listen(java, "subscribe orders billing");
        var publisher = java("core");
        var inGo = 0;
        for (int i = 0; i < 100; i++) {
            publish(publisher, i);
            if (Program.isPrintedByFirst(go, java, "got\torders\t" + i + "\tann")) {
                inGo++;
            }
        }
        assertThat(inGo).isBetween(1, 99);
        go.expectNone("got\torders\t.*", QUIET_PERIOD);
        java.expectNone("got\torders\t.*", QUIET_PERIOD);
    }

    private static void publish(Program publisher, int number) {
        publisher.assertReply("publish orders " + number, "published\t" + number);
    }

    private static void listen(Program program, String command) {
        program.assertReply(command, "subscribed\t.*");
    }

    private Program go(GoMicro release) {
        return programs.go(release, "pubsub", "-domain", "nats:" + server.address()).ready();
    }

    private Program java(String delivery) {
        return programs.java(
                        TopicsPeer.class,
                        Map.of(),
                        "--host=127.0.0.1",
                        "--port=0",
                        "--registry=memory",
                        "--broker=nats",
                        "--nats-form=micro",
                        "--nats-delivery=" + delivery,
                        "--nats-servers=" + server.address())
                .ready();
    }
}
