package org.nonos.mesh.admin.capsule;

/**
 * A capsule's proof is exported as the texts of the three files that {@code snarkjs groth16 verify} takes.
 *
 * @param proof is this node's verdict
 * @param keyFile is the text of verification_key.json
 * @param inputsFile is the text of public.json
 * @param proofFile is the text of proof.json
 */
public record ExportedProofJson(AttachedProofJson proof, String keyFile, String inputsFile, String proofFile) {}
