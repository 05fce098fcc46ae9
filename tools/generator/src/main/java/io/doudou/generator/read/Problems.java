package io.doudou.generator.read;

import io.doudou.generator.model.Problem;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the compile errors and warnings of one service while it is read, without duplicates. */
final class Problems {

    private final Set<Problem> list = new LinkedHashSet<>();
    private final Set<Problem> warnings = new LinkedHashSet<>();
    private final Set<Problem> tolerated = new LinkedHashSet<>();
    private boolean unresolved;

    void add(Site site, String message) {
        list.add(new Problem(site.origin(), site.prefix() + message));
    }

    /** Takes back the errors from that index on. */
    List<Problem> removeFrom(int index) {
        var removed = list().subList(index, list.size());
        removed.forEach(list::remove);
        return removed;
    }

    void warn(Site site, String message) {
        warnings.add(new Problem(site.origin(), site.prefix() + message));
    }

    /** A later release's rule is broken. */
    void tolerate(Site site, String message) {
        tolerated.add(new Problem(site.origin(), site.prefix() + message));
    }

    List<Problem> tolerated() {
        return List.copyOf(tolerated);
    }

    List<Problem> warnings() {
        return List.copyOf(warnings);
    }

    /** A type does not exist yet: another processor may still write it. */
    void addUnresolved() {
        unresolved = true;
    }

    boolean isUnresolved() {
        return unresolved;
    }

    List<Problem> list() {
        return List.copyOf(list);
    }
}
