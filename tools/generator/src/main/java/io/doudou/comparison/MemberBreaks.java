package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.contract.Member;
import io.doudou.contract.Use.Role;

import java.util.List;

/** Describes the breaks at the members of one operation or type. */
record MemberBreaks(Match match) {

    /** A break in all uses of a member. */
    Break of(Member member, String change, String remedy, Direction direction) {
        return of(member, member, change, remedy, direction);
    }

    Break of(Member old, Member now, String change, String remedy, Direction direction) {
        var name = match.after.name() + "." + old.label();
        return new Break(
                name, change, remedy, direction, match.uses(old), match.location(now.name()));
    }

    /** The break in those uses that check constraints: responses and JSON columns do not. */
    static Break whereValidated(Break found) {
        return only(found, Role.REQUEST, Role.EVENT);
    }

    static Break only(Break found, Role... roles) {
        return found.with(
                found.uses().stream().filter(use -> List.of(roles).contains(use.role())).toList());
    }
}
