package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.comparison.Break.Effect;
import io.doudou.contract.Attribute;
import io.doudou.contract.Defaults;
import io.doudou.contract.Member;
import io.doudou.contract.TypeNames;
import io.doudou.contract.Use;
import io.doudou.contract.Use.Role;
import io.doudou.contract.Words;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the breaks among the members of one operation or type. */
final class MemberComparison {

    private final Match match;
    private final Matching all;
    private final MemberBreaks found;
    private final Consumer<Break> breaks;

    MemberComparison(Match match, Matching all, Consumer<Break> breaks) {
        this.match = match;
        this.all = all;
        this.found = new MemberBreaks(match);
        this.breaks = breaks;
    }

    void compare() {
        var members = MemberPairs.of(match);
        members.pairs().forEach(pair -> compare(pair.before(), pair.after()));
        members.removed().forEach(this::removed);
        new AddedMembers(match, all, breaks).judge(members);
    }

    private void compare(Member old, Member now) {
        if (old.kind() != now.kind()) {
            moved(old, now);
        } else if (!old.name().equals(now.name())) {
            renamed(old, now);
        }
        var oldType = TypeNames.anonymous(old, match.oldSection);
        var newType = TypeNames.anonymous(now, match.newSection);
        if (oldType.equals(newType)) {
            comparePresence(old, now);
            compareNumbers(old, now);
            compareNulls(old, now);
        } else {
            boolean newReadsOld = reads(now, newType, oldType);
            retyped(old, now, direction(newReadsOld, reads(old, oldType, newType)));
            if (newReadsOld) {
                compareWidenedDefault(old, now);
            }
        }
        compareEncodings(old, now);
        compareAttribute(old, now, Attribute.KEY);
        compareLimits(old, now);
    }

    /** In a URL or a header every value is text, unless gRPC or go-micro carry it too. */
    private boolean reads(Member member, String reader, String writer) {
        boolean isText =
                !isProcedure()
                        && Set.of(
                                        Member.Kind.QUERY,
                                        Member.Kind.PATH,
                                        Member.Kind.HEADER,
                                        Member.Kind.COOKIE)
                                .contains(member.kind());
        return TypeNames.reads(reader, writer) || (isText && TypeNames.readsAsText(reader, writer));
    }

    private static Direction direction(boolean newReadsOld, boolean oldReadsNew) {
        return newReadsOld == oldReadsNew
                ? Direction.BOTH
                : newReadsOld ? Direction.OLD_READERS : Direction.NEW_READERS;
    }

    private void moved(Member old, Member now) {
        if (!old.isBody() || !now.isBody()) {
            var change =
                    "moved from the %s to the %s"
                            .formatted(Words.of(old.kind()), Words.of(now.kind()));
            report(old, now, change, "Add a new method instead", Direction.BOTH);
        } else if (isProcedure()) {
            var change = old.kind() == Member.Kind.TAKES ? "is no longer" : "is now";
            report(
                    old,
                    now,
                    change + " the whole message in gRPC and go-micro",
                    "Change the record of the body instead of the parameters, or add a new method"
                            + Remedies.HTTP_ONLY,
                    Direction.BOTH);
        }
    }

    private void renamed(Member old, Member now) {
        boolean mattersInHttp =
                old.kind() != Member.Kind.PATH
                        && old.kind() != Member.Kind.BODY
                        && !old.key().equals(now.key());
        if (mattersInHttp || isProcedure()) {
            // A variable of a path and a body are known by their place.
            boolean isLikely = !mattersInHttp || new MemberPairs.Pair(old, now).hasSimilarNames();
            var change = (isLikely ? Break.RENAMED : Break.REPLACED).formatted(now.name());
            report(old, now, change, Remedies.keepName(old), Direction.BOTH);
        }
    }

    private boolean isProcedure() {
        return !match.before.get(Attribute.PROCEDURE).isEmpty();
    }

