package io.doudou.nsq;

import io.doudou.broker.Broker;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A real nsqd on free ports. */
final class NsqServer implements AutoCloseable {

    private final ServerProcess process = new ServerProcess("nsqd");
    private final int port = FreePort.find();
    private final int httpPort = FreePort.find();
    private final List<String> command = new ArrayList<>();

    NsqServer(String... arguments) {
        command.addAll(
                List.of(
                        RequiredTool.go("nsqd").require().toString(),
                        "--data-path=" + process.folder(),
                        "--tcp-address=127.0.0.1:" + port,
                        "--http-address=127.0.0.1:" + httpPort,
                        "--https-address=127.0.0.1:" + FreePort.find(),
                        "--broadcast-address=127.0.0.1"));
        command.addAll(List.of(arguments));
        begin();
    }

    private void begin() {
        process.begin(command);
        process.awaitPort(port);
    }

    /** Stops it as an operator does. */
    void stop() throws IOException, InterruptedException {
        process.signal("TERM");
        process.awaitEnd();
    }

    void restart() throws IOException, InterruptedException {
        stop();
        begin();
    }

    int port() {
        return port;
    }

    String address() {
        return address(port);
    }

    /** Its address through a relay. */
    String address(int relayPort) {
        return "127.0.0.1:" + relayPort + "/" + httpPort;
    }

    /** With a timeout that is long enough for a busy machine. */
    Settings settings() {
        return Settings.none()
                .with(NsqOptions.ADDRESS, address())
                .with(NsqOptions.TIMEOUT, Duration.ofSeconds(20));
    }

    static Broker open(Settings settings) {
        return new NsqBroker(settings, Ticker.system(), new Random());
    }

    void post(String path) {
        try (var http = http()) {
            http.send("POST", path);
        }
    }

    List<TopicStats> topics() {
        try (var http = http()) {
            return http.get("/stats?format=json").objects("topics").stream()
                    .map(TopicStats::of)
                    .toList();
        }
    }

    private Http http() {
        return new Http("nsqd", "http://127.0.0.1:" + httpPort, settings());
    }

    void createChannel(String topic, String channel) {
        post("/topic/create?topic=" + topic);
        post("/channel/create?topic=" + topic + "&channel=" + channel);
    }

    NsqServer emptied() {
        topics().forEach(topic -> post("/topic/delete?topic=" + topic.name()));
        return this;
    }

    @Override
    public void close() {
        process.close();
    }
}
