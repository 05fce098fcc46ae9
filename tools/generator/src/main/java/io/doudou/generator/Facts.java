package io.doudou.generator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What is known about methods or types, across the classes of a compilation. javac shows one class
 * at a time, so facts, links and questions may come in any order.
 */
final class Facts<T> {

    private final Map<Object, Set<T>> known = new HashMap<>();
    private final Map<Object, List<Consumer<T>>> listeners = new HashMap<>();

    /** A long chain of calls would overflow the stack. */
    private final Queue<Runnable> news = new ArrayDeque<>();

    private boolean isTelling;

    void add(Object subject, T fact) {
        if (known.computeIfAbsent(subject, _ -> new LinkedHashSet<>()).add(fact)) {
            listeners.getOrDefault(subject, List.of()).forEach(it -> queue(it, fact));
            tell();
        }
    }

    /** What holds for the first also holds for the second. */
    void link(Object from, Object to) {
        forEach(from, fact -> add(to, fact));
    }

    /** Gives the listener each fact about a subject, also those that a later class shows. */
    void forEach(Object subject, Consumer<T> listener) {
        listeners.computeIfAbsent(subject, _ -> new ArrayList<>()).add(listener);
        known.getOrDefault(subject, Set.of()).forEach(it -> queue(listener, it));
        tell();
    }

    private void queue(Consumer<T> listener, T fact) {
        news.add(() -> listener.accept(fact));
    }

    private void tell() {
        if (isTelling) {
            return;
        }
        isTelling = true;
        try {
            for (var next = news.poll(); next != null; next = news.poll()) {
                next.run();
            }
        } finally {
            isTelling = false;
        }
    }
}