    private void retyped(Member old, Member now, Direction direction) {
        if (!TypeNames.nonNull(old.type()).equals(TypeNames.nonNull(now.type()))) {
            report(
                    old,
                    now,
                    "changed from %s to %s".formatted(old.type(), now.type()),
                    Remedies.keepType(old),
                    direction);
        } else if (old.type().equals(now.type())) {
            var change =
                    "changed from %s to %s"
                            .formatted(
                                    TypeNames.anonymous(old, match.oldSection),
                                    TypeNames.anonymous(now, match.newSection));
            report(old, now, change, Remedies.keepType(old), direction);
        } else if (now.type().endsWith("?")) {
            reportPresence(old, now, "may now be null", "", direction);
        } else {
            reportPresence(
                    old, now, "may no longer be null", "Keep it @Nullable or Optional", direction);
        }
    }

    /** A required value may get a default, because all writers send it. */
    private void comparePresence(Member old, Member now) {
        if (old.has(Attribute.DEFAULT)
                || (old.has(Attribute.OPTIONAL) && now.has(Attribute.DEFAULT))) {
            changedDefault(old, now).ifPresent(breaks);
        } else if (old.has(Attribute.OPTIONAL) && !now.has(Attribute.OPTIONAL)) {
            reportPresence(old, now, "is now required", "Keep it optional", Direction.NEW_READERS);
        } else if (!old.has(Attribute.OPTIONAL)
                && now.has(Attribute.OPTIONAL)
                && !now.has(Attribute.DEFAULT)
                && now.kind() != Member.Kind.COLUMN) {
            reportPresence(old, now, "may now be left out", "", Direction.OLD_READERS);
        }
    }

    /** A request may get a wider type, but a caller that leaves the value out means the default. */
    private void compareWidenedDefault(Member old, Member now) {
        if (match.hasRules() && old.has(Attribute.DEFAULT) && !old.has(Attribute.DEPRECATED)) {
            changedDefault(old, now)
                    .map(each -> MemberBreaks.only(each, Role.REQUEST))
                    .ifPresent(breaks);
        }
    }

    private Optional<Break> changedDefault(Member old, Member now) {
        return Defaults.areEqual(old, now)
                ? Optional.empty()
                : Optional.of(changed(old, now, Attribute.DEFAULT));
    }

    private void compareNumbers(Member old, Member now) {
        if (old.key().equals(now.key())
                && old.number() != now.number()
                && old.number() != Member.NO_NUMBER
                && now.number() != Member.NO_NUMBER) {
            var change =
                    "changed its number in protobuf from %s to %s"
                            .formatted(old.number(), now.number());
            var remedy =
                    now.has(Attribute.FIXED)
                            ? "Keep the number in the .proto file"
                            : "If one type has replaced two, keep them apart" + Remedies.HTTP_ONLY;
            report(old, now, change, remedy, Direction.BOTH);
        }
    }

    private void compareAttribute(Member old, Member now, Attribute attribute) {
        if (!Objects.equals(old.attributes().get(attribute), now.attributes().get(attribute))) {
            breaks.accept(changed(old, now, attribute));
        }
    }

    private Break changed(Member old, Member now, Attribute attribute) {
        var change = attribute.change(old.attributes(), now.attributes());
        var remedy = Remedies.keep(attribute, old.get(attribute));
        return found.of(old, now, change, remedy, Direction.BOTH);
    }

    private void compareLimits(Member old, Member now) {
        if (Limits.areEqual(old, now)) {
            return;
        }
        var change = Attribute.LIMITS.change(old.attributes(), now.attributes());
        var direction = direction(Limits.accepts(now, old), Limits.accepts(old, now));
        if (old.kind() != Member.Kind.COLUMN) {
            breaks.accept(MemberBreaks.whereValidated(found.of(old, now, change, "", direction)));
        } else if (old.get(Attribute.LIMITS).isEmpty() || now.get(Attribute.LIMITS).isEmpty()) {
            // A column without a size has that of the database.
            report(old, now, change, "", Direction.BOTH);
        } else {
            // Old nodes read a longer value, and only refuse to write it.
            var effect = direction == Direction.OLD_READERS ? Effect.TOLERATED : Effect.MISREAD;
            breaks.accept(found.of(old, now, change, "", direction).with(effect));
        }
    }

