package io.doudou.contract;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;

/** An operation or a type of one contract, and its counterpart in a later one. */
final class Match {

    final Section oldSection;
    final Block before;
    final Section newSection;
    final Block after;

    /** The members that have this type. */
    private final List<Reference> references = new ArrayList<>();

    private record Reference(Match owner, Member member) {}

    Match(Section oldSection, Block before, Section newSection, Block after) {
        this.oldSection = oldSection;
        this.before = before;
        this.newSection = newSection;
        this.after = after;
    }

    void addReference(Match owner, Member member) {
        references.add(new Reference(owner, member));
    }

    /** The operations that reach one of its members. */
    List<Use> uses(Member member) {
        return before.isType() ? uses() : List.of(Use.of(oldSection, before, member));
    }

    /** The operations that reach it. */
    List<Use> uses() {
        if (!before.isType()) {
            return List.of(Use.of(oldSection, before));
        }
        var uses = new LinkedHashSet<Use>();
        var seen = new HashSet<Match>();
        var open = new ArrayDeque<>(references);
        while (!open.isEmpty()) {
            var next = open.remove();
            if (!next.owner().before.isType()) {
                uses.add(Use.of(oldSection, next.owner().before, next.member()));
            } else if (seen.add(next.owner())) {
                open.addAll(next.owner().references);
            }
        }
        return List.copyOf(uses);
    }

    Location location(String member) {
        return new Location(newSection.javaName(), after.name(), member);
    }
}
