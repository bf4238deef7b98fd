/**
 * Groth16 proofs that users attach to their capsules. An {@code AttachedProof} holds the key, the proof, and a {@code
 * Binding} that derives the public inputs from the content's hash. Every node checks it with an {@code
 * AttachedProofVerifier}, which needs no configuration. A reader then decides with a {@code ProofRequirement} whether she
 * trusts its {@code ProofName}, and {@code ZkvmReleases} says whether a zkVM's key is genuine and still sound.
 *
 * <p>The encodings are specified in docs/spec/proof-formats.md.
 */
@NullMarked
package org.nonos.mesh.proof.attached;

import org.jspecify.annotations.NullMarked;
