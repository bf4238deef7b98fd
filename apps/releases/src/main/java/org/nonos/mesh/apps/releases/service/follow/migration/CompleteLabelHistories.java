package org.nonos.mesh.apps.releases.service.follow.migration;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.service.zone.migration.KeyTables;
import org.nonos.mesh.apps.sharing.service.zone.migration.TableMigration;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Adds what release 0.5.0 did not store of a label's history: the policy of its approvals, and each revision's token and outcome. That
 * release knew only the last revision that had completed. Rows from before there were patches also lack each revision's cost.
 */
record CompleteLabelHistories() implements TableMigration {

    private static final int MAX = RowFormat.MAX_LENGTH;
    private static final int COST_BYTES = 3 * Long.BYTES;

    @Override
    public int format() {
        return 14;
    }

    @Override
    public void convert(KeyTables tables) {
        KeyTables.rewrite(tables.openConcealed("releases"), CompleteLabelHistories::completed);
    }

    private static Optional<byte[]> completed(byte[] row) {
        ByteReader in = new ByteReader(row);
        // The label and the zone are followed by a ticket and a flag.
        in.text(MAX);
        in.text(MAX);
        in.bytes(Long.BYTES + 1);
        List<Bytes32> capsules = Fields.readList(in, MAX, () -> readCapsuleOfRevision(in));
        Bytes32 lastComplete = readLastCompleteOfCopies(in);
        int costBytes = capsules.size() * COST_BYTES;
        if (in.remaining() > costBytes) {
            return Optional.empty();
        }
        ByteWriter out = new ByteWriter()
                .bytes(row)
                .bytes(new byte[costBytes - in.remaining()])
                .bytes32(Bytes32.ZERO);
        capsules.forEach(it -> out.text("").text(it.equals(lastComplete) ? "COMPLETE" : "UNKNOWN"));
        return Optional.of(out.toArray());
    }

    /** A revision has its number, time, capsule, name, version, size, count of files, cause and source. */
    private static Bytes32 readCapsuleOfRevision(ByteReader in) {
        in.bytes(2 * Long.BYTES);
        Bytes32 capsule = in.bytes32();
        in.text(MAX);
        in.text(MAX);
        in.bytes(2 * Long.BYTES);
        in.text(MAX);
        in.text(MAX);
        return capsule;
    }

    /** The copies have the number to retain, the last complete release, the released capsules and the uploads. */
    private static Bytes32 readLastCompleteOfCopies(ByteReader in) {
        in.u16();
        Bytes32 lastComplete = in.bytes32();
        Fields.readList(in, MAX, in::bytes32);
        Fields.readList(in, MAX, () -> in.bytes(Bytes32.LENGTH + 2 * Long.BYTES));
        return lastComplete;
    }
}
