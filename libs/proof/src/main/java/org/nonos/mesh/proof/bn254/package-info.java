/**
 * The pairing-friendly curve BN254 of EIP-196 and EIP-197, which is also called alt_bn128 or bn128, and Groth16
 * verification over it. The fields {@code Fp}, {@code Fp2} and {@code Fp12} carry the groups {@code G1} and {@code G2}.
 * {@code Lines} prepares a point of G2, {@code Pairing} evaluates the lines, and {@code PreparedKey} checks proofs.
 *
 * <p>Running times depend on the data, so this package must never handle a secret. Verification has none.
 */
@NullMarked
package org.nonos.mesh.proof.bn254;

import org.jspecify.annotations.NullMarked;
