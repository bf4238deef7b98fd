package org.nonos.mesh.onion.handshake;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * What a node remembers of an {@link OnionKeyCertificate}: {@code period u32 | hash of the ML-DSA key 32 | 8 digests of onion keys}.
 * The digests are those of the period before, of the period itself, and of the next six. So an origin that has been offline or cut off
 * for some weeks can still verify the relay.
 */
public final class CertifiedKeys {

    static final int PERIODS = 8;
    static final int BYTES = Integer.BYTES + Bytes32.LENGTH * (1 + PERIODS);
    private static final int DIGESTS_AT = Integer.BYTES + Bytes32.LENGTH;

    private final byte[] bytes;

    CertifiedKeys(byte[] bytes) {
        this.bytes = bytes;
    }

    static CertifiedKeys of(long period, Bytes32 keyHash, List<Bytes32> digests) {
        ByteWriter out = new ByteWriter(BYTES).u32(period).bytes32(keyHash);
        digests.forEach(out::bytes32);
        return new CertifiedKeys(out.toArray());
    }

    /** Reads what {@link #toArray} has written into this node's own store. */
    public static Optional<CertifiedKeys> ofRow(byte[] row) {
        return row.length == BYTES ? Optional.of(new CertifiedKeys(row.clone())) : Optional.empty();
    }

    /** @param onionKey both halves, as {@link OnionKeys#publicKey} has them */
    public static Bytes32 digestOf(byte[] onionKey) {
        return Hashes.domain("onion-keys", onionKey);
    }

    /** Returns the {@link OnionKeyPeriod} in which the relay has signed. */
    public long period() {
        return Integer.toUnsignedLong(ByteBuffer.wrap(bytes).getInt());
    }

    /** Returns the hash of the ML-DSA key that has signed. */
    public Bytes32 keyHash() {
        return Bytes32.of(Arrays.copyOfRange(bytes, Integer.BYTES, DIGESTS_AT));
    }

    /** Returns whether the onion keys of that period are among the certified ones. */
    public boolean covers(long period) {
        long index = indexOf(period);
        return index >= 0 && index < PERIODS;
    }

    /** Accepts the keys of the periods next to the present one too, because clocks differ and records outlast a period. */
    public boolean vouchesFor(Bytes32 digest, long presentPeriod) {
        byte[] wanted = digest.toArray();
        for (long period = presentPeriod - 1; period <= presentPeriod + 1; period++) {
            if (covers(period)) {
                int at = DIGESTS_AT + Bytes32.LENGTH * (int) indexOf(period);
                if (Arrays.equals(bytes, at, at + Bytes32.LENGTH, wanted, 0, Bytes32.LENGTH)) {
                    return true;
                }
            }
        }
        return false;
    }

    private long indexOf(long period) {
        return period - period() + 1;
    }

    public byte[] toArray() {
        return bytes.clone();
    }
}
