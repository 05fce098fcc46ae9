package io.doudou.codec.layout;

import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ProcedureShape;
import io.doudou.fault.Malformed;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;

/**
 * Finds a field number for which each of two layouts has a name that the other lacks. The field was
 * renamed or replaced, and nothing tells which: matching by name would lose the value of a renamed
 * field, and matching by number would misread that of a replaced one.
 */
final class Renames {

    private record Pair(MessageShape theirs, MessageShape ours) {}

    private Renames() {}

    /**
     * @throws Malformed when there is such a field
     */
    static void refuse(ProcedureShape theirs, ProcedureShape ours) {
        var pending =
                new ArrayDeque<>(
                        List.of(
                                new Pair(theirs.request(), ours.request()),
                                new Pair(theirs.response(), ours.response())));
        var seen = new HashSet<>(pending);
        while (!pending.isEmpty()) {
            var pair = pending.remove();
            for (var field : pair.theirs().fields()) {
                var own = pair.ours().field(field.name());
                if (own == null) {
                    refuseIfRenamed(pair, field);
                } else if (own.kind() == FieldKind.MESSAGE && field.kind() == FieldKind.MESSAGE) {
                    var nested = new Pair(field.message(), own.message());
                    if (seen.add(nested)) {
                        pending.add(nested);
                    }
                }
            }
        }
    }

    /** The error has only the sender's own name, because the sender is not authenticated yet. */
    private static void refuseIfRenamed(Pair pair, FieldShape field) {
        int index = pair.ours().index(field.number());
        if (index >= 0
                && pair.theirs().form() == MessageShape.Form.RECORD
                && pair.ours().form() == MessageShape.Form.RECORD
                && pair.theirs().field(pair.ours().fields().get(index).name()) == null) {
            throw new Malformed(
                    "the sender's field %s, \"%s\", has another name in the receiver's version: keep the earlier name on the wire, as with @JsonName or @Query"
                            .formatted(field.number(), field.name()));
        }
    }
}
