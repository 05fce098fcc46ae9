package io.doudou.codec.binary;

import io.doudou.api.Internal;
import io.doudou.codec.FieldShape;

/** The meaning of a value that JSON leaves out, which depends on the program that wrote it. */
@Internal
public enum OmittedValue {
    /** Programs of go-micro and protobuf's libraries write a zero by leaving it out. */
    ZERO,
    /** An unknown program may do so too; but a declared default comes first, as on a route. */
    DEFAULT_OR_ZERO,
    /** A Doudou program writes its zeros, so it does not have the value. */
    ABSENT,
    /** An unknown sender of events does not have it either, but may spell names in its own way. */
    DEFAULT_OR_ABSENT;

    boolean hasZeros() {
        return this == ZERO || this == DEFAULT_OR_ZERO;
    }

    boolean isZero(FieldShape field) {
        return switch (this) {
            case ZERO -> field.hasZero();
            case DEFAULT_OR_ZERO -> field.hasZero() && !field.hasDefault();
            case ABSENT, DEFAULT_OR_ABSENT -> false;
        };
    }
}
