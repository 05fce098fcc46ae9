package io.doudou.http.client;

import io.doudou.broker.Delivery;
import io.doudou.call.DetachedTasks;
import io.doudou.call.once.OnceScope;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Refuses a random idempotency key to {@link DetachedTasks} and to receivers. Thread-safe. */
public final class RandomKeys {

    private static final int FRAMES_MAX = 3;

    private static final String IN_TASK =
            " is called in a task without a context, so each attempt of the code that started it"
                + " would repeat the call: start the task with Parallel.executor() or"
                + " Parallel.on(pool), and use Caller.PROGRAM.run in it if it needs the program's"
                + " rights; in a consumer, give each call a key of its own with withIdempotencyKey";

    private static final String IN_RECEIVER =
            " gets a new key in each attempt of an event, so a retry repeats the call: subscribe"
                    + " with once(), or give it a key that follows from the event, with"
                    + " withIdempotencyKey";

    private final Settings settings;
    private final BooleanSupplier hasAttempts;
    private final Logger log;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /**
     * @param hasAttempts whether the program has work that {@code @Once} may repeat
     */
    public RandomKeys(Settings settings, BooleanSupplier hasAttempts, Logger log) {
        this.settings = settings;
        this.hasAttempts = hasAttempts;
        this.log = log;
    }

    /**
     * Checks a call of a method with {@code @Once} that would get a random key.
     *
     * @param since no earlier rule forbids it
     * @throws IllegalStateException if it may be a part of an attempt that is repeated
     */
    @SuppressWarnings("exports") // Only Doudou's modules read this package.
    public void check(String call, StricterRule since) {
        var ofTask = hasAttempts.getAsBoolean() ? ruleOfTask() : null;
        if (ofTask != null) {
            refuse(call + IN_TASK, ofTask.orLater(since));
        } else if (Delivery.current().isPresent() && !OnceScope.isGuarded()) {
            refuse(call + IN_RECEIVER, StricterRule.REPEATED_CALLS);
        }
    }

    private void refuse(String problem, StricterRule rule) {
        if (rule.binds(settings)) {
            // The exception may go into a future that the program never reads.
            var refusal = new IllegalStateException(problem);
            log.log(Level.ERROR, "refused: " + problem, refusal);
            throw refusal;
        }
        warn(problem + rule.note());
    }

    private void warn(String problem) {
        var warning = problem + " (at " + place() + ")";
        if (warned.add(warning)) {
            log.log(Level.WARNING, warning);
        }
    }

    private static @Nullable StricterRule ruleOfTask() {
        var rule = DetachedTasks.rule();
        return rule == null && DetachedTasks.isDeclared() ? StricterRule.CONTEXT_OF_TASKS : rule;
    }

    /** The generated client, and the lines that have called it. */
    private static String place() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.filter(it -> !it.getClassName().matches("(io\\.doudou|java)\\..*"))
                                .limit(FRAMES_MAX)
                                .map(Object::toString)
                                .collect(Collectors.joining(", from ")));
    }
}
