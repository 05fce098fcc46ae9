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

/**
 * Measures the throughput and latency of brokers between two programs, compared with the plain
 * client library of the same system. Library and broker take turns, because the machine's load
 * changes. Both programs run in this process and share nothing but the broker.
 */
record BrokersSpeed(SystemsPlan plan, Report report) {

    /** Concurrent publishers in one program; each waits until its {@code publish} returns. */
    private static final int PUBLISHERS = 32;

    private static final int ROUNDS = 9;

    /** A round sends the plan's messages divided by this. */
    private static final int PART = 5;

    private static final String MEMORY = "memory";

    private static final List<Contest> CONTESTS =
            List.of(
                    new Contest(MEMORY, List.of(), null),
                    new Contest("http", List.of(), null),
                    new Contest("kafka", List.of(SystemKind.KAFKA), BareKafka::new),
                    new Contest("rabbitmq", List.of(SystemKind.RABBITMQ), BareRabbitmq::new),
                    new Contest("pubsub", List.of(SystemKind.PUBSUB), BarePubsub::new),
                    new Contest("mqtt", List.of(SystemKind.MQTT), BareMqtt::new),
                    new Contest("redis", List.of(SystemKind.REDIS), BareRedis::new),
                    new Contest("nats.core", List.of(SystemKind.NATS), BareNats::core),
                    new Contest("nats.stream", List.of(SystemKind.NATS), BareNats::stream));

    /** Connects a client library to a server, as {@link BrokerSpeed.Opening} does. */
    private interface Library {
        BrokerSpeed.Client open(String address, Runnable arrived) throws Exception;
    }

    /**
     * A broker and what it is compared with.
     *
     * @param name the broker's name, optionally followed by a dot and its delivery mode
     * @param systems the servers that it needs: one or none
     */
    private record Contest(String name, List<SystemKind> systems, @Nullable Library library) {

        @Nullable BrokerSpeed open(Systems.Meeting meeting) {
            return library == null
                    ? null
                    : new BrokerSpeed(arrived -> library.open(meeting.address(), arrived));
        }
    }

    static void measure(SystemsPlan plan, Report report) throws IOException, InterruptedException {
        var speed = new BrokersSpeed(plan, report);
        for (var contest : CONTESTS) {
            if (plan.isWanted("brokers." + contest.name())) {
                speed.measure(contest);
            }
        }
    }

    private void measure(Contest contest) throws IOException, InterruptedException {
        try (var systems = Systems.start(report, contest.systems())) {
            // The last meeting is that of the server, or gossip for a broker that needs none.
            if (systems.servers().size() == contest.systems().size()) {
                compare(contest, systems.meetings().getLast());
            }
        }
    }

    private void compare(Contest contest, Systems.Meeting meeting) throws InterruptedException {
        report.tell("publishes " + plan.messages() + " messages: " + contest.name());
        var ours = new ArrayList<Speed>();
        var alone = new ArrayList<Speed>();
        try (var subscriber = application(contest, meeting.environment(0));
                var publisher = application(contest, meeting.environment(1));
                var broker =
                        contest.name().equals(MEMORY)
                                ? BrokerSpeed.of(subscriber.broker(), subscriber.broker())
                                : BrokerSpeed.of(publisher.broker(), subscriber.broker());
                var library = contest.open(meeting)) {
            for (int round = 0; round < ROUNDS; round++) {
                ours.add(part(broker));
                if (library != null) {
                    alone.add(part(library));
                }
            }
        }
        report(contest.name(), ours);
        if (!alone.isEmpty()) {
            report(contest.name() + ".bare", alone);
        }
    }

    private static Application application(Contest contest, Map<String, String> meeting) {
        var environment = new HashMap<>(meeting);
        environment.put("GDD_BROKER", contest.name().replaceFirst("\\..*", ""));
        environment.put(
                "GDD_NATS_DELIVERY", contest.name().endsWith("core") ? "core" : "jetstream");
        environment.put("GDD_PORT", "0");
        if (!contest.systems().isEmpty()) {
            environment.put("GDD_REGISTRY", MEMORY);
        }
        return Application.with(Settings.load(new String[0], environment, Path.of(""))).start();
    }

    private Speed part(BrokerSpeed speed) throws InterruptedException {
        return speed.measure(plan.messages() / PART, plan.singles() / PART, PUBLISHERS);
    }

    private void report(String name, List<Speed> rounds) {
        var speed = Speed.median(rounds);
        report.line(
                "%-16s %9.0f messages/s; one alone %7.1f us, p99 %8.1f us",
                name, speed.perSecond(), speed.micros(), speed.p99Micros());
        speed.addTo(report, "broker." + name);
    }
}
