package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import org.nonos.mesh.proof.bls.Bls12381;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.proof.bn254.G1;

/** The curves of users' keys. BN254 points are stored uncompressed, which saves a square root, and BLS12-381 points compressed. */
public enum Curve {
    BN254(1, "BN254", G1.BYTES),
    BLS12_381(2, "BLS12-381", G1Point.ENCODED_BYTES);

    private final int code;
    private final String title;
    private final int g1Bytes;

    Curve(int code, String title, int g1Bytes) {
        this.code = code;
        this.title = title;
        this.g1Bytes = g1Bytes;
    }

    public String title() {
        return title;
    }

    /** Returns the order of the groups. Public inputs must be below it. */
    public BigInteger order() {
        return this == BN254 ? Bn254.ORDER : Bls12381.ORDER;
    }

    /** Returns the length of the points A, B and C together. */
    public int proofBytes() {
        return 4 * g1Bytes;
    }

    int code() {
        return code;
    }

    /** A point of G2 takes twice as many bytes. */
    int g1Bytes() {
        return g1Bytes;
    }
}
