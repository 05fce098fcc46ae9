package io.doudou.benchmarks;

import io.doudou.app.Application;
import io.doudou.option.Settings;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Measures the throughput and latency of brokers between two programs, compared with the plain
 * client library of the same system. Library and broker take turns, because the machine's load
 * changes. Both programs run in this process and share nothing but the broker.
 */
record BrokersSpeed(SystemsPlan plan, Report report) {

    /** Concurrent publishers in one program; each waits until its {@code publish} returns. */
    private static final int PUBLISHERS = 32;

    /** The measured rounds, which follow one round of warm-up. */
    private static final int ROUNDS = 9;

    /** A round sends the plan's messages divided by this. */
    private static final int ROUND_DIVISOR = 5;

    private static final String MEMORY = "memory";

    private static final List<BrokerCase> CASES =
            List.of(
                    new BrokerCase(MEMORY, List.of(), null),
                    new BrokerCase("http", List.of(), null),
                    new BrokerCase("kafka", List.of(SystemKind.KAFKA), inJava(BareKafka::new)),
                    new BrokerCase(
                            "rabbitmq", List.of(SystemKind.RABBITMQ), inJava(BareRabbitmq::new)),
                    new BrokerCase("pubsub", List.of(SystemKind.PUBSUB), inJava(BarePubsub::new)),
                    new BrokerCase("mqtt", List.of(SystemKind.MQTT), inJava(BareMqtt::new)),
                    new BrokerCase("redis", List.of(SystemKind.REDIS), inJava(BareRedis::single)),
                    new BrokerCase(
                            "redis.cluster",
                            List.of(SystemKind.CLUSTER),
                            inJava(BareRedis::cluster)),
                    new BrokerCase("nsq", List.of(SystemKind.NSQ), BareNsq::new),
                    new BrokerCase("nats.core", List.of(SystemKind.NATS), inJava(BareNats::core)),
                    new BrokerCase(
                            "nats.stream", List.of(SystemKind.NATS), inJava(BareNats::stream)));

    /** Connects a client library to a server, as {@link BrokerSpeed.ClientOpener} does. */
    private interface Library {
        BrokerSpeed.Client open(String address, Runnable arrived) throws Exception;
    }

    /**
     * A broker and what it is compared with.
     *
     * @param name the broker's name, optionally followed by a dot and its delivery mode
     * @param systems the servers that it needs: one or none
     */
    private record BrokerCase(
            String name, List<SystemKind> systems, @Nullable Function<String, Rounds> library) {

        @Nullable Rounds open(Systems.SystemBackend backend) {
            return library == null ? null : library.apply(backend.address());
        }
    }

    private static Function<String, Rounds> inJava(Library library) {
        return address -> new BrokerSpeed(arrived -> library.open(address, arrived));
    }

    static void measure(SystemsPlan plan, Report report) throws IOException, InterruptedException {
        var speed = new BrokersSpeed(plan, report);
        for (var brokerCase : CASES) {
            if (plan.isWanted("brokers." + brokerCase.name())) {
                speed.measure(brokerCase);
            }
        }
    }

    private void measure(BrokerCase brokerCase) throws IOException, InterruptedException {
        try (var systems = Systems.start(report, brokerCase.systems())) {
            // The last backend is the server's, or gossip for a broker that needs no server.
            if (systems.servers().size() == brokerCase.systems().size()) {
                compare(brokerCase, systems.backends().getLast());
            }
        }
    }

    private void compare(BrokerCase brokerCase, Systems.SystemBackend backend)
            throws InterruptedException {
        report.progress("publishes " + plan.messages() + " messages: " + brokerCase.name());
        var ours = new ArrayList<Speed>();
        var bare = new ArrayList<Speed>();
        try (var subscriber = application(brokerCase, backend.environment(0));
                var publisher = application(brokerCase, backend.environment(1));
                var broker =
                        brokerCase.name().equals(MEMORY)
                                ? BrokerSpeed.of(subscriber.broker(), subscriber.broker())
                                : BrokerSpeed.of(publisher.broker(), subscriber.broker());
                var library = brokerCase.open(backend)) {
            for (int round = 0; round <= ROUNDS; round++) {
                ours.add(measureRound(broker));
                if (library != null) {
                    bare.add(measureRound(library));
                }
            }
        }
        report(brokerCase.name(), ours);
        if (!bare.isEmpty()) {
            report(brokerCase.name() + ".bare", bare);
        }
    }

    private static Application application(BrokerCase brokerCase, Map<String, String> settings) {
        var environment = new HashMap<>(settings);
        environment.put("GDD_BROKER", brokerCase.name().replaceFirst("\\..*", ""));
        environment.put(
                "GDD_NATS_DELIVERY", brokerCase.name().endsWith("core") ? "core" : "jetstream");
        environment.put(
                "GDD_REDIS_CLUSTER", "" + brokerCase.systems().contains(SystemKind.CLUSTER));
        environment.put("GDD_PORT", "0");
        if (!brokerCase.systems().isEmpty()) {
            environment.put("GDD_REGISTRY", MEMORY);
        }
        return Application.with(Settings.load(new String[0], environment, Path.of(""))).start();
    }

    private Speed measureRound(Rounds speed) throws InterruptedException {
        return speed.measure(
                plan.messages() / ROUND_DIVISOR, plan.singles() / ROUND_DIVISOR, PUBLISHERS);
    }

    /** Reports the medians without the first round, which is the warm-up. */
    private void report(String name, List<Speed> rounds) {
        var speed = Speed.median(rounds.subList(1, rounds.size()));
        report.line(
                "%-16s %9.0f messages/s; one alone %7.1f us, p99 %8.1f us",
                name, speed.perSecond(), speed.micros(), speed.p99Micros());
        speed.addTo(report, "broker." + name);
    }
}
