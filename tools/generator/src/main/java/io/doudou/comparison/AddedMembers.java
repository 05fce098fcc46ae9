package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.comparison.Break.Effect;
import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Member;
import io.doudou.contract.TypeNames;
import io.doudou.contract.Use;
import io.doudou.contract.Use.Role;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Judges the members that an operation or a type has gained. */
final class AddedMembers {

    private final Match match;
    private final WriteBack writeBack;
    private final MemberBreaks found;
    private final Consumer<Break> breaks;

    AddedMembers(Match match, Matching all, Consumer<Break> breaks) {
        this.match = match;
        this.writeBack = new WriteBack(match, all);
        this.found = new MemberBreaks(match);
        this.breaks = breaks;
    }

    void judge(MemberPairs members) {
        // While both are written, the value survives in the deprecated component.
        boolean areReplacements =
                members.added().size()
                        <= members.pairs().stream().filter(AddedMembers::isRetired).count();
        members.added().forEach(each -> judge(each, areReplacements));
    }

    private static boolean isRetired(MemberPairs.Pair pair) {
        return pair.after().has(Attribute.DEPRECATED) && !pair.before().has(Attribute.DEPRECATED);
    }

    private void judge(Member now, boolean isReplacement) {
        var owner = earlier(each -> losesNumberTo(each, now));
        if (owner.isPresent()) {
            var change =
                    "has the number %s of the removed %s"
                            .formatted(now.number(), owner.get().name());
            report(now, change, "Choose another number", Direction.BOTH);
        } else if (now.kind().isAlternative()) {
            alternative(now);
        } else if (now.kind() == Member.Kind.FAILS) {
            report(now, "have another form", "", Direction.BOTH);
        } else if (!now.has(Attribute.OPTIONAL) || now.has(Attribute.KEY)) {
            var direction =
                    match.after.kind() == Block.Kind.METHOD
                            ? Direction.BOTH
                            : Direction.NEW_READERS;
            report(now, "is new and required", Remedies.makeOptional(now), direction);
        } else if (isNeverAbsent(now)) {
            var change = "is new, and gRPC and go-micro send an empty message in its place";
            var remedy = "Make it a record with only optional components" + Remedies.HTTP_ONLY;
            report(now, change, remedy, Direction.NEW_READERS);
        } else if (match.after.kind() == Block.Kind.METHOD) {
            report(now, "is a new parameter", "", Direction.OLD_READERS);
        } else {
            optional(now, isReplacement);
        }
    }

    /** Whether it is the whole message of a procedure, and cannot be read from an empty one. */
    private boolean isNeverAbsent(Member now) {
        return now.kind() == Member.Kind.TAKES
                && match.hasRules()
                && match.before.has(Attribute.PROCEDURE)
                && match.after.has(Attribute.PROCEDURE)
                && match.newSection
                        .type(TypeNames.nonNull(now.type()))
                        .filter(AddedMembers::mayBeEmpty)
                        .isEmpty();
    }

    private static boolean mayBeEmpty(Block type) {
        return type.kind() == Block.Kind.RECORD
                && type.present().values().stream().allMatch(each -> each.has(Attribute.OPTIONAL));
    }

    private Optional<Member> earlier(Predicate<Member> isWanted) {
        return match.before.members().stream().filter(isWanted).findFirst();
    }

    private static boolean losesNumberTo(Member old, Member now) {
        return old.has(Attribute.REMOVED)
                && old.number() != Member.NO_NUMBER
                && old.number() == now.number()
                && !old.name().equals(now.name());
    }

    private void alternative(Member now) {
        var unknown = found.of(now, "is new", "", Direction.OLD_READERS);
        if (!match.before.has(Attribute.FALLBACK) || !match.mayFallBack()) {
            breaks.accept(unknown);
        } else if (now.kind() == Member.Kind.SUBTYPE) {
            // The record for unknown subtypes keeps all members, but no request is read into it.
            breaks.accept(MemberBreaks.only(unknown, Role.REQUEST));
        } else if (!match.before.get(Attribute.FALLBACK).isEmpty()) {
            writeBack
                    .ofSameType()
                    .ifPresentOrElse(write -> overwritten(now, write), () -> readAsFallback(now));
        }
    }

