package io.doudou.comparison;

import io.doudou.contract.Attribute;
import io.doudou.contract.Member;
import io.doudou.contract.TypeNames;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * The members of two matched blocks. If one is gone and one of its type is new, they are judged
 * together, because a rename would lose the value. Only similar names are called a rename.
 */
record MemberPairs(List<Pair> pairs, List<Member> removed, List<Member> added) {

    /** A shorter name is part of too many others. */
    private static final int PART_CHARS_MIN = 3;

    record Pair(Member before, Member after) {

        /** Whether one name contains the other, without case and separators. */
        boolean hasSimilarNames() {
            var old = letters(before);
            var now = letters(after);
            return old.equals(now)
                    || (Math.min(old.length(), now.length()) >= PART_CHARS_MIN
                            && (old.contains(now) || now.contains(old)));
        }

        private static String letters(Member member) {
            return member.name().replaceAll("[_-]", "").toLowerCase(Locale.ROOT);
        }
    }

    static MemberPairs of(Match match) {
        var members = new MemberPairs(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        var later = match.after.present();
        match.before
                .present()
                .forEach((key, old) -> {
                    var same = later.remove(key);
                    if (same == null) {
                        members.removed.add(old);
                    } else {
                        members.pairs.add(new Pair(old, same));
                    }
                });
        members.added.addAll(later.values());
        members.pair(MemberPairs::isMoved);
        members.pair(pair -> isRenamed(pair, match) && pair.hasSimilarNames());
        members.pair(pair -> isRenamed(pair, match));
        return members;
    }

    private void pair(Predicate<Pair> isSame) {
        for (var old : List.copyOf(removed)) {
            added.stream()
                    .map(each -> new Pair(old, each))
                    .filter(isSame)
                    .findFirst()
                    .ifPresent(pair -> {
                        pairs.add(pair);
                        removed.remove(old);
                        added.remove(pair.after());
                    });
        }
    }

    private static boolean isMoved(Pair pair) {
        return (pair.before().isBody() && pair.after().isBody())
                || (pair.before().kind().hasName()
                        && pair.before().name().equals(pair.after().name()));
    }

    private static boolean isRenamed(Pair pair, Match match) {
        return pair.before().kind() == pair.after().kind()
                && !isLeaving(pair.before(), match)
                && !isLeaving(pair.after(), match)
                && TypeNames.anonymous(pair.before(), match.oldSection)
                        .equals(TypeNames.anonymous(pair.after(), match.newSection));
    }

    /** A member that may go without a successor. */
    private static boolean isLeaving(Member member, Match match) {
        return member.has(Attribute.DEPRECATED) || match.uses(member).isEmpty();
    }
}
