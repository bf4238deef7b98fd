package org.nonos.mesh.trust.service.migration;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.trust.migration.UnboundRings;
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
        store.scan(
                RingProtocol.TABLE,
                (key, row) ->
                        UnboundRings.padded(row).ifPresent(it -> writes.add(Write.put(RingProtocol.TABLE, key, it))));
        store.commit(writes);
    }
}
