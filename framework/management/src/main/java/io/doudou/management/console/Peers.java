package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.HttpOptions;
import io.doudou.http.Surface;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Finds the other nodes in the registry, and asks them all at once. Thread-safe. */
final class Peers {

    /** The most nodes that are asked. */
    private static final int PEERS_MAX = 1000;

    /** The most bytes of all responses for one page. */
    private static final long PAGE_BYTES_MAX = 24 << 20;

    /** The most pages that are gathered at once, because each asks all nodes. */
    private static final int PAGES_MAX = 16;

    /** How long a program that is not ours is left alone. */
    private static final Duration FOREIGN_PAUSE = Duration.ofMinutes(1);

    /** The time beyond the timeout for a question that a broker or a disk answers. */
    private static final Duration WORK_TIME = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(Peers.class.getName());

    private record Foreign(Missing reply, long sinceNanos) {}

    private final Settings settings;
    private final ConsoleSettings console;
    private final Optional<Seal> seal;
    private final OwnAnswers own;
    private final Ticker ticker;
    private final Duration timeout;
    private final Refreshed<List<Peer>> registry;
    private final Semaphore pages = new Semaphore(PAGES_MAX);
    private final Map<Peer, Foreign> foreign = new ConcurrentHashMap<>();

    // Guarded by this. A node that is alone, or is only asked, needs none.
    private @Nullable PeerClient client;

    Peers(
            Surface.Mounted application,
            ConsoleSettings console,
            Optional<Seal> seal,
            OwnAnswers own,
            Ticker ticker) {
        this.settings = application.settings();
        this.console = console;
        this.seal = seal;
        this.own = own;
        this.ticker = ticker;
        this.timeout = console.peerTimeout();
        var scheme = settings.get(HttpOptions.TLS_CERTIFICATE).isEmpty() ? "http" : "https";
        this.registry =
                new Refreshed<>(() -> Peer.of(application.roster().sightings(), scheme), ticker);
    }

    /** Asks this node and all others. */
    Gathered askAll(Question question) throws InterruptedException {
        return askAll(question, _ -> true);
    }

    /** Asks this node and the chosen others. */
    Gathered askAll(Question question, Predicate<Peer> isChosen) throws InterruptedException {
        var known = registry.get(registry.recent().isPresent() ? timeout.dividedBy(5) : timeout);
        var self = own.node();
        var others = new LinkedHashMap<Peer, Question>();
        known.orElse(List.of()).stream()
                .filter(peer -> !peer.id().equals(self) && isChosen.test(peer))
                .forEach(peer -> others.put(peer, question));
        var problem = "";
        if (known.isEmpty() || !registry.problem().isEmpty()) {
            var why = question.isTrusted() ? " " + registry.problem() : "";
            problem = ("The registry does not respond, so nodes may be missing." + why).strip();
        }
        // At the first question about contracts, a node searches its class path.
        var limit = question.kind() == Question.Kind.CONTRACTS ? timeout.multipliedBy(2) : timeout;
        return Gathered.of(ask(Optional.of(question), others, limit), problem);
    }

    /** Asks the nodes that have answered before; a change goes with the ticket of each. */
    Gathered askAgain(Gathered earlier, Question question) throws InterruptedException {
        return askAgain(earlier, question, timeout);
    }

    private Gathered askAgain(Gathered earlier, Question question, Duration limit)
            throws InterruptedException {
        var others = new LinkedHashMap<Peer, Question>();
        for (var answer : earlier.answers()) {
            answer.peer().ifPresent(peer -> others.put(peer, question.withTicketOf(answer)));
        }
        var hasSelf = earlier.answers().stream().anyMatch(each -> each.peer().isEmpty());
        var replies = ask(hasSelf ? Optional.of(question) : Optional.empty(), others, limit);
        replies.addAll(earlier.missing());
        return Gathered.of(replies, earlier.registryProblem());
    }

