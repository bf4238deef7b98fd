package org.nonos.mesh.trust.fee;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Units that came and went in some time.
 *
 * @param relaying what circuits that pass brought, less what was passed on for them
 * @param seeding what circuits that end here brought
 * @param proofs for receipts that this node brought first
 */
public record Earned(long relaying, long seeding, long proofs, long spentOnCircuits, long spentOnProofs) {

    static final Earned NONE = new Earned(0, 0, 0, 0, 0);

    /** All that came. */
    public long income() {
        return relaying + seeding + proofs;
    }

    Earned plus(Earned more) {
        return new Earned(
                relaying + more.relaying,
                seeding + more.seeding,
                proofs + more.proofs,
                spentOnCircuits + more.spentOnCircuits,
                spentOnProofs + more.spentOnProofs);
    }

    byte[] bytes() {
        return new ByteWriter(5 * Long.BYTES)
                .i64(relaying)
                .i64(seeding)
                .i64(proofs)
                .i64(spentOnCircuits)
                .i64(spentOnProofs)
                .toArray();
    }

    static Earned read(ByteReader in) {
        return new Earned(in.i64(), in.i64(), in.i64(), in.i64(), in.i64());
    }
}
