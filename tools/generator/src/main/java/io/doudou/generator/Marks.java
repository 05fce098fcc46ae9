package io.doudou.generator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A property that passes from one method to the next, across the classes of a compilation. javac
 * shows one class at a time, so marks, links and questions may come in any order.
 */
final class Marks {

    private final Set<Object> marked = new HashSet<>();
    private final Map<Object, List<Object>> links = new HashMap<>();
    private final Map<Object, List<Runnable>> waiting = new HashMap<>();

    void mark(Object code) {
        var pending = new ArrayDeque<>(List.of(code));
        while (!pending.isEmpty()) {
            var next = pending.remove();
            if (marked.add(next)) {
                pending.addAll(Objects.requireNonNullElse(links.remove(next), List.of()));
                Objects.requireNonNullElse(waiting.remove(next), List.<Runnable>of())
                        .forEach(Runnable::run);
            }
        }
    }

    /** If the first has the property, so has the second. */
    void link(Object from, Object to) {
        if (marked.contains(from)) {
            mark(to);
        } else {
            links.computeIfAbsent(from, _ -> new ArrayList<>()).add(to);
        }
    }

    /** Runs the action as soon as the code is known to have the property. */
    void whenMarked(Object code, Runnable action) {
        if (marked.contains(code)) {
            action.run();
        } else {
            waiting.computeIfAbsent(code, _ -> new ArrayList<>()).add(action);
        }
    }
}