    /**
     * Asks the node of an earlier answer, and returns the content of the new one.
     *
     * @throws Fault that of the node; 502 if it does not answer
     */
    Json askOne(Answer earlier, Question question) throws InterruptedException {
        var one = new Gathered(List.of(earlier), List.of(), "");
        var replies = askAgain(one, question, timeout.plus(WORK_TIME));
        var answer =
                replies.answers().stream()
                        .filter(each -> each.instance().equals(earlier.instance()))
                        .findFirst()
                        .orElseThrow(() -> noAnswer(earlier.node(), replies));
        var fault = answer.fault();
        if (fault.isPresent()) {
            throw fault.get();
        }
        return answer.content();
    }

    static Fault noAnswer(String what, Gathered replies) {
        var why =
                replies.missing().stream()
                        .findFirst()
                        .map(each -> " " + each.peer().id() + ": " + each.message());
        return new Fault(
                502, "console.no-answer", "There is no answer from " + what + "." + why.orElse(""));
    }

    private List<Reply> ask(Optional<Question> ofSelf, Map<Peer, Question> others, Duration limit)
            throws InterruptedException {
        if (!pages.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new Fault(503, "console.busy", "Too many pages are being gathered; try again.");
        }
        var tasks = new LinkedHashMap<Peer, Future<Reply>>();
        try {
            var replies = new ArrayList<Reply>();
            var budget = new AtomicLong(PAGE_BYTES_MAX);
            foreign.values().removeIf(this::isOld);
            others.forEach(
                    (peer, asked) -> tasks.put(peer, start(peer, asked, budget, tasks.size())));
            long endNanos = ticker.nanos() + limit.toNanos();
            if (ofSelf.isPresent()) {
                replies.add(new Answer(Optional.empty(), own.to(ofSelf.get())));
            }
            for (var task : tasks.entrySet()) {
                replies.add(await(task.getKey(), task.getValue(), endNanos, limit));
            }
            return replies;
        } finally {
            tasks.values().forEach(task -> task.cancel(true));
            pages.release();
        }
    }

    private boolean isOld(Foreign known) {
        return ticker.nanos() - known.sinceNanos() > FOREIGN_PAUSE.toNanos();
    }

    private Future<Reply> start(Peer peer, Question question, AtomicLong budget, int started) {
        var known = foreign.get(peer);
        if (known != null) {
            return CompletableFuture.completedFuture(known.reply());
        }
        if (started >= PEERS_MAX) {
            var why = "It was not asked: the console asks at most " + PEERS_MAX + " nodes.";
            return CompletableFuture.completedFuture(new Missing(peer, Missing.Reason.OFF, why));
        }
        var asking = client();
        var task = new FutureTask<>(() -> asking.ask(peer, question, budget));
        Thread.ofVirtual().name("doudou-console").start(task);
        return task;
    }

    private synchronized PeerClient client() {
        if (client == null) {
            client = new PeerClient(settings, console, seal);
        }
        return client;
    }

    private Reply await(Peer peer, Future<Reply> task, long endNanos, Duration limit)
            throws InterruptedException {
        try {
            var reply = task.get(endNanos - ticker.nanos(), TimeUnit.NANOSECONDS);
            if (reply instanceof Missing node && node.reason() == Missing.Reason.FOREIGN) {
                foreign.putIfAbsent(peer, new Foreign(node, ticker.nanos()));
            }
            return reply;
        } catch (TimeoutException late) {
            var why = "No response within " + limit.toMillis() + " ms (GDD_MANAGE_PEER_TIMEOUT).";
            return new Missing(peer, Missing.Reason.HANGS, why);
        } catch (ExecutionException unexpected) {
            LOG.log(System.Logger.Level.ERROR, "cannot ask " + peer.id(), unexpected.getCause());
            return new Missing(peer, Missing.Reason.INVALID, "Asking it has failed; see the log.");
        }
    }
}
