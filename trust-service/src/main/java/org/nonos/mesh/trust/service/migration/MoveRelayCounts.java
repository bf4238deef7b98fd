package org.nonos.mesh.trust.service.migration;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.trust.TrustTables;

/** Release 0.1.0 kept what circuits showed among the observations that it stated. They belong into the private tally. */
record MoveRelayCounts() implements Migration<Store> {

    @Override
    public int format() {
        return 8;
    }

    @Override
    public void apply(Store store) {
        List<Write> writes = new ArrayList<>();
        // A key is the subject's id, followed by the class of the evidence.
        store.scan(TrustTables.OBSERVED, (key, value) -> {
            if (key.length == Bytes32.LENGTH + 1 && key[Bytes32.LENGTH] == EvidenceClass.RELAY.wireNumber()) {
                writes.add(Write.put(TrustTables.TALLY, key, value));
                writes.add(Write.delete(TrustTables.OBSERVED, key));
            }
        });
        store.commit(writes);
    }
}
