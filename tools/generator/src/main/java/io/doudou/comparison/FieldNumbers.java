package io.doudou.comparison;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Member;
import io.doudou.contract.Section;
import io.doudou.contract.TypeNames;
import io.doudou.contract.Use;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives members the protobuf numbers with which they were released. A new member gets a number that
 * was never used, and so does one that protobuf now writes in another way.
 */
public final class FieldNumbers {

    private final Match match;
    private final List<Member> unclaimed;
    private final Map<String, Member> released;
    private int highest;

    private FieldNumbers(Match match) {
        this.match = match;
        this.released = match.before.present();
        this.unclaimed = new ArrayList<>(match.before.members());
        this.highest = unclaimed.stream().mapToInt(Member::number).max().orElse(Member.NO_NUMBER);
    }

    /** The section with the released numbers and removed members. New types keep their numbers. */
    public static Section assign(Contract released, Section section) {
        var matches = new IdentityHashMap<Block, Match>();
        for (var match :
                new Matching(related(released, section), Contract.of(List.of(section))).matches()) {
            matches.merge(
                    match.after,
                    match,
                    (first, other) -> likeness(other) > likeness(first) ? other : first);
        }
        var blocks =
                section.blocks().stream()
                        .map(block ->
                                Optional.ofNullable(matches.get(block))
                                        .or(() -> namesake(released, section, block))
                                        .map(match -> new FieldNumbers(match).numbered())
                                        .orElse(block))
                        .toList();
        return section.with(blocks);
    }

    /** The sections whose operations can match those of this one. */
    private static Contract related(Contract released, Section section) {
        return Contract.of(
                released.sections().stream()
                        .filter(each ->
                                each.name().equals(section.name())
                                        || each.javaName().equals(section.javaName()))
                        .toList());
    }

    private static int likeness(Match match) {
        return (match.oldSection.javaName().equals(match.newSection.javaName()) ? 2 : 0)
                + (match.before.name().equals(match.after.name()) ? 1 : 0);
    }

    /**
     * A type at a new place keeps its numbers, because the {@code .proto} files of a package share
     * it.
     */
    private static Optional<Match> namesake(Contract released, Section section, Block block) {
        return released.sections().stream()
                .filter(old ->
                        old.kind() != Section.Kind.TABLE && section.kind() != Section.Kind.TABLE)
                .filter(old -> old.packageName().equals(section.packageName()))
                .flatMap(old ->
                        old.type(block.name()).stream()
                                .map(type -> new Match(old, type, section, block)))
                .filter(match -> match.before.kind() == block.kind())
                .max(Comparator.comparingInt(FieldNumbers::likeness));
    }

    private Block numbered() {
        var block = match.after;
        var members = new ArrayList<Member>();
        block.present().values().forEach(member -> members.add(numbered(dated(member))));
        for (var old : unclaimed) {
            // The line of a body tells the server that earlier callers may still send one.
            if (old.kind().hasName()
                    || (old.isBody() && members.stream().noneMatch(Member::isBody))) {
                members.add(old.asRemoved());
            }
        }
        return new Block(block.kind(), block.name(), block.attributes(), members);
    }

    /** Marks an optional value that a released request lacked, for as long as the file says so. */
    private Member dated(Member member) {
        var old =
                member.isBody()
                        ? released.values().stream().filter(Member::isBody).findAny().orElse(null)
                        : released.get(member.key());
        boolean isAdded =
                old == null
                        ? member.has(Attribute.OPTIONAL) && isInRequest(member)
                        : old.has(Attribute.ADDED);
        return isAdded ? member.flagged(Attribute.ADDED) : member;
    }

    private boolean isInRequest(Member member) {
        return (member.kind().hasName() || member.isBody())
                && !member.has(Attribute.FIXED)
                && !member.isFlattened()
                && match.uses(member).stream().anyMatch(use -> use.role() == Use.Role.REQUEST);
    }

    private Member numbered(Member member) {
        var old =
                unclaimed.stream()
                        .filter(each -> isContinuedBy(each, member))
                        .min(Comparator.comparing(each -> each.has(Attribute.REMOVED)));
        old.ifPresent(unclaimed::remove);
        if (member.number() == Member.NO_NUMBER
                || member.has(Attribute.FIXED)
                || highest == Member.NO_NUMBER) {
            return member;
        }
        int number = old.map(Member::number).orElse(Member.NO_NUMBER);
        return member.withNumber(number == Member.NO_NUMBER ? ++highest : number);
    }

    private boolean isContinuedBy(Member old, Member now) {
        if (!old.name().equals(now.name()) && !old.key().equals(now.key())) {
            return false;
        }
        if (old.has(Attribute.FIXED) && now.has(Attribute.FIXED) && old.number() != now.number()) {
            return false;
        }
        return (old.has(Attribute.REMOVED) && old.type().equals(now.type()))
                || TypeNames.inProtobuf(TypeNames.anonymous(old, match.oldSection))
                        .equals(TypeNames.inProtobuf(TypeNames.anonymous(now, match.newSection)));
    }
}
