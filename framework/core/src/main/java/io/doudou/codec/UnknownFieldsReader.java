package io.doudou.codec;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * Collects the {@link UnknownFields} of one JSON object. Only the outermost message is merged, so
 * that nested ones are not converted once for each level. Not thread-safe.
 */
final class UnknownFieldsReader {

    private final @Nullable UnknownFieldsReader outer;
    private UnknownFields fields = UnknownFields.NONE;
    private boolean hasDroppedMember;
    private boolean hasNestedMerge;

    UnknownFieldsReader(@Nullable UnknownFieldsReader outer) {
        this.outer = outer;
    }

    @Nullable UnknownFieldsReader outer() {
        return outer;
    }

    /** At the name of a member that is no field: reads its value if it has the unknown fields. */
    boolean take(String name, JsonCursor cursor) {
        if (!name.equals(UnknownFields.MEMBER)) {
            hasDroppedMember = true;
            return false;
        }
        if (!fields.isEmpty()) {
            cursor.problem("must not appear twice in the object");
        }
        cursor.tokens().next();
        fields =
                Objects.requireNonNullElse(
                        JsonScalars.scalar(cursor, Scalar.UNKNOWN_FIELDS), fields);
        return true;
    }

    UnknownFields fields() {
        return fields;
    }

    boolean needsMerge() {
        return hasDroppedMember || hasNestedMerge || !fields.isEmpty();
    }

    <T> T merge(MessageMerge<T> merge, T record) {
        if (hasDroppedMember) {
            merge.warnOfUnknownMember();
        }
        if (!merge.knowsAnyOf(fields) && !hasNestedMerge) {
            return record;
        }
        if (outer == null) {
            return merge.merged(record);
        }
        outer.hasNestedMerge = true;
        return record;
    }
}
