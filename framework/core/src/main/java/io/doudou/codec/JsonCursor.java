package io.doudou.codec;

import com.fasterxml.jackson.core.JsonToken;

import io.doudou.fault.Problem;
import io.doudou.fault.Problems;
import io.doudou.memory.Meter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The position in one document, which records what is wrong or unknown there. Each problem gets the
 * path of the current value. Not thread-safe.
 */
sealed class JsonCursor permits FormCursor {

    private final Tokens tokens;
    private final String name;
    private final Problems problems;
    private final Origin origin;
    private final CoercionMode mode;

    /** The number of problems before the last value; when there are more now, it has one. */
    private int problemsBeforeValue;

    /** The number of skipped members and unknown constants. */
    private int unknownCount;

    /** The number of values that their Java types do not hold as they were written. */
    private int inexactCount;

    /** The number of those that a {@link Remainder} keeps. */
    private int keptCount;

    /** The number of members of the last object that matched a field. */
    private int knownMembers;

    /** See {@link JsonCodec#exactNumbers}. */
    private boolean hasExactNumbers;

    /** See {@link NonFinite}. */
    private boolean allowsNonFinite;

    /** See {@link JsonCodec#forRequests}. Events have the origin of requests, but not this mark. */
    private boolean isRequestBody;

    /** See {@link ProtobufNumbers}. */
    private boolean takesProtobufNumbers;

    private boolean isPart;

    /** The first warning about a part, which counts only if its reading is chosen. */
    private @Nullable Runnable warning;

    /** See {@link UnknownConstants}; null if they are refused. */
    private @Nullable Consumer<String> droppedConstants;

    /** The offset of the last string in whose place the codec would have taken a null. */
    private int optionalStart = -1;

    JsonCursor(Tokens tokens, String name, Problems problems, Origin origin, CoercionMode mode) {
        this.tokens = tokens;
        this.name = name;
        this.problems = problems;
        this.origin = origin;
        this.mode = mode;
    }

    /**
     * Advances to the first token of a document.
     *
     * @param name the beginning of all paths
     */
    static JsonCursor begin(
            Tokens tokens, String name, Problems problems, Origin origin, CoercionMode mode) {
        tokens.next();
        return mode == CoercionMode.TEXTS
                ? new FormCursor(tokens, name, problems, origin)
                : new JsonCursor(tokens, name, problems, origin, mode);
    }

    /** Begins to read a part of this document again, by the same rules. */
    final JsonCursor beginPart(Tokens part, String path, Problems found) {
        var cursor = begin(part, path, found, origin, mode);
        cursor.hasExactNumbers = hasExactNumbers;
        cursor.allowsNonFinite = allowsNonFinite;
        cursor.isRequestBody = isRequestBody;
        cursor.droppedConstants = droppedConstants;
        cursor.takesProtobufNumbers = takesProtobufNumbers;
        cursor.isPart = true;
        return cursor;
    }

    /** Logs a warning, if there is one; in a part, leaves that to the {@link Trial}. */
    final void warn(@Nullable Runnable log) {
        if (isPart) {
            warning = warning == null ? log : warning;
        } else if (log != null) {
            log.run();
        }
    }

    final @Nullable Runnable warning() {
        return warning;
    }

    final void takeProtobufNumbers() {
        takesProtobufNumbers = true;
    }

    final boolean takesProtobufNumbers() {
        return takesProtobufNumbers;
    }

    final void markAsRequestBody() {
        isRequestBody = true;
    }

    final boolean isRequestBody() {
        return isRequestBody;
    }

    final void allowDroppedConstants(Consumer<String> listener) {
        droppedConstants = listener;
    }

    /** Whether the unknown constant here may be read as null, which is then reported. */
    final boolean dropsConstant() {
        if (droppedConstants == null || tokens.start() != optionalStart || tokens.isInArray()) {
            return false;
        }
        droppedConstants.accept(path());
        return true;
    }

    final void allowNonFinite() {
        allowsNonFinite = true;
    }

    /** Whether NaN or infinity is here, and is allowed. */
    final boolean isAtNonFinite() {
        return allowsNonFinite && isAt(JsonToken.VALUE_STRING) && NonFinite.isName(tokens.text());
    }

    final void useExactNumbers() {
        hasExactNumbers = true;
    }

    final boolean hasExactNumbers() {
        return hasExactNumbers;
    }

    /** Whether the document's budget allows reading a part again; records a problem if not. */
    final boolean mayReread(byte[] part) {
        boolean isAllowed = tokens.chargeReread(part.length);
        if (!isAllowed) {
            problem("has too many nested objects without a discriminator");
        }
        return isAllowed;
    }

