package io.doudou.interop;

import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

/** Programs of go-micro and Java publish to each other over a real nsqd. */
@Tag("system")
@ExtendWith(GoMicroBuilt.class)
@Timeout(300)
class NsqTopicsTest {

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();

    @Test
    void goAndJavaProgramsReceiveEachOthersMessages(@TempDir Path folder) {
        var httpPort = FreePort.find();
        try (var server = ExternalServer.startNsq(folder, httpPort)) {
            var go =
                    programs.go(GoMicro.MICRO1, "pubsub", "-domain", "nsq:" + server.address())
                            .ready();
            var java =
                    programs.java(
                                    TopicsPeer.class,
                                    Map.of(),
                                    "--host=127.0.0.1",
                                    "--port=0",
                                    "--registry=memory",
                                    "--broker=nsq",
                                    "--nsq-address=" + server.address() + "/" + httpPort)
                            .ready();
            go.assertReply("subscribe bills", "subscribed\t.*");
            java.assertReply("subscribe orders billing", "subscribed\t.*");

            go.send("publish orders 1");
            java.expect("got\torders\t1\tjohn");
            java.send("publish bills 2");
            go.expect("got\tbills\t2\tann");
        }
    }
}
