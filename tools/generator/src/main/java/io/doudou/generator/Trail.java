package io.doudou.generator;

import io.doudou.generator.ProgramValues.Call;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.lang.model.element.ExecutableElement;

/**
 * One step in the search for the calls that make a value change between attempts. The search stops
 * where it cannot know, so it finds too little rather than too much.
 *
 * @param part the components that are taken from the value: {@code order.buyer().id()} is the part
 *     {@code [buyer, id]} of {@code order}, so the total of an order does not change with its id
 * @param replaced the components of that part which a setter has overwritten since
 * @param frames the calls whose results are being followed, the innermost first
 */
record Trail(Search search, List<String> part, Set<String> replaced, List<Frame> frames) {

    private static final int DEPTH_MAX = 5;
    private static final int STEPS_MAX = 10_000;

    /**
     * @param repeated the code that each attempt runs again
     * @param found gets the description of each source
     */
    private record Search(Marks repeated, Consumer<String> found, Set<List<Object>> seen) {}

    private record Frame(ExecutableElement method, Call call) {}

    /** Reports the sources of a value, also those that a later class shows. */
    static void search(Value value, Marks repeated, Consumer<String> found) {
        new Trail(new Search(repeated, found, new HashSet<>()), List.of(), Set.of(), List.of())
                .follow(value);
    }

    void follow(Value value) {
        if (part.size() <= DEPTH_MAX
                && frames.size() <= DEPTH_MAX
                && search.seen().size() < STEPS_MAX
                && search.seen().add(List.of(value, part, replaced, frames))) {
            value.trace(this);
        }
    }

    /** Ends at a call of some code that has another result each time. */
    void arrive(Object owner, String source) {
        whenRepeated(owner, () -> search.found().accept(source));
    }

    void whenRepeated(Object code, Runnable action) {
        search.repeated().whenMarked(code, action);
    }

    Trail ofWhole() {
        return new Trail(search, List.of(), Set.of(), frames);
    }

    Trail within(String component) {
        return new Trail(search, prepend(component, part), replaced, frames);
    }

    /** Empty if the trail is after another component. */
    Optional<Trail> below(String component) {
        if (part.isEmpty()) {
            return replaced.contains(component) ? Optional.empty() : Optional.of(ofWhole());
        }
        return part.getFirst().equals(component)
                ? Optional.of(new Trail(search, rest(part), replaced, frames))
                : Optional.empty();
    }

    /** Empty if the trail is after one of these components, whose earlier values are gone. */
    Optional<Trail> past(List<String> components) {
        if (part.isEmpty()) {
            var all = new HashSet<>(replaced);
            all.addAll(components);
            return Optional.of(new Trail(search, part, all, frames));
        }
        return components.contains(part.getFirst()) ? Optional.empty() : Optional.of(this);
    }

    Trail into(ExecutableElement method, Call call) {
        return new Trail(search, part, replaced, prepend(new Frame(method, call), frames));
    }

    /** The call through which the trail has come into this method. */
    Optional<Call> callOf(ExecutableElement method) {
        return frames.stream()
                .limit(1)
                .filter(it -> it.method().equals(method))
                .map(Frame::call)
                .findFirst();
    }

    Trail outOfCall() {
        return new Trail(search, part, replaced, rest(frames));
    }

    private static <T> List<T> prepend(T first, List<T> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    private static <T> List<T> rest(List<T> all) {
        return all.stream().skip(1).toList();
    }
}
