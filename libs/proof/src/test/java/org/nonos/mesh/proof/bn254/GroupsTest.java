package org.nonos.mesh.proof.bn254;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.Seeds;
import org.nonos.mesh.protocol.wire.Decoded;

class GroupsTest {

    private final Random random = Seeds.random("GroupsTest");

    @Test
    void additionHandlesEqualOppositeAndIdentityPoints() {
        G1 point = G1.GENERATOR.times(new BigInteger(250, random));
        G1 identity = point.plus(point.negate());

        assertThat(identity.encode()).containsOnly(0);
        assertThat(identity.plus(point).plus(identity).encode()).isEqualTo(point.encode());
        assertThat(point.plus(point).encode())
                .isEqualTo(point.times(BigInteger.TWO).encode());
    }

    @Test
    void theIdentityAndCoordinatesOutOfRangeOrOffTheCurveAreRefused() {
        refusesAlterations(G1.GENERATOR.encode(), G1::decode);
        refusesAlterations(G2.GENERATOR.encode(), G2::decode);
    }

    private static void refusesAlterations(byte[] valid, Function<byte[], Decoded<?>> decoder) {
        assertThat(decoder.apply(valid).isOk()).isTrue();
        assertThat(decoder.apply(new byte[valid.length]).isOk()).isFalse();
        for (int at = 0; at < valid.length; at += 32) {
            for (BigInteger added : List.of(BigInteger.ONE, Bn254.MODULUS)) {
                byte[] altered = valid.clone();
                System.arraycopy(Bn254.bytes(new BigInteger(1, valid, at, 32).add(added)), 0, altered, at, 32);
                assertThat(decoder.apply(altered).refusalCode()).isEqualTo("bad-point");
            }
        }
    }

    /** The test is a homomorphism and the twist is cyclic, so one point for each prime of the cofactor covers all points. */
    @Test
    void noPartOfTheCofactorPassesTheSubgroupCheck() {
        BigInteger cofactor = Bn254.MODULUS.shiftLeft(1).subtract(Bn254.ORDER);
        List<BigInteger> primes = new ArrayList<>(LongStream.of(10_069, 5_864_401, 1_875_725_156_269L)
                .mapToObj(BigInteger::valueOf)
                .toList());
        primes.add(primes.stream().reduce(cofactor, BigInteger::divide));
        assertThat(primes).allMatch(prime -> prime.isProbablePrime(40));
        assertThat(primes.stream().reduce(BigInteger::multiply)).contains(cofactor);
        Point<Fp2> any = Stream.iterate(Fp2.XI, Fp2.ONE::plus)
                .flatMap(x -> G2.ySquared(x).squareRoot().map(y -> new Point<>(x, y, Fp2.ONE)).stream())
                .findFirst()
                .orElseThrow();

        assertThat(decode(any.times(cofactor)).isOk()).isTrue();
        for (BigInteger prime : primes) {
            Point<Fp2> torsion = any.times(cofactor.divide(prime).multiply(Bn254.ORDER));
            assertThat(decode(torsion).toString()).contains("outside the subgroup");
            assertThat(decode(torsion.plus(G2.GENERATOR.point)).toString()).contains("outside the subgroup");
        }
    }

    private static Decoded<G2> decode(Point<Fp2> point) {
        Point<Fp2> affine = point.affine();
        return G2.decode(Coordinates.encode(affine.x().im, affine.x().re, affine.y().im, affine.y().re));
    }
}
