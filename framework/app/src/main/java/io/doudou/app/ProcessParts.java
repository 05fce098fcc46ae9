package io.doudou.app;

import io.doudou.http.loop.Pipes;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.http.server.ServerParts;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * The parts that the programs of {@link OneProcess} share.
 *
 * @param memory for the clients of all servers, because the JVM has one heap
 * @param metrics the page of each program
 * @param failures ends the process; takes the beginning of a sentence, and its cause
 */
record ProcessParts(
        ProcessSettings settings,
        Logging logging,
        Registry registry,
        Pipes pipes,
        MemoryBudget memory,
        Map<String, Callable<String>> metrics,
        BiConsumer<String, Throwable> failures) {

    static ProcessParts of(
            ProcessSettings settings, Launch launch, BiConsumer<String, Throwable> failures) {
        return new ProcessParts(
                settings,
                Objects.requireNonNull(launch.logging()),
                Registry.inMemory(),
                new Pipes(),
                ServerParts.budget(launch.settings(), Ticker.system()),
                new ConcurrentHashMap<>(),
                failures);
    }
}
