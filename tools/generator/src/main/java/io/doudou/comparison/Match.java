package io.doudou.comparison;

import io.doudou.contract.Block;
import io.doudou.contract.Member;
import io.doudou.contract.Section;
import io.doudou.contract.Use;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

    /** The operations in which one of its members counts. */
    List<Use> uses(Member member) {
        return before.isType()
                ? uses().stream().filter(use -> member.travelsIn(use.role())).toList()
                : List.of(Use.of(oldSection, before, member));
    }

    /** The operations that reach it. */
    List<Use> uses() {
        if (!before.isType()) {
            return List.of(Use.of(oldSection, before));
        }
        return Stream.of(Use.Role.values()).flatMap(this::uses).distinct().toList();
    }

    private Stream<Use> uses(Use.Role role) {
        return allReferences(each -> each.travelsIn(role)).stream()
                .filter(each -> !each.owner().before.isType())
                .map(each -> Use.of(oldSection, each.owner().before, each.member()))
                .filter(use -> use.role() == role);
    }

    /**
     * Whether a fallback can stand for unknown alternatives: in a set or as keys, two would become
     * one, and a column of its own is read without it.
     */
    boolean mayFallBack() {
        return (before.kind() == Block.Kind.SEALED || !isInSet())
                && references.stream()
                        .map(Reference::member)
                        .noneMatch(each ->
                                each.kind() == Member.Kind.COLUMN
                                        || each.type().contains("map-by-" + before.name() + "<"));
    }

    /** Whether it is an element of a set, or a part of one. */
    boolean isInSet() {
        return allReferences(_ -> true).stream()
                .anyMatch(each -> each.member().type().contains("set<"));
    }

    /** The members that have this type, or a type that contains it. */
    private List<Reference> allReferences(Predicate<Member> counts) {
        var all = new ArrayList<>(references(counts));
        var seen = new HashSet<Match>();
        for (int i = 0; i < all.size(); i++) {
            if (seen.add(all.get(i).owner())) {
                all.addAll(all.get(i).owner().references(counts));
            }
        }
        return all;
    }

    private List<Reference> references(Predicate<Member> counts) {
        return references.stream().filter(each -> counts.test(each.member())).toList();
    }

    /** Whether both versions say all that format 1 lacks. */
    boolean hasRules() {
        return oldSection.hasRules() && newSection.hasRules();
    }

    Location location(String member) {
        return new Location(newSection.javaName(), after.name(), member);
    }
}
