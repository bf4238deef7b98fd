package org.nonos.mesh.apps.releases.service.follow.migration;

import java.util.Optional;
import org.nonos.mesh.apps.sharing.service.zone.migration.KeyTables;
import org.nonos.mesh.apps.sharing.service.zone.migration.TableMigration;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Release 0.5.0 did not store which copy of the data folder had reported. The number 0 keeps such a follow's slot, so it can be signed off. */
record CompleteReportRows() implements TableMigration {

    @Override
    public int format() {
        return 15;
    }

    @Override
    public void convert(KeyTables tables) {
        KeyTables.rewrite(tables.openConcealed("reporting"), row -> {
            // The follow, the link and the label are followed by the time at which the follow has ended.
            ByteReader in = new ByteReader(row);
            in.text(RowFormat.MAX_LENGTH);
            in.text(RowFormat.MAX_LENGTH);
            in.text(RowFormat.MAX_LENGTH);
            return in.remaining() == Long.BYTES
                    ? Optional.of(new ByteWriter().bytes(row).u32(0).toArray())
                    : Optional.empty();
        });
    }
}
