package org.nonos.mesh.state.api;

import org.nonos.mesh.proof.attached.ProvedReceipt;

/** A capsule's verified proof, and what this node knows about whether it is a proof about the capsule's bytes. */
public record KnownProof(ProvedReceipt receipt, Binding binding) {

    /** The manifest fixes the content, so a comparison holds for good. */
    public enum Binding {
        UNCHECKED,
        MATCHES,
        DIFFERS
    }
}
