package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.proof.bn254.G1;
import org.nonos.mesh.proof.bn254.G2;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * A BN254 key whose setup secrets follow from a seed, so that anybody can prove anything under it. Tests, simulations and
 * benchmarks use it to make valid proofs without a circuit. Nobody must ever trust its name.
 */
public final class TrapdoorKey {

    private static final HashInputs POSITIONS = new HashInputs(1, 2);
    private static final BigInteger FIRST_INPUT = BigInteger.valueOf(42);

    private final long seed;
    private final CircuitKey key;

    private TrapdoorKey(long seed, int inputs) {
        this.seed = seed;
        ByteWriter points = new ByteWriter().bytes(g1(secret("alpha")));
        Stream.of("beta", "gamma", "delta")
                .forEach(name -> points.bytes(G2.GENERATOR.times(secret(name)).encode()));
        IntStream.rangeClosed(0, inputs).forEach(i -> points.bytes(g1(secret("K" + i))));
        this.key = new CircuitKey(Curve.BN254, points.toArray());
    }

    /** Makes a key with three inputs. The last two hold the content's hash. */
    public static TrapdoorKey fromSeed(long seed) {
        return fromSeed(seed, 3);
    }

    public static TrapdoorKey fromSeed(long seed, int inputs) {
        return new TrapdoorKey(seed, inputs);
    }

    public CircuitKey key() {
        return key;
    }

    public ProofName name() {
        return new ProofName.OfCircuit(key.id(), POSITIONS);
    }

    /** Makes a valid proof for the content. The key must have 3 to 14 inputs. */
    public AttachedProof prove(Bytes32 contentHash) {
        return attach(prove(inputs(contentHash)).points(), contentHash);
    }

    /** Chooses A and B, and solves the equation for C. */
    public CircuitProof prove(List<BigInteger> inputs) {
        BigInteger a = secret("A" + inputs);
        BigInteger b = secret("B" + inputs);
        BigInteger sum = secret("K0");
        for (int i = 0; i < inputs.size(); i++) {
            sum = sum.add(inputs.get(i).multiply(secret("K" + (i + 1))));
        }
        BigInteger c = a.multiply(b)
                .subtract(secret("alpha").multiply(secret("beta")))
                .subtract(sum.multiply(secret("gamma")))
                .multiply(secret("delta").modInverse(Bn254.ORDER));
        byte[] points = new ByteWriter()
                .bytes(g1(a))
                .bytes(G2.GENERATOR.times(b).encode())
                .bytes(g1(c))
                .toArray();
        return new CircuitProof(key, PublicBytes.of(points), inputs);
    }

    /** Makes a proof that is well formed and names the content, but whose equation does not hold. */
    public AttachedProof falseProof(Bytes32 contentHash) {
        return attach(prove(inputs(Hashes.sha256(contentHash.toArray()))).points(), contentHash);
    }

    public String keyJson() {
        return SnarkjsWriter.key(key);
    }

    public String proofJson(Bytes32 contentHash) {
        return SnarkjsWriter.proof(prove(inputs(contentHash)));
    }

    public String inputsJson(Bytes32 contentHash) {
        return SnarkjsWriter.inputs(inputs(contentHash));
    }

    private AttachedProof attach(PublicBytes points, Bytes32 contentHash) {
        return AttachedProof.ofCircuit(new CircuitProof(key, points, inputs(contentHash)), POSITIONS, contentHash)
                .asOptional()
                .orElseThrow();
    }

    private List<BigInteger> inputs(Bytes32 contentHash) {
        List<BigInteger> inputs = new ArrayList<>(List.of(FIRST_INPUT));
        inputs.addAll(HashInputs.halves(contentHash));
        IntStream.range(inputs.size(), key.inputCount()).forEach(i -> inputs.add(secret("input" + i)));
        return inputs;
    }

    private BigInteger secret(String name) {
        Bytes32 hash = Hashes.domain("trapdoor-key", (seed + "/" + name).getBytes(StandardCharsets.US_ASCII));
        return new BigInteger(1, hash.toArray()).mod(Bn254.ORDER);
    }

    private static byte[] g1(BigInteger factor) {
        return G1.GENERATOR.times(factor).encode();
    }
}
