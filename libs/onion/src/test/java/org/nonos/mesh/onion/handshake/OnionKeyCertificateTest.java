package org.nonos.mesh.onion.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.wire.Bytes32;

class OnionKeyCertificateTest {

    private static final long PERIOD = 2_970;
    private static final int SIGNED_BYTES = 325;
    private static final IdentityKey IDENTITY = new IdentityKey(new byte[IdentityKey.SEED_BYTES]);
    private static final PostQuantumSigner SIGNER = new PostQuantumSigner(IDENTITY, new Random(1));
    private static final byte[] ENCODED =
            OnionKeyCertificate.issue(IDENTITY, SIGNER, PERIOD).encode();

    private static Bytes32 digest(long period) {
        return CertifiedKeys.digestOf(OnionKeys.of(IDENTITY.nodeId(), IDENTITY.deriveSecret("onion-key/" + period))
                .publicKey());
    }

    @Test
    void itVouchesForTheKeysThatTheRelayUsesAroundThePresentPeriod() {
        CertifiedKeys keys =
                OnionKeyCertificate.decode(ENCODED).asOptional().orElseThrow().keys();

        assertThat(ENCODED).hasSize(5_650);
        assertThat(keys.keyHash()).isEqualTo(SIGNER.publicKey().hash());
        assertThat(LongStream.range(-3, 10).filter(it -> keys.vouchesFor(digest(PERIOD + it), PERIOD + it)))
                .containsExactly(-1L, 0L, 1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(LongStream.range(-3, 10).filter(it -> keys.vouchesFor(digest(PERIOD + it), PERIOD + 3)))
                .containsExactly(2L, 3L, 4L);
    }

    /** The bytes are in the period, the key's hash, a digest, the ML-DSA key and the ML-DSA signature. */
    @ParameterizedTest
    @ValueSource(ints = {36, 40, 120, 400, 3_000})
    void aChangeIsRefusedAlthoughTheEd25519SignatureIsMadeAgain(int at) {
        byte[] forged = ENCODED.clone();
        forged[at] ^= 1;
        byte[] signature = IDENTITY.sign(SignatureDomain.ONION_KEY_CERTIFICATE, Arrays.copyOf(forged, SIGNED_BYTES));
        System.arraycopy(signature, 0, forged, forged.length - signature.length, signature.length);

        assertThat(OnionKeyCertificate.decode(forged).refusalCode()).isEqualTo("bad-signature");
    }

    @Test
    void theEd25519SignatureIsNeededToo() {
        byte[] forged = ENCODED.clone();
        forged[forged.length - 40] ^= 1;

        assertThat(OnionKeyCertificate.decode(forged).refusalCode()).isEqualTo("bad-signature");
    }
}
