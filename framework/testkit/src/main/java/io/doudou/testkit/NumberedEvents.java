package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.groupingBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.testkit.QueueContract.Promise;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * One seeded run of numbered events through a queue, while receivers fail or are slow, members
 * join, leave and crash, and the server restarts. In the end each bad number must be a dead letter,
 * and each other one handled.
 */
final class NumberedEvents {

    private static final int COUNT = 400;
    private static final int KEYS = 7;
    private static final Duration SETTLE_MAX = Duration.ofMinutes(2);

    private static final SubscriptionOptions OPTIONS =
            SubscriptionOptions.queue("billing")
                    .attempts(3)
                    .backoff(Duration.ofMillis(1), Duration.ofMillis(5));

    private enum Kind {
        GOOD,
        /** Fails at the first attempt of each delivery. */
        FLAKY,
        SLOW,
        /** Always fails. */
        BAD
    }

    private record Member(Broker broker, Subscription subscription) {}

    private final QueueContract system;
    private final long seed;
    private final Random random;
    private final List<Kind> kinds = new ArrayList<>();
    private final Deque<Member> members = new ArrayDeque<>();

    /** In the order of their first success. Guarded by this. */
    private final Set<Integer> handled = new LinkedHashSet<>();

    NumberedEvents(QueueContract system, long seed) {
        this.system = system;
        this.seed = seed;
        this.random = new Random(seed);
        for (int i = 0; i < COUNT; i++) {
            var dice = random.nextInt(20);
            kinds.add(dice < Kind.values().length ? Kind.values()[dice] : Kind.GOOD);
        }
    }

    void run() throws Exception {
        var publisher = system.open();
        join(4);
        for (int number = 0; number < COUNT; number++) {
            publish(publisher, number);
            disturb(number);
        }
        awaitAll();
        var description = "seed " + seed;
        assertThat(deadLetters()).as("dead letters, " + description).isEqualTo(numbers(true));
        assertThat(new TreeSet<>(handled()))
                .as("handled, " + description)
                .isEqualTo(numbers(false));
        if (system.keeps(Promise.KEY_ORDER_AMONG_MEMBERS)) {
            handledByKey().forEach(each -> assertThat(each).as(description).isSorted());
        }
    }

    private void disturb(int number) throws Exception {
        switch (number) {
            case 50, 150, 330 -> join(1 + random.nextInt(4));
            case 100, 360 -> members.removeFirst().subscription().close();
            case 200 -> crash(members.removeFirst());
            case 270 -> system.restartServer();
            default -> {}
        }
    }

    private void join(int concurrency) throws Exception {
        var broker = system.open();
        var subscription =
                broker.subscribe("orders", this::receive, OPTIONS.concurrency(concurrency));
        members.add(new Member(broker, subscription));
        system.subscribed("orders");
    }

    /** The subscription is closed only to end its threads; the server does not learn of that. */
    private void crash(Member member) throws Exception {
        system.crash(member.broker());
        Thread.ofVirtual().start(member.subscription()::close);
    }

    private void receive(Delivery delivery) throws InterruptedException {
        var number = Integer.parseInt(delivery.message().text());
        var kind = kinds.get(number);
        if (kind == Kind.BAD || (kind == Kind.FLAKY && delivery.attempt() == 1)) {
            throw new IllegalStateException("on purpose");
        }
        if (kind == Kind.SLOW) {
            Ticker.system().sleep(Duration.ofMillis(20));
        }
        synchronized (this) {
            handled.add(number);
        }
    }

    private static void publish(Broker publisher, int number) {
        var message = Message.of("" + number).with(Message.KEY, "key-" + number % KEYS);
        Eventually.eventually(
                Eventually.despiteOutages(() -> {
                    publisher.publish("orders", message);
                    return true;
                }));
    }

    /** Returns when the time is over, too: the assertions then name what is missing. */
    private void awaitAll() throws InterruptedException {
        var endNanos = Ticker.system().nanos() + SETTLE_MAX.toNanos();
        while (!isAccountedFor() && Ticker.system().nanos() - endNanos < 0) {
            Ticker.system().sleep(Duration.ofMillis(100));
        }
    }

    private boolean isAccountedFor() {
        try {
            return handled().containsAll(numbers(false))
                    && deadLetters().containsAll(numbers(true));
        } catch (ServiceException stillDown) {
            return false;
        }
    }

    private Set<Integer> numbers(boolean isBad) {
        var chosen = IntStream.range(0, COUNT).filter(i -> (kinds.get(i) == Kind.BAD) == isBad);
        return new TreeSet<>(chosen.boxed().toList());
    }

    private Set<Integer> deadLetters() {
        var letters =
                members.getLast()
                        .subscription()
                        .deadLetters()
                        .orElseThrow()
                        .find(_ -> true, 10 * COUNT);
        return new TreeSet<>(letters.stream().map(each -> Integer.valueOf(each.text())).toList());
    }

    private synchronized List<Integer> handled() {
        return List.copyOf(handled);
    }

    private List<List<Integer>> handledByKey() {
        return List.copyOf(handled().stream().collect(groupingBy(each -> each % KEYS)).values());
    }
}
