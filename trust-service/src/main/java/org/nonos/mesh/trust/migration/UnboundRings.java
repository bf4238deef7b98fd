package org.nonos.mesh.trust.migration;

import java.util.Arrays;
import java.util.Optional;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.wire.ByteReader;

/** Format 1 stored a ring as {@code record length 2 | record | commitments | leaves}, without its members' bindings. */
public final class UnboundRings {

    private UnboundRings() {}

    /** Returns such a row with bindings of zeros, and nothing for any other row. */
    public static Optional<byte[]> padded(byte[] row) {
        ByteReader in = new ByteReader(row);
        return RingRecord.decodeStored(in.var(RingRecord.MAX_BYTES))
                .asOptional()
                .map(ring -> ring.statement().members().size())
                .filter(members -> in.remaining() == members * (ProofKey.COMMITMENT_BYTES + ProofKey.LEAF_BYTES))
                .map(members -> Arrays.copyOf(row, row.length + members * ProofKey.BINDING_BYTES));
    }
}
