package org.nonos.mesh.proof.bn254;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Checks Groth16's equation e(A, B) = e(α, β) · e(K₀ + Σ xᵢ·Kᵢ, γ) · e(C, δ) under one key. It does not judge whether the
 * key is sound. A prepared key takes about 80 kB, and threads may share it.
 *
 * <p>Source: J. Groth, "On the Size of Pairing-Based Non-interactive Arguments" (IACR 2016/260), section 3.2.
 */
public final class PreparedKey {

    private static final int WEIGHT_BYTES = 16;

    /** This is a proof with its public inputs. */
    public record Instance(G1 a, G2 b, G1 c, List<BigInteger> inputs) {}

    private final G1 alpha;
    private final Lines beta;
    private final Lines gamma;
    private final Lines delta;
    private final Fp12 alphaBeta;
    private final List<G1> inputPoints;

    /** Prepares a key. The list holds K₀ and then one point for each public input. */
    public PreparedKey(G1 alpha, G2 beta, G2 gamma, G2 delta, List<G1> inputPoints) {
        this.alpha = alpha;
        this.beta = new Lines(beta);
        this.gamma = new Lines(gamma);
        this.delta = new Lines(delta);
        this.alphaBeta = Pairing.millerLoop(List.of(new Pairing.Pair(alpha, this.beta)));
        this.inputPoints = List.copyOf(inputPoints);
    }

    /** Tells whether the proof holds. It never does with a wrong number of inputs, or an input that is not below r. */
    public boolean verify(Instance proof) {
        if (!fits(proof)) {
            return false;
        }
        Fp12 miller = Pairing.millerLoop(List.of(
                new Pairing.Pair(proof.a().negate(), new Lines(proof.b())),
                new Pairing.Pair(G1.sumOfProducts(inputPoints, factors(proof)), gamma),
                new Pairing.Pair(proof.c(), delta)));
        return Pairing.finalExponentiation(miller.times(alphaBeta)).isOne();
    }

    /**
     * Tells whether all proofs hold, by checking one combination of their equations with weights of 128 bits.
     *
     * @param seed the source of the weights, which must be a hash of the key and of every proof and input
     */
    public boolean verifyAll(List<Instance> proofs, Bytes32 seed) {
        if (proofs.size() <= 1 || !proofs.stream().allMatch(this::fits)) {
            return proofs.stream().allMatch(this::verify);
        }
        List<Pairing.Pair> pairs = new ArrayList<>();
        List<BigInteger> weights = new ArrayList<>();
        List<BigInteger> sums = new ArrayList<>(Collections.nCopies(inputPoints.size(), BigInteger.ZERO));
        for (Instance proof : proofs) {
            byte[] numbered = new ByteWriter().bytes32(seed).u32(weights.size()).toArray();
            BigInteger weight =
                    new BigInteger(1, Hashes.domain("bn254-weight", numbered).toArray(), 0, WEIGHT_BYTES);
            weights.add(weight);
            pairs.add(new Pairing.Pair(proof.a().times(weight).negate(), new Lines(proof.b())));
            List<BigInteger> factors = factors(proof);
            for (int k = 0; k < sums.size(); k++) {
                sums.set(k, sums.get(k).add(factors.get(k).multiply(weight)).mod(Bn254.ORDER));
            }
        }
        pairs.add(new Pairing.Pair(alpha.times(sums.getFirst()), beta));
        pairs.add(new Pairing.Pair(G1.sumOfProducts(inputPoints, sums), gamma));
        pairs.add(new Pairing.Pair(
                G1.sumOfProducts(proofs.stream().map(Instance::c).toList(), weights), delta));
        return Pairing.finalExponentiation(Pairing.millerLoop(pairs)).isOne();
    }

    private boolean fits(Instance proof) {
        return proof.inputs().size() + 1 == inputPoints.size()
                && proof.inputs().stream().allMatch(input -> input.signum() >= 0 && input.compareTo(Bn254.ORDER) < 0);
    }

    private static List<BigInteger> factors(Instance proof) {
        return Stream.concat(Stream.of(BigInteger.ONE), proof.inputs().stream()).toList();
    }
}
