package io.doudou.benchmarks;

import io.doudou.app.Application;
import io.doudou.broker.Broker;
import io.doudou.broker.DeadLetters;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;

import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One round of numbered events for a queue whose member is ended by {@code kill -9} in the middle
 * of its work. Another member takes over; then each bad number must be a dead letter, and each
 * other one handled by one of the two.
 */
final class KilledMember {

    private static final String TOPIC_VARIABLE = "SOAK_TOPIC";
    private static final int COUNT = 200;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern HANDLED = Pattern.compile("handled (\\d+);");

    private static final SubscriptionOptions OPTIONS =
            SubscriptionOptions.queue("killed")
                    .attempts(2)
                    .backoff(Duration.ofMillis(1), Duration.ofMillis(1))
                    .concurrency(3);

    private KilledMember() {}

    /** The program that is killed; it reports on its standard output. */
    static void serve(String[] arguments) {
        Application.from(arguments)
                .serve(UserServiceRoutes.of(new Users()))
                .subscribe(
                        System.getenv(TOPIC_VARIABLE),
                        each -> System.out.println("handled " + handle(each) + ";"),
                        OPTIONS)
                .run();
    }

    /** Some numbers always fail, and some at first. */
    private static int handle(Delivery delivery) {
        var number = Integer.parseInt(delivery.message().text());
        if (isBad(number) || (number % 10 == 3 && delivery.attempt() == 1)) {
            throw new IllegalStateException("on purpose");
        }
        Pause.of(Duration.ofMillis(20));
        return number;
    }

    private static boolean isBad(int number) {
        return number % 25 == 7;
    }

    /**
     * Runs a round, and returns what is wrong.
     *
     * @param topic one that no earlier round has used
     */
    static Optional<String> run(Systems.SystemBackend backend, Broker broker, String topic) {
        var handled = ConcurrentHashMap.<Integer>newKeySet();
        var environment = new HashMap<>(backend.environment(0));
        environment.put("GDD_SERVICE_NAME", "membersvc");
        environment.put(TOPIC_VARIABLE, topic);
        // The queue exists from now on, whenever the member joins it.
        broker.subscribe(topic, _ -> {}, OPTIONS).close();
        try (var member = ServerProcess.startWithAllLibraries("member", environment)) {
            for (int number = 0; number < COUNT; number++) {
                broker.publish(topic, Message.of("" + number).with(Message.KEY, "" + number % 7));
            }
            if (!await(() -> reported(member).size() >= COUNT / 4)) {
                return Optional.of("the member handles no events: " + member.output());
            }
            member.process().destroyForcibly().onExit().join();
            handled.addAll(reported(member));
        }
        try (var heir = broker.subscribe(topic, each -> handled.add(handle(each)), OPTIONS)) {
            var deadLetters = heir.deadLetters().orElseThrow();
            await(() -> wrong(handled, deadLetters).isEmpty());
            return wrong(handled, deadLetters);
        }
    }

    private static Set<Integer> reported(ServerProcess member) {
        var numbers = HANDLED.matcher(member.output()).results().map(each -> each.group(1));
        return new TreeSet<>(numbers.map(Integer::valueOf).toList());
    }

    private static Optional<String> wrong(Set<Integer> handled, DeadLetters deadLetters) {
        var letters = deadLetters.find(_ -> true, COUNT).stream();
        var dead = new TreeSet<>(letters.map(each -> Integer.valueOf(each.text())).toList());
        var wrong =
                IntStream.range(0, COUNT)
                        .filter(each ->
                                dead.contains(each) != isBad(each)
                                        || handled.contains(each) == isBad(each))
                        .boxed()
                        .toList();
        return wrong.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "after kill -9 of a member, these events are lost or wrongly dead letters: "
                                + wrong);
    }

    private static boolean await(BooleanSupplier condition) {
        var end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            Pause.of(Duration.ofMillis(100));
        }
        return true;
    }
}
