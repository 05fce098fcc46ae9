package io.doudou.codec;

/** The origin of a document, which decides how strictly it is read. */
enum Origin {
    /** Constraints are checked, and unknown enum constants are refused. */
    REQUEST,
    /** Unknown enum constants are refused. */
    STORAGE,
    /** Unknown enum constants become the fallback of an open enum. */
    RESPONSE;

    boolean checksConstraints() {
        return this == REQUEST;
    }
}
