package io.doudou.service;

import io.doudou.api.Api;
import io.doudou.fault.Fault;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * An in-memory store for mock services that respond with example data. Every key has an example
 * value until a caller replaces or removes it. Nothing is persisted. Thread-safe.
 *
 * <pre>{@code
 * private final ExampleStore<Long, Pet> pets =
 *         new ExampleStore<>(10L, id -> new Pet(id, "doggie"));
 *
 * public Pet postPet(NewPet pet) {
 *     return pets.add(id -> new Pet(id, pet.name()));
 * }
 *
 * public Pet getPet(long id) {
 *     return pets.get(id);
 * }
 * }</pre>
 *
 * @param <K> a {@code Long}, an {@code Integer}, a {@code UUID} or a {@code String}
 */
@Api
public final class ExampleStore<K, V> {

    /** The maximum number of changed keys; beyond it, the oldest change is discarded. */
    private static final int CHANGES_MAX = 1000;

    private final K first;
    private final Function<K, V> example;

    /** The values that callers have stored; an empty value marks a removed key. */
    private final Map<K, Optional<V>> changes = new LinkedHashMap<>();

    private K last;

    /**
     * Creates a store that has only example values.
     *
     * @param first the key of the example that {@link #all} begins with; new keys follow it
     * @param example creates the example for a key
     */
    public ExampleStore(K first, Function<K, V> example) {
        this.first = first;
        this.last = first;
        this.example = example;
    }

    /**
     * The value of a key.
     *
     * @throws Fault 404 when it was removed
     */
    public synchronized V get(K key) {
        var change = changes.get(key);
        return change == null
                ? example.apply(key)
                : change.orElseThrow(
                        () -> new Fault(404, "example.removed", key + " has been removed."));
    }

    /** The value of a key; its example if it was removed. */
    public synchronized V getOrExample(K key) {
        return changes.getOrDefault(key, Optional.empty()).orElseGet(() -> example.apply(key));
    }

    /** Returns the first example, unless it was replaced or removed, and all stored values. */
    public synchronized List<V> all() {
        var all = new ArrayList<V>();
        if (!changes.containsKey(first)) {
            all.add(example.apply(first));
        }
        changes.values().forEach(each -> each.ifPresent(all::add));
        return List.copyOf(all);
    }

    /** Stores a value under a key, replacing any other, and returns it. */
    public synchronized V put(K key, V value) {
        change(key, Optional.of(value));
        return value;
    }

    /**
     * Applies a function to the value of a key, stores the result, and returns it.
     *
     * @throws Fault 404 when the key was removed
     */
    public synchronized V change(K key, UnaryOperator<V> change) {
        return put(key, change.apply(get(key)));
    }

    /** Like {@link #change}, but a key that was removed begins again with its example. */
    public synchronized V upsert(K key, UnaryOperator<V> change) {
        return put(key, change.apply(getOrExample(key)));
    }

    /** Generates a new key, stores its example value, and returns that value. */
    public V add() {
        return add(example);
    }

    /** Generates a new key, stores the value that the function creates for it, and returns it. */
    public V add(Function<K, V> value) {
        return add(null, value);
    }

    /**
     * Stores the value that the function creates for a key that the caller may choose, and returns
     * the value.
     *
     * @param key the key; null or an empty string to generate a new one
     */
    public synchronized V add(@Nullable K key, Function<K, V> value) {
        var chosen = key == null || key.equals("") ? newKey() : key;
        return put(chosen, value.apply(chosen));
    }

    /** Removes the value of a key; does nothing if it was removed already. */
    public synchronized void remove(K key) {
        change(key, Optional.empty());
    }

    /**
     * Applies a JSON Merge Patch (RFC 7396) to a map: null removes an entry, maps are merged, and
     * other values are replaced. Returns a new map.
     *
     * @param target null for an empty map
     */
    @SuppressWarnings("unchecked") // A merged map has the type of the maps that it is made of.
    public static <T extends @Nullable Object> Map<String, T> merged(
            @Nullable Map<String, T> target, Map<String, ? extends @Nullable T> patch) {
        var merged = new LinkedHashMap<String, Object>();
        if (target != null) {
            merged.putAll(target);
        }
        for (var each : patch.entrySet()) {
            var name = each.getKey();
            Object value = each.getValue();
            if (value == null) {
                merged.remove(name);
            } else if (value instanceof Map<?, ?> inner) {
                var old = merged.get(name) instanceof Map<?, ?> map ? map : Map.of();
                merged.put(name, merged((Map<String, Object>) old, (Map<String, Object>) inner));
            } else {
                merged.put(name, replaced("an entry of a map", merged.get(name), value));
            }
        }
        return (Map<String, T>) Collections.unmodifiableMap(merged);
    }

    /**
     * Returns the value of a JSON Merge Patch, with a warning if it takes the place of an object
     * that it should have been merged into.
     */
    public static <T extends @Nullable Object> T replaced(
            String name, @Nullable Object stored, T value) {
        if (isObject(stored) && isObject(value) && !Objects.equals(stored, value)) {
            System.getLogger(ExampleStore.class.getName())
                    .log(
                            Level.WARNING,
                            "a merge patch has replaced %s whole, because the mock cannot merge it: send all its members, or merge them in the method"
                                    .formatted(name));
        }
        return value;
    }

    private static boolean isObject(@Nullable Object value) {
        return value instanceof Map<?, ?> || value instanceof Record;
    }

    private void change(K key, Optional<V> value) {
        changes.put(key, value);
        if (changes.size() > CHANGES_MAX) {
            changes.remove(changes.keySet().iterator().next());
        }
    }

    private K newKey() {
        do {
            last = successor(last);
        } while (changes.containsKey(last));
        return last;
    }

    @SuppressWarnings("unchecked") // The next key has the type of the one before.
    private static <K> K successor(K key) {
        return (K)
                switch (key) {
                    case Long number -> number + 1;
                    case Integer number -> number + 1;
                    case UUID id ->
                            new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() + 1);
                    default -> successor(key.toString());
                };
    }

    /** Increments the digits of a string, wherever they are, so that it keeps its format. */
    private static String successor(String text) {
        var letters = text.toCharArray();
        int first = -1;
        for (int i = letters.length - 1; i >= 0; i--) {
            if (letters[i] >= '0' && letters[i] < '9') {
                letters[i]++;
                return new String(letters);
            }
            if (letters[i] == '9') {
                letters[i] = '0';
                first = i;
            }
        }
        return first < 0
                ? text + "1"
                : new StringBuilder().append(letters).insert(first, '1').toString();
    }
}
