package io.doudou.contract;

import java.util.ArrayList;
import java.util.HashSet;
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
        return allReferences().stream()
                .filter(each -> !each.owner().before.isType())
                .map(each -> Use.of(oldSection, each.owner().before, each.member()))
                .distinct()
                .toList();
    }

    /** Whether it is an element of a set, or a part of one. */
    boolean isInSet() {
        return allReferences().stream().anyMatch(each -> each.member().type().contains("set<"));
    }

    /** The members that have this type, or a type that contains it. */
    private List<Reference> allReferences() {
        var all = new ArrayList<>(references);
        var seen = new HashSet<Match>();
        for (int i = 0; i < all.size(); i++) {
            if (seen.add(all.get(i).owner())) {
                all.addAll(all.get(i).owner().references);
            }
        }
        return all;
    }

    Location location(String member) {
        return new Location(newSection.javaName(), after.name(), member);
    }
}
