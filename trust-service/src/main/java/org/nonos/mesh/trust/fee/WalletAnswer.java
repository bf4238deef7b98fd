package org.nonos.mesh.trust.fee;

/** What the operator's wallet program has said about a bill. */
public sealed interface WalletAnswer {

    /** @param text the request that was asked for, or the proof of a payment; empty for a check */
    record Yes(String text) implements WalletAnswer {
        @Override
        public String toString() {
            return "Yes[]";
        }
    }

    /** For good. */
    record No() implements WalletAnswer {}

    /** Also where it did not answer, or not as it should. */
    record Later() implements WalletAnswer {}
}