    private void compareEncodings(Member old, Member now) {
        var before = new ArrayList<>(old.encodings());
        var after = new ArrayList<>(now.encodings());
        before.removeAll(List.of(Member.READ_ONLY, Member.WRITE_ONLY));
        after.removeAll(List.of(Member.READ_ONLY, Member.WRITE_ONLY));
        before.removeIf(Conversions::isOne);
        after.removeIf(Conversions::isOne);
        if (!before.equals(after)) {
            compareAttribute(old, now, Attribute.ENCODING);
        } else if (old.kind() == Member.Kind.COLUMN) {
            compareConversions(old, now);
        } else if (!old.encodings().equals(now.encodings())) {
            var change = Attribute.ENCODING.change(old.attributes(), now.attributes());
            var uses =
                    match.uses().stream()
                            .filter(use -> old.travelsIn(use.role()) != now.travelsIn(use.role()));
            breaks.accept(found.of(old, now, change, "", Direction.BOTH).with(uses.toList()));
        }
    }

    private void compareConversions(Member old, Member now) {
        var before = Conversions.converter(old);
        var after = Conversions.converter(now);
        var recoded = Conversions.recoded(old, now);
        if (!before.equals(after)) {
            report(
                    old,
                    now,
                    "changed its converter from %s to %s".formatted(before, after),
                    "Use a new column, unless the stored values keep their meaning, as with a"
                            + " converter that was there before the defaults of 0.6.0",
                    Direction.BOTH);
        } else if (!recoded.isEmpty()) {
            report(
                    old,
                    now,
                    "changed the codes of " + String.join(", ", recoded),
                    "Keep each constant's code",
                    Direction.BOTH);
        }
    }

    private void compareNulls(Member old, Member now) {
        if (match.hasRules() && (refusesNullOf(old, now) || refusesNullOf(now, old))) {
            breaks.accept(
                    MemberBreaks.whereValidated(
                            now.has(Attribute.OMITS_NULL)
                                    ? found.of(
                                            old,
                                            now,
                                            "may no longer be sent as null",
                                            "Leave out @OmitNull",
                                            Direction.NEW_READERS)
                                    : found.of(
                                            old,
                                            now,
                                            "may now be sent as null",
                                            "Keep @OmitNull",
                                            Direction.OLD_READERS)));
        }
    }

    private static boolean refusesNullOf(Member writer, Member reader) {
        return !writer.has(Attribute.OMITS_NULL)
                && reader.has(Attribute.OMITS_NULL)
                && reader.get(Attribute.OMITS_NULL).isEmpty();
    }

    private void removed(Member old) {
        boolean isSent = match.uses(old).stream().anyMatch(use -> use.role() == Role.REQUEST);
        var gone = found.of(old, "was removed", Remedies.retire(old, isSent), removal(old));
        if (old.kind().isAlternative()) {
            boolean fallsBack =
                    old.kind() == Member.Kind.CONSTANT
                            && match.after.has(Attribute.FALLBACK)
                            && match.mayFallBack();
            breaks.accept(fallsBack ? gone.with(Effect.TOLERATED) : gone);
        } else if (match.after.has(Attribute.CLOSED) && isValidated(match.uses())) {
            breaks.accept(gone.with(match.uses()));
        } else if (!old.has(Attribute.OPTIONAL) || old.has(Attribute.KEY)) {
            breaks.accept(gone);
        } else {
            breaks.accept(gone.with(Effect.DROPPED).announced(old.has(Attribute.DEPRECATED)));
        }
    }

    /** Old readers miss a value. A subscriber may ignore one, but a service or a table may not. */
    private Direction removal(Member old) {
        if (old.kind().isAlternative()) {
            return Direction.NEW_READERS;
        }
        return !match.after.has(Attribute.CLOSED)
                        && match.uses(old).stream().allMatch(use -> use.role() == Role.EVENT)
                ? Direction.OLD_READERS
                : Direction.BOTH;
    }

    private static boolean isValidated(List<Use> uses) {
        return uses.stream()
                .anyMatch(use -> use.role() == Role.REQUEST || use.role() == Role.EVENT);
    }

    /** A deprecated value is still written while a reader requires it. */
    private void reportPresence(
            Member old, Member now, String change, String remedy, Direction direction) {
        var broken = found.of(old, now, change, remedy, direction);
        breaks.accept(
                old.has(Attribute.DEPRECATED) && now.has(Attribute.DEPRECATED)
                        ? broken.with(Effect.TOLERATED)
                                .announced(direction == Direction.OLD_READERS)
                        : broken);
    }

    private void report(Member old, Member now, String change, String remedy, Direction direction) {
        breaks.accept(found.of(old, now, change, remedy, direction));
    }
}
