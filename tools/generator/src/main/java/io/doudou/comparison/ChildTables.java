package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.comparison.Break.Effect;
import io.doudou.comparison.Matching.Operation;
import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Use;

import java.util.List;
import java.util.Optional;

/**
 * Judges the lists of children that a table has gained or lost. A node without a list leaves its
 * rows alone, so it can delete their owner only if the foreign key cascades.
 */
record ChildTables(Matching matching) {

    Optional<Break> added(Operation child) {
        if (child.block().has(Attribute.CASCADES) || predecessor(child).isPresent()) {
            return Optional.empty();
        }
        return owner(child)
                .filter(Match::hasRules)
                .map(owner ->
                        new Break(
                                child.block().name(),
                                "is new, and its rows keep their owner from being deleted",
                                "Give its foreign key the options \"on delete cascade\"",
                                Direction.OLD_READERS,
                                owner.uses(),
                                owner.location("")));
    }

    /** Empty unless it is a table of children whose owner is still there. */
    Optional<Break> removed(Operation child) {
        return owner(child).map(owner -> removed(child, owner));
    }

    private Break removed(Operation child, Match owner) {
        var successor = sibling(child, matching.added()).map(it -> it.block().name());
        var remedy =
                successor.isPresent()
                        ? Remedies.keepName(child.section()) + " on the child"
                        : "Keep the list until nothing uses its rows";
        boolean isLeftAlone = successor.isEmpty() && child.block().has(Attribute.CASCADES);
        return new Break(
                        child.block().name(),
                        successor.map(name -> "was renamed to " + name).orElse("was removed"),
                        remedy,
                        Direction.BOTH,
                        List.of(Use.of(child.section(), child.block())),
                        owner.location(""))
                .with(isLeftAlone ? Effect.DROPPED : Effect.MISREAD);
    }

    private Optional<Operation> predecessor(Operation child) {
        return sibling(child, matching.removed());
    }

    private static Optional<Operation> sibling(Operation child, List<Operation> others) {
        var owner = child.block().get(Attribute.OWNER);
        return others.stream()
                .filter(each -> each.block().get(Attribute.OWNER).equals(owner))
                .findFirst();
    }

    /** The owner's table, if both versions have it. */
    private Optional<Match> owner(Operation child) {
        return matching.matches().stream()
                .filter(each -> each.before.kind() == Block.Kind.ROW)
                .filter(each -> each.before.name().equals(child.block().get(Attribute.OWNER)))
                .findFirst();
    }
}
