package org.nonos.mesh.proof.triptych;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.ProverKey;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** A member who does not follow the protocol still has only one tag. */
class RingSignaturesTest {

    private static final RealmTag REALM = new RealmTag(0);

    private final Random random = new Random(1);
    private final List<ProverKey> keys =
            IntStream.range(0, 5).mapToObj(RingSignaturesTest::key).toList();
    private final Ring ring = Ring.of(
                    REALM, keys.stream().map(ProverKey::commitment).toList())
            .asOptional()
            .orElseThrow();
    private final RingSignatures scheme = new RingSignatures(ring, Bytes32.ZERO);
    private final ProverKey last = keys.stream()
            .filter(it -> it.commitment().equals(ring.keys().getLast()))
            .findFirst()
            .orElseThrow();
    private final PublicBytes signature = scheme.sign(last, random);
    private final G1Point tag = G1Point.decode(
                    scheme.verify(signature).orElseThrow().toArray())
            .asOptional()
            .orElseThrow();

    private static ProverKey key(int number) {
        return ProverKey.derive(Hashes.sha256(new byte[] {(byte) number}).toArray(), REALM);
    }

    @Test
    void thePaddedPlacesGiveTheSameTag() {
        assertThat(scheme.verify(scheme.sign(15, last.secret(), tag, random))).isEqualTo(scheme.verify(signature));
    }

    @Test
    void aMemberCannotChooseAnotherTag() {
        for (G1Point other : List.of(tag.plus(tag), G1Point.identity().minus(tag), G1Point.identity())) {
            assertThat(scheme.verify(scheme.sign(4, last.secret(), other, random)))
                    .isEmpty();
        }
    }

    @Test
    void anOutsiderCannotSignWithHerTrueTag() {
        Scalar secret = key(9).secret();
        assertThat(scheme.verify(scheme.sign(4, secret, tag.times(last.secret().times(secret.inverse())), random)))
                .isEmpty();
    }

    @Test
    void everyFieldAndTheMessageAreBound() {
        for (int at = 0; at < signature.length(); at += 16) {
            byte[] changed = signature.toArray();
            // In the first byte of a point, this bit gives its negative, which is a valid point too.
            changed[at] ^= 0x20;
            assertThat(scheme.verify(PublicBytes.of(changed))).as("byte %d", at).isEmpty();
        }
        assertThat(new RingSignatures(ring, ring.root()).verify(signature)).isEmpty();
    }
}
