package io.doudou.installed;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.time.Ticker;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Steady reads and writes through a gateway. Each round adds a book, a member and a loan; no write
 * is tried twice.
 */
final class LibraryVisitor implements AutoCloseable {

    static final String KEY = "open-sesame";

    private static final int ROUNDS_MAX = 20_000;
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private final Thread thread;
    private volatile LibraryNode gateway;
    private volatile boolean isDone;

    LibraryVisitor(LibraryNode gateway) {
        this.gateway = gateway;
        this.thread = Thread.startVirtualThread(this::visit);
    }

    /** Does what a load balancer does when another gateway has become ready. */
    void moveTo(LibraryNode other) {
        gateway = other;
    }

    /** Waits for more rounds, and fails if any call has failed so far. */
    void awaitRounds(int count) {
        int end = rounds.get() + count;
        eventually(() -> rounds.get() > end || !failures.isEmpty());
        assertThat(failures).isEmpty();
    }

    int rounds() {
        return rounds.get();
    }

    private void visit() {
        while (!isDone && rounds.get() < ROUNDS_MAX) {
            try {
                round(rounds.get());
                Ticker.system().sleep(PAUSE);
            } catch (Exception | AssertionError failure) {
                failures.add(Ticker.system().now() + ": " + failure);
                return;
            }
            rounds.incrementAndGet();
        }
    }

    private void round(int number) throws IOException, InterruptedException {
        var title = "Volume " + number;
        var book =
                member(
                        "id",
                        call(
                                "POST /books",
                                KEY,
                                "{'title':'" + title + "','author':'Austen','copies':2}"));
        var card =
                member(
                        "number",
                        call(
                                "POST /members",
                                KEY,
                                "{'name':'Ada','email':'" + number + "@example.org'}"));
        call("POST /loans", card, "{'bookId':" + book + "}");
        call("PATCH /books/" + book, KEY, "{'remark':'lent'}");
        assertThat(call("GET /loans", card, "")).containsOnlyOnce(title);
        assertThat(call("GET /books/" + book, card, "")).contains(title, "lent");
    }

    private String call(String line, String card, String json)
            throws IOException, InterruptedException {
        var response = gateway.send(line, "Card " + card, json.replace('\'', '"'));
        assertThat(response.statusCode()).as("%s: %s", line, response.body()).isBetween(200, 201);
        return response.body();
    }

    private static String member(String name, String json) {
        return Pattern.compile("\"" + name + "\":\"?([\\w-]+)")
                .matcher(json)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Override
    public void close() {
        isDone = true;
        eventually(() -> !thread.isAlive());
        assertThat(failures).isEmpty();
    }
}
