package org.nonos.mesh.state.api;

/**
 * What came of a command or question that may be refused.
 *
 * @param <A> the answer where it is not
 */
public sealed interface Reply<A> {

    record Given<A>(A answer) implements Reply<A> {}

    /** Not done, or not known, and why, in one sentence for people. */
    record Refused<A>(Why why, String sentence) implements Reply<A> {}

    /** Kinds of refusal, as callers tell them apart. */
    enum Why {
        NOT_FOUND,
        ALREADY_HELD,
        IN_USE,
        INVALID_CAPSULE,
        FETCH_FAILED,
        /** The request contradicts itself. */
        INVALID,
        /** A table is full, and stays so until something is removed. */
        TOO_MANY,
        /** All places are taken just now. */
        BUSY,
        DENIED,
        NOT_HELD,
        WITHDRAWN,
        PRIVATE,
        TOO_LARGE,
        /** A capsule with the same id has just been published in another way, or withdrawn. */
        ID_TAKEN,
        INVALID_RECEIPT
    }

    static <A> Reply<A> given(A answer) {
        return new Given<>(answer);
    }

    static <A> Reply<A> refused(Why why, String sentence) {
        return new Refused<>(why, sentence);
    }
}