    final Tokens tokens() {
        return tokens;
    }

    final Meter meter() {
        return tokens.meter();
    }

    final Origin origin() {
        return origin;
    }

    final CoercionMode mode() {
        return mode;
    }

    final boolean isTolerant() {
        return mode == CoercionMode.TOLERANT;
    }

    final Problems problems() {
        return problems;
    }

    final String path() {
        return tokens.path(name);
    }

    final boolean isAt(JsonToken token) {
        return tokens.current() == token;
    }

    final boolean isAtBlankString() {
        return isAt(JsonToken.VALUE_STRING) && tokens.text().isBlank();
    }

    /** Whether there is no value here. */
    boolean isAtNone() {
        return isAt(JsonToken.VALUE_NULL);
    }

    /** Whether the document omits the member that is being read; only a form can. */
    boolean isAtOmittedMember() {
        return false;
    }

    /** See {@link JsonReader#takeNull}. */
    boolean takeNull() {
        beginValue();
        if (droppedConstants != null && isAt(JsonToken.VALUE_STRING)) {
            optionalStart = tokens.start();
        }
        return isAt(JsonToken.VALUE_NULL);
    }

    /** See {@link JsonReader#refuseNull}. */
    void refuseNull() {
        beginValue();
        check(!isAt(JsonToken.VALUE_NULL), "must not be null");
    }

    /** Makes the value that begins here the subject of the next {@link #check}. */
    final void beginValue() {
        problemsBeforeValue = problems.count();
    }

    /** Makes a list or object the subject of the next {@link #check}, after its contents. */
    final void endValue(int problemsBefore) {
        problemsBeforeValue = problemsBefore;
    }

    /** See {@link JsonReader#check}. */
    final void check(boolean holds, String rule) {
        if (!holds && origin.checksConstraints() && problems.count() == problemsBeforeValue) {
            problem(rule);
            // The next check of the same value counts, too.
            beginValue();
        }
    }

    /** Whether the last value was read without a problem. */
    final boolean isValueSound() {
        return problems.count() == problemsBeforeValue;
    }

    /** See {@link JsonReader#validate}. */
    final <T> void validate(@Nullable T value, Function<T, List<Problem>> validator) {
        if (value != null
                && origin.checksConstraints()
                && problems.count() == problemsBeforeValue) {
            for (var each : validator.apply(value)) {
                if (each.name().isEmpty()) {
                    problem(each.detail());
                } else {
                    problems.add(path() + each.name(), each.detail());
                }
            }
            beginValue();
        }
    }

    /** Records a problem with the current value. */
    void problem(String detail) {
        // Further problems are only counted, and need no path.
        problems.add(problems.count() < Problems.PROBLEMS_MAX ? path() : name, detail);
    }

    /** Records that the current object lacks a member, or what else is wrong with that member. */
    final void problemWith(String member, String detail) {
        problems.add(path() + "." + member, detail);
    }

    /** Records that the value is not of the expected type, skips it, and returns a placeholder. */
    final <T extends @Nullable Object> T mismatch(String expected, T placeholder) {
        if (isAtOmittedMember()) {
            problem("is required");
        } else {
            problem(isAt(JsonToken.VALUE_NULL) ? "must not be null" : "must be " + expected);
            tokens.skip();
        }
        return placeholder;
    }

    /** Null: the placeholder after a problem, or for a dropped constant. */
    @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"})
    static <T extends @Nullable Object> T placeholder() {
        return null;
    }

    /** How much of the document the codec did not know; the less, the better the codec fits. */
    final int unknownCount() {
        return unknownCount;
    }

    final void countUnknown(int count) {
        unknownCount += count;
    }

    /** Counts a value that was coerced or rounded. */
    final void countInexact() {
        inexactCount++;
    }

    /** The number of inexact values that no remainder keeps. */
    final int inexactCount() {
        return inexactCount - keptCount;
    }

    /** The number of all inexact values; the less, the better the codec fits. */
    final int inexactTotal() {
        return inexactCount;
    }

    /**
     * Marks the values since an earlier {@link #inexactCount} as kept, so that enclosing records do
     * not keep them again; returns whether there are any.
     */
    final boolean keepInexactSince(int before) {
        int more = inexactCount() - before;
        keptCount += more;
        return more > 0;
    }

    final void endObject(int known) {
        knownMembers = known;
    }

    /** How many members of the object that ended last matched a field. */
    final int knownMembers() {
        return knownMembers;
    }
}
