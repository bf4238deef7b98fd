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
        BAD_REQUEST,
        TOO_MANY,
        DENIED
    }

    static <A> Reply<A> given(A answer) {
        return new Given<>(answer);
    }

    static <A> Reply<A> refused(Why why, String sentence) {
        return new Refused<>(why, sentence);
    }
}