    /** The program has chosen the fallback, so the order of deployment is advice. */
    private void readAsFallback(Member constant) {
        var change =
                "is new, and an old node runs a call with it as %s"
                        .formatted(match.before.get(Attribute.FALLBACK));
        var misread = found.of(constant, change, "", Direction.OLD_READERS);
        breaks.accept(MemberBreaks.only(misread, Role.REQUEST).with(Effect.TOLERATED));
    }

    private void overwritten(Member constant, Use write) {
        var change =
                "is new, and becomes %s for a caller that reads it and passes that to %s"
                        .formatted(match.before.get(Attribute.FALLBACK), write.operation());
        erased(constant, change, "", write, Effect.ERASED);
    }

    private void optional(Member now, boolean isReplacement) {
        var namesake = earlier(each -> losesNameTo(each, now));
        if (namesake.isPresent()) {
            var change =
                    "has the name of the removed %s %s"
                            .formatted(namesake.get().type(), namesake.get().name());
            // Only the new version could read what the removed one has left behind.
            report(now, change, "Choose another", Direction.NEW_READERS);
        } else if (now.kind() == Member.Kind.FIELD) {
            refusedByOldReaders(now);
            // A caller drops a deprecated value before its service does.
            boolean mayBeErased = isReplacement || now.has(Attribute.DEPRECATED);
            if (!mayBeErased && !now.isReadOnly() && !now.type().startsWith("change<")) {
                checkWriteBack(now);
            }
        }
    }

    private static boolean losesNameTo(Member old, Member now) {
        return old.name().equals(now.name())
                && !old.type().equals(Member.UNKNOWN_TYPE)
                && !TypeNames.nonNull(old.type()).equals(TypeNames.nonNull(now.type()));
    }

    private void refusedByOldReaders(Member now) {
        var similar =
                earlier(each -> !each.has(Attribute.REMOVED) && letters(each).equals(letters(now)));
        if (similar.isPresent()) {
            var change = "is new, and can be read as " + similar.get().name();
            report(now, change, "Choose another name", Direction.OLD_READERS);
        } else if (match.isInSet() && !keepsOtherMembers()) {
            var change = "is new, so elements of a set may differ only in it";
            report(now, change, "", Direction.OLD_READERS);
        } else if (match.before.has(Attribute.CLOSED)) {
            var change = "is new in a record that refuses unknown members";
            breaks.accept(
                    MemberBreaks.whereValidated(found.of(now, change, "", Direction.OLD_READERS)));
        } else if (!keepsOtherMembers() || now.hasNonZeroDefault()) {
            // An old node would run the call without it.
            breaks.accept(
                    MemberBreaks.only(
                            found.of(now, "is new", "", Direction.OLD_READERS), Role.REQUEST));
        }
    }

    /** Readers accept a name in other styles too: {@code user_id} for {@code userId}. */
    private static String letters(Member member) {
        return member.name().replace("_", "").toLowerCase(Locale.ROOT);
    }

    private boolean keepsOtherMembers() {
        return match.before.present().values().stream()
                .anyMatch(each -> each.isFlattened() && each.type().startsWith("map<any"));
    }

    private void checkWriteBack(Member now) {
        var same = writeBack.ofSameType();
        if (same.isPresent() && keepsOtherMembers()) {
            return;
        }
        same.or(() -> writeBack.ofOtherType(now))
                .ifPresent(write ->
                        erased(now, write, same.isPresent() ? Effect.ERASED : Effect.REPLACED));
    }

    private void erased(Member now, Use write, Effect effect) {
        var change =
                "is new, and is erased by a caller that passes the record without it to "
                        + write.operation();
        var remedy =
                "Make it a Change, or let %s keep the stored value when it is absent"
                        .formatted(write.operation());
        erased(now, change, remedy, write, effect);
    }

    /** The harm begins with an old caller as a reader, and concerns those that use the write. */
    private void erased(Member now, String change, String remedy, Use write, Effect effect) {
        var caller = new Use(Role.RESPONSE, write.javaName(), write.service(), write.operation());
        breaks.accept(
                found.of(now, change, remedy, Direction.OLD_READERS)
                        .with(effect)
                        .with(List.of(caller)));
    }

    private void report(Member now, String change, String remedy, Direction direction) {
        breaks.accept(found.of(now, change, remedy, direction));
    }
}
