package io.doudou.generator;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** A property that passes from one method or type to the next. It remembers its first origin. */
final class Marks {

    private final Facts<Object> origins = new Facts<>();
    private final Set<Object> marked = new HashSet<>();

    void mark(Object code) {
        mark(code, code);
    }

    /** If the first has the property, so has the second. */
    void link(Object from, Object to) {
        origins.forEach(from, origin -> mark(to, origin));
    }

    /** Runs the action as soon as the code is known to have the property. */
    void whenMarked(Object code, Runnable action) {
        withOrigin(code, _ -> action.run());
    }

    /** The same for an action that takes the code from which the property has come. */
    void withOrigin(Object code, Consumer<Object> action) {
        origins.forEach(code, action);
    }

    private void mark(Object code, Object origin) {
        if (marked.add(code)) {
            origins.add(code, origin);
        }
    }
}
