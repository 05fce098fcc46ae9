package io.doudou.data;

import io.doudou.data.JsonTree.Constant;
import io.doudou.data.JsonTree.Elements;
import io.doudou.data.JsonTree.Leaf;
import io.doudou.data.JsonTree.Members;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A part of a stored document, beside the program's view of it. The view is the result of reading
 * the document and writing it again, so it lacks exactly what the program does not know.
 *
 * @param path such as {@code $.lines[2]}
 */
record StoredJson(String path, JsonTree stored, JsonTree known) {

    /** The path of the first value in here that the program does not know. */
    Optional<String> firstUnknown() {
        if (known instanceof Constant(var written)) {
            boolean isKnown = stored.equals(JsonTree.NULL) || agree(stored, written);
            return isKnown ? Optional.empty() : Optional.of(path);
        }
        for (var member : unknownMembers().entrySet()) {
            if (!member.getValue().equals(JsonTree.NULL)) {
                return Optional.of(path + "." + member.getKey());
            }
        }
        return children().stream().flatMap(child -> child.firstUnknown().stream()).findFirst();
    }

    Map<String, JsonTree> unknownMembers() {
        var unknown = new LinkedHashMap<String, JsonTree>();
        if (stored instanceof Members all && known instanceof Members some && !some.isMap()) {
            unknown.putAll(all.byName());
            unknown.keySet().removeIf(some::knows);
        }
        return unknown;
    }

    /** The members or elements that the program knows. */
    List<StoredJson> children() {
        return switch (known) {
            case Members members -> members.byName().keySet().stream().map(this::member).toList();
            case Elements(var some) when stored instanceof Elements(var all) -> elements(all, some);
            case Elements _, Constant _, Leaf _ -> List.of();
        };
    }

    StoredJson member(String name) {
        return new StoredJson(path + "." + name, member(stored, name), member(known, name));
    }

    private static JsonTree member(JsonTree object, String name) {
        return object instanceof Members members
                ? members.byName().getOrDefault(name, JsonTree.NULL)
                : JsonTree.NULL;
    }

    /** Pairs the elements by value, because a constructor may sort them, or copy them to a set. */
    private List<StoredJson> elements(List<JsonTree> all, List<JsonTree> some) {
        if (some.stream().allMatch(Leaf.class::isInstance)) {
            return List.of();
        }
        // Reversed, so that in the usual case each search ends at once, and removes the last.
        var left = new ArrayList<>(all.reversed());
        var matches = some.stream().map(element -> take(left, element)).toList();
        long unmatched = matches.stream().filter(Optional::isEmpty).count();
        if (unmatched > 0 && unmatched < left.size()) {
            throw JsonMerge.uncertain("several elements of " + path + " are read as one");
        }
        var pairs = new ArrayList<StoredJson>();
        for (int i = 0; i < some.size(); i++) {
            var match =
                    matches.get(i)
                            .orElseGet(() -> left.isEmpty() ? JsonTree.NULL : left.removeLast());
            pairs.add(new StoredJson(path + "[" + i + "]", match, some.get(i)));
        }
        return Collections.unmodifiableList(pairs);
    }

    private static Optional<JsonTree> take(List<JsonTree> candidates, JsonTree known) {
        for (int i = candidates.size() - 1; i >= 0; i--) {
            if (agree(candidates.get(i), known)) {
                return Optional.of(candidates.remove(i));
            }
        }
        return Optional.empty();
    }

    /** Whether the stored value has all that the known one has. */
    private static boolean agree(JsonTree stored, JsonTree known) {
        return switch (known) {
            case Members members ->
                    members.byName().entrySet().stream()
                            .allMatch(
                                    each -> agree(member(stored, each.getKey()), each.getValue()));
            case Elements(var some) when stored instanceof Elements(var all) -> {
                var left = new ArrayList<>(all.reversed());
                yield some.stream().allMatch(each -> take(left, each).isPresent())
                        && left.isEmpty();
            }
            case Constant(var written) -> agree(stored, written);
            case Leaf(Number number) when stored instanceof Leaf(Number other) ->
                    new BigDecimal(number.toString()).compareTo(new BigDecimal(other.toString()))
                            == 0;
            case Elements _, Leaf _ -> known.equals(stored);
        };
    }
}
