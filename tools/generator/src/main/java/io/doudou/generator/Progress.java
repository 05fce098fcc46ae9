package io.doudou.generator;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import javax.lang.model.element.TypeElement;

/** What one round of a compilation leaves to the next. It has names, because elements expire. */
final class Progress {

    private final Set<String> deferred = new LinkedHashSet<>();
    private final Set<String> withBuilder = new HashSet<>();
    private final Set<String> begun = new HashSet<>();
    private boolean hasFailed;

    /** Notes that the code of a type is generated; true only the first time. */
    boolean begin(TypeElement type) {
        return begun.add(type.getQualifiedName().toString());
    }

    /** Notes a type that refers to one which is not generated yet. */
    void defer(TypeElement type) {
        deferred.add(type.getQualifiedName().toString());
    }

    /** Returns the deferred types, and forgets them. */
    List<String> takeDeferred() {
        var names = List.copyOf(deferred);
        deferred.clear();
        return names;
    }

    /** After the last round: whether the contract has all types, or would seem to lack one. */
    boolean isComplete() {
        return deferred.isEmpty() && !hasFailed;
    }

    /** Notes an error, which Eclipse forgets before the last round. */
    void fail() {
        hasFailed = true;
    }

    /** True only the first time, because a record's DAO may be deferred after its builder. */
    boolean needsBuilder(TypeElement record) {
        return withBuilder.add(record.getQualifiedName().toString());
    }
}
