package io.doudou.contract;

import io.doudou.contract.Break.Direction;
import io.doudou.contract.Use.Role;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;

/** Finds the breaks among the members of one operation or type. */
final class MemberComparison {

    private final Match match;
    private final Matching all;
    private final Consumer<Break> breaks;

    MemberComparison(Match match, Matching all, Consumer<Break> breaks) {
        this.match = match;
        this.all = all;
        this.breaks = breaks;
    }

    void compare() {
        var members = MemberPairs.of(match);
        members.pairs().forEach(pair -> compare(pair.before(), pair.after()));
        members.removed().forEach(this::removed);
        members.added().forEach(this::added);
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
        } else {
            retyped(
                    old,
                    now,
                    direction(
                            TypeNames.reads(newType, oldType), TypeNames.reads(oldType, newType)));
        }
        compareAttribute(old, now, Attribute.ENCODING);
        compareAttribute(old, now, Attribute.KEY);
        compareLimits(old, now);
    }

    private static Direction direction(boolean newReadsOld, boolean oldReadsNew) {
        return newReadsOld == oldReadsNew
                ? Direction.BOTH
                : newReadsOld ? Direction.OLD_READERS : Direction.NEW_READERS;
    }

    private void moved(Member old, Member now) {
        if (!MemberPairs.isBody(old) || !MemberPairs.isBody(now)) {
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
                    "Change the record of the body instead of the parameters, or add a new method",
                    Direction.BOTH);
        }
    }

    private void renamed(Member old, Member now) {
        boolean mattersInHttp =
                old.kind() != Member.Kind.PATH
                        && old.kind() != Member.Kind.BODY
                        && !old.key().equals(now.key());
        if (mattersInHttp || isProcedure()) {
            report(
                    old,
                    now,
                    "was renamed to " + now.name(),
                    Remedies.keepName(old),
                    Direction.BOTH);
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
            report(old, now, "may now be null", "", direction);
        } else {
            report(old, now, "may no longer be null", "Keep it @Nullable or Optional", direction);
        }
    }

    /** A required value may get a default, because all writers send it. */
    private void comparePresence(Member old, Member now) {
        if (old.has(Attribute.DEFAULT)
                || (old.has(Attribute.OPTIONAL) && now.has(Attribute.DEFAULT))) {
            compareAttribute(old, now, Attribute.DEFAULT);
        } else if (old.has(Attribute.OPTIONAL) && !now.has(Attribute.OPTIONAL)) {
            report(old, now, "is now required", "Keep it optional", Direction.NEW_READERS);
        } else if (!old.has(Attribute.OPTIONAL)
                && now.has(Attribute.OPTIONAL)
                && !now.has(Attribute.DEFAULT)
                && now.kind() != Member.Kind.COLUMN) {
            report(old, now, "may now be left out", "", Direction.OLD_READERS);
        }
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
                            : "If one type has replaced two, keep them apart";
            report(old, now, change, remedy, Direction.BOTH);
        }
    }

    private void compareAttribute(Member old, Member now, Attribute attribute) {
        if (!Objects.equals(old.attributes().get(attribute), now.attributes().get(attribute))) {
            report(
                    old,
                    now,
                    attribute.change(old.attributes(), now.attributes()),
                    Remedies.keep(attribute, old.get(attribute)),
                    Direction.BOTH);
        }
    }

    private void compareLimits(Member old, Member now) {
        var before = old.get(Attribute.LIMITS);
        var after = now.get(Attribute.LIMITS);
        if (before.equals(after)) {
            return;
        }
        boolean isColumn = old.kind() == Member.Kind.COLUMN;
        var uses = isColumn ? match.uses(old) : validatedUses(old);
        if (!uses.isEmpty()) {
            // A column without a size has that of the database.
            var direction =
                    isColumn && (before.isEmpty() || after.isEmpty())
                            ? Direction.BOTH
                            : direction(
                                    Limits.accepts(after, before), Limits.accepts(before, after));
            var change = Attribute.LIMITS.change(old.attributes(), now.attributes());
            report(old, now, change, "", direction, uses);
        }
    }

    /** Responses and JSON columns are read without constraints. */
    private List<Use> validatedUses(Member member) {
        return match.uses(member).stream()
                .filter(use -> use.role() == Role.REQUEST || use.role() == Role.EVENT)
                .toList();
    }

    /** New readers drop what old writers send, and old readers miss it. */
    private void removed(Member old) {
        var direction = old.kind().isAlternative() ? Direction.NEW_READERS : Direction.BOTH;
        report(old, old, "was removed", "Keep it until nothing uses it", direction);
    }

    private void added(Member now) {
        boolean isParameter = match.after.kind() == Block.Kind.METHOD;
        var owner =
                match.before.members().stream()
                        .filter(each -> losesNumberTo(each, now))
                        .findFirst();
        if (owner.isPresent()) {
            var change =
                    "has the number %s of the removed %s"
                            .formatted(now.number(), owner.get().name());
            report(now, now, change, "Choose another number", Direction.BOTH);
        } else if (now.kind().isAlternative()) {
            report(now, now, "is new", "", Direction.OLD_READERS);
        } else if (now.kind() == Member.Kind.FAILS) {
            report(now, now, "have another form", "", Direction.BOTH);
        } else if (!now.has(Attribute.OPTIONAL) || now.has(Attribute.KEY)) {
            report(
                    now,
                    now,
                    "is new and required",
                    Remedies.makeOptional(now),
                    isParameter ? Direction.BOTH : Direction.NEW_READERS);
        } else if (isParameter) {
            report(
                    now,
                    now,
                    "is a new parameter",
                    "They would run the call without it; if that does harm, add a new method"
                            + " instead",
                    Direction.OLD_READERS);
        } else {
            addedOptional(now);
        }
    }

    private static boolean losesNumberTo(Member old, Member now) {
        return old.has(Attribute.REMOVED)
                && old.number() != Member.NO_NUMBER
                && old.number() == now.number()
                && !old.name().equals(now.name());
    }

    private void addedOptional(Member now) {
        var earlier =
                match.before.members().stream().filter(each -> losesNameTo(each, now)).findFirst();
        if (earlier.isPresent()) {
            var change =
                    "has the name of the removed %s %s"
                            .formatted(earlier.get().type(), earlier.get().name());
            report(now, now, change, "Choose another", Direction.NEW_READERS);
        } else if (match.before.attributes().containsKey(Attribute.CLOSED)
                && !validatedUses(now).isEmpty()) {
            var change = "is new in a record that refuses unknown members";
            report(now, now, change, "", Direction.OLD_READERS, validatedUses(now));
        } else if (now.kind() == Member.Kind.FIELD) {
            addedField(now);
        }
    }

    private void addedField(Member now) {
        var similar =
                match.before.present().values().stream()
                        .filter(each -> letters(each).equals(letters(now)))
                        .findFirst();
        if (similar.isPresent()) {
            report(
                    now,
                    now,
                    "is new, and can be read as " + similar.get().name(),
                    "Choose another name",
                    Direction.OLD_READERS);
        } else if (match.isInSet()) {
            report(
                    now,
                    now,
                    "is new, so elements of a set may differ only in it",
                    "",
                    Direction.OLD_READERS);
        } else if (!now.type().startsWith("change<")) {
            checkWriteBack(now);
        }
    }

    /** Readers accept a name in other styles too: {@code user_id} for {@code userId}. */
    private static String letters(Member member) {
        return member.name().replace("_", "").toLowerCase(Locale.ROOT);
    }

    private static boolean losesNameTo(Member old, Member now) {
        return old.name().equals(now.name())
                && !old.type().equals(Member.UNKNOWN_TYPE)
                && !TypeNames.nonNull(old.type()).equals(TypeNames.nonNull(now.type()));
    }

    /**
     * An old caller that gets a record from one method and passes it to another drops the member.
     */
    private void checkWriteBack(Member now) {
        var uses = all.usesInService(match);
        var reads = uses.stream().filter(use -> use.role() == Role.RESPONSE).toList();
        for (var use : uses) {
            var operation = use.operation();
            if (use.role() == Role.REQUEST
                    && reads.stream().anyMatch(read -> !read.operation().equals(operation))) {
                var change =
                        "is new, and is erased by a caller that reads the record"
                                + " without it and passes that to "
                                + operation;
                var remedy = "Let %s keep the stored value when it is absent".formatted(operation);
                report(now, now, change, remedy, Direction.OLD_READERS, reads);
                return;
            }
        }
    }

    private void report(Member old, Member now, String change, String remedy, Direction direction) {
        report(old, now, change, remedy, direction, match.uses(old));
    }

    private void report(
            Member old,
            Member now,
            String change,
            String remedy,
            Direction direction,
            List<Use> uses) {
        breaks.accept(
                new Break(name(old), change, remedy, direction, uses, match.location(now.name())));
    }

    private String name(Member member) {
        return match.after.name() + "." + member.label();
    }
}
