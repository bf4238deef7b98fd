package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * The zero-knowledge virtual machines whose Groth16 proofs can be attached. Each derives its public inputs from the
 * program, the journal (which SP1 calls public values) and some parameters. The inputs always say that the program ended
 * with status 0.
 */
public enum Zkvm {
    /** Its parameters are the release's control root and control id. */
    RISC0(2, "risc0", "RISC Zero"),

    /** It has no parameters up to version 5. From version 6 on, they are the release's recursion root and a nonce. */
    SP1(3, "sp1", "SP1");

    private static final int SP1_DIGEST_BITS = 253;

    private final int code;
    private final String scheme;
    private final String title;

    Zkvm(int code, String scheme, String title) {
        this.code = code;
        this.scheme = scheme;
        this.title = title;
    }

    static Optional<Zkvm> named(String scheme) {
        return Stream.of(values())
                .filter(zkvm -> zkvm.scheme.equalsIgnoreCase(scheme))
                .findFirst();
    }

    /** Returns the word before the colon in a program's name. */
    public String scheme() {
        return scheme;
    }

    public String title() {
        return title;
    }

    int code() {
        return code;
    }

    boolean takesParameters(int count) {
        return count == 2 || (this == SP1 && count == 0);
    }

    List<BigInteger> inputs(Bytes32 program, Bytes32 journalHash, List<Bytes32> parameters) {
        if (this == RISC0) {
            return Risc0Digests.inputs(parameters.get(0), Risc0Digests.claim(program, journalHash), parameters.get(1));
        }
        BigInteger digest = number(journalHash).mod(BigInteger.ONE.shiftLeft(SP1_DIGEST_BITS));
        return parameters.isEmpty()
                ? List.of(number(program), digest)
                : List.of(
                        number(program), digest, BigInteger.ZERO, number(parameters.get(0)), number(parameters.get(1)));
    }

    private static BigInteger number(Bytes32 bigEndian) {
        return new BigInteger(1, bigEndian.toArray());
    }
}
