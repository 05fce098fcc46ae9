package io.doudou.data;

import static java.util.stream.Collectors.toCollection;

import io.doudou.data.JsonTree.Leaf;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Finds the numbers of a stored document that an update would write back as shorter floats. */
final class RoundedNumbers {

    private RoundedNumbers() {}

    /**
     * @param given the new document; asked only if reading has rounded a number
     */
    static boolean areWritten(StoredJson old, Supplier<JsonTree> given) {
        var known = numbers(old.known());
        var rounded =
                numbers(old.stored()).stream()
                        .filter(number -> !known.contains(number))
                        .map(number -> Double.valueOf(Float.toString(number.floatValue())))
                        .filter(known::contains)
                        .toList();
        return !rounded.isEmpty() && rounded.stream().anyMatch(numbers(given.get())::contains);
    }

    private static Set<Double> numbers(JsonTree tree) {
        return tree.parts()
                .<Double>mapMulti((part, found) -> {
                    if (part instanceof Leaf(Number number)) {
                        found.accept(number.doubleValue());
                    }
                })
                .collect(toCollection(HashSet::new));
    }
}
