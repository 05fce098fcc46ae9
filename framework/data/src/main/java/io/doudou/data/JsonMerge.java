package io.doudou.data;

import io.doudou.codec.JsonFields;
import io.doudou.data.JsonTree.Constant;
import io.doudou.data.JsonTree.Elements;
import io.doudou.data.JsonTree.Members;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Adds to a new document the members and constants of the stored one that the program does not
 * know: a three-way merge, whose base is the program's view of the stored document.
 *
 * <p>An object is identified by its place, as a row is by its key. The elements of a list have no
 * key, so only an equal element is certainly the same one. The merge refuses where it would have to
 * guess: whether an element was changed or replaced, or whether an object has moved.
 */
final class JsonMerge {

    /** The objects that were changed or removed, with the path of an unknown value in each. */
    private final Map<JsonTree, String> departed = new LinkedHashMap<>();

    /** The values that are new in their places. */
    private final Set<JsonTree> arrived = new HashSet<>();

    /** The types of the removed records that had unknown values. */
    private final Set<JsonFields> removedTypes = new HashSet<>();

    private JsonMerge() {}

    /** Merges two documents, or throws an {@link UnfitValue}. */
    static JsonTree of(StoredJson old, JsonTree given, Consumer<String> warnings) {
        var merge = new JsonMerge();
        var merged = merge.value(old, given);
        for (var object : merge.departed.entrySet()) {
            if (merge.arrived.contains(object.getKey())) {
                throw uncertain(object.getValue() + " is in an object that may have moved");
            }
        }
        if (merge.mayHaveMovedAndChanged()) {
            warnings.accept(
                    "holds values that this program does not know, in a record that the update"
                            + " removes: if it was moved and changed, they are lost, so leave such"
                            + " updates to a version that knows them");
        }
        return merged;
    }

    /** That looks like removing one record and adding another, which must not be refused. */
    private boolean mayHaveMovedAndChanged() {
        return arrived.stream()
                .anyMatch(it ->
                        it instanceof Members record && removedTypes.contains(record.fields()));
    }

    static UnfitValue uncertain(String reason) {
        return new UnfitValue(
                "holds values that this program does not know, and the update could lose them: "
                        + reason
                        + ". Leave the update to a version that knows them, or replace the whole"
                        + " document with database.jooq().update(...)");
    }

    private JsonTree value(StoredJson old, JsonTree given) {
        if (given instanceof Members now
                && old.known() instanceof Members before
                && now.hasTypeOf(before)) {
            return members(old, before, now);
        }
        if (given instanceof Elements(var now) && old.known() instanceof Elements) {
            return elements(old, now);
        }
        if (given instanceof Constant && given.equals(old.known())) {
            return old.firstUnknown().isPresent() ? old.stored() : given;
        }
        remove(old);
        return add(given);
    }

    private JsonTree members(StoredJson old, Members before, Members now) {
        if (!now.equals(before)) {
            old.firstUnknown().ifPresent(path -> departed.put(before, path));
            arrived.add(now);
        }
        before.byName().keySet().stream()
                .filter(name -> !now.byName().containsKey(name))
                .forEach(name -> remove(old.member(name)));
        var merged = new LinkedHashMap<String, JsonTree>();
        now.byName().forEach((name, member) -> merged.put(name, value(old.member(name), member)));
        old.unknownMembers().forEach(merged::putIfAbsent);
        return new Members(merged);
    }

    private JsonTree elements(StoredJson old, List<JsonTree> now) {
        var left = byKnownValue(old.children());
        left.values().forEach(alike -> requireAllOrNone(alike, now));
        var merged = new ArrayList<JsonTree>();
        boolean hasNew = false;
        for (var element : now) {
            var alike = left.get(element);
            var same = alike == null ? null : alike.poll();
            hasNew |= same == null;
            merged.add(same == null ? add(element) : value(same, element));
        }
        for (var gone : left.values().stream().flatMap(Deque::stream).toList()) {
            var unknown = gone.firstUnknown();
            if (hasNew && unknown.isPresent()) {
                throw uncertain(unknown.get() + " is in an element that was changed or replaced");
            }
            remove(gone);
        }
        return new Elements(merged);
    }

    private static Map<JsonTree, Deque<StoredJson>> byKnownValue(List<StoredJson> elements) {
        var groups = new LinkedHashMap<JsonTree, Deque<StoredJson>>();
        elements.forEach(
                each -> groups.computeIfAbsent(each.known(), _ -> new ArrayDeque<>()).add(each));
        return groups;
    }

    /** Of elements that differ only in unknown values, the program cannot have chosen some. */
    private static void requireAllOrNone(Deque<StoredJson> alike, List<JsonTree> now) {
        if (alike.stream().map(StoredJson::stored).distinct().count() == 1) {
            return;
        }
        long staying = now.stream().filter(alike.element().known()::equals).count();
        var unknown = alike.stream().flatMap(each -> each.firstUnknown().stream()).findFirst();
        if (staying > 0 && staying < alike.size() && unknown.isPresent()) {
            throw uncertain(unknown.get() + " is in one of several elements that look alike");
        }
    }

    private JsonTree add(JsonTree given) {
        given.parts().forEach(arrived::add);
        return given;
    }

    private void remove(StoredJson old) {
        var unknown = old.firstUnknown();
        unknown.ifPresent(path -> departed.put(old.known(), path));
        if (unknown.isPresent() && old.known() instanceof Members gone && gone.fields() != null) {
            removedTypes.add(gone.fields());
        }
        old.children().forEach(this::remove);
    }
}
