package org.nonos.mesh.trust.service.migration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.trust.ring.RingProtocol;

/** Format 1 stored a ring without its members' bindings. They become zeros, so the ring is used, but its keys are not shown to peers. */
record PadRings() implements Migration<Store> {

    @Override
    public int format() {
        return 9;
    }

    @Override
    public void apply(Store store) {
        List<Write> writes = new ArrayList<>();
        store.scan(RingProtocol.TABLE, (key, row) -> {
            ByteReader in = new ByteReader(row);
            RingRecord.decodeStored(in.var(RingRecord.MAX_BYTES))
                    .asOptional()
                    .map(ring -> ring.statement().members().size())
                    .filter(members -> in.remaining() == members * (ProofKey.COMMITMENT_BYTES + ProofKey.LEAF_BYTES))
                    .map(members -> Arrays.copyOf(row, row.length + members * ProofKey.BINDING_BYTES))
                    .ifPresent(padded -> writes.add(Write.put(RingProtocol.TABLE, key, padded)));
        });
        store.commit(writes);
    }
}
