package org.nonos.mesh.trust;

import java.util.List;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.trust.ring.RingProtocol;

/** Puts what the disk held back into the parts. */
record StoredRows(
        OwnObservations observations,
        PrivateTally tally,
        EvidenceSet evidence,
        RingProtocol rings,
        Slashing slashing,
        HostJudgements judgements) {

    /** How many could not be read; they are left out. */
    int restore(List<Write> rows, Step out) {
        return (int) rows.stream().filter(row -> !isRestored(row, out)).count();
    }

    private boolean isRestored(Write row, Step out) {
        byte[] value = row.value();
        if (value == null) {
            return true;
        }
        return switch (row.table()) {
            case TrustTables.OBSERVED, TrustTables.TALLY -> observed(row, value).isOk();
            case TrustTables.EVIDENCE -> evidence(value, out).isOk();
            case RingProtocol.TABLE -> rings.restore(value);
            case TrustTables.SLASHED -> slashing.restore(row, value);
            case TrustTables.REPORTED -> judgements.restore(row.key(), value);
            default -> false;
        };
    }

    private Decoded<Boolean> observed(Write row, byte[] value) {
        return TrustTables.ObservedKey.decode(row.key())
                .then(place -> Aggregate.decode(value).then(aggregate -> {
                    if (row.table().equals(TrustTables.TALLY)) {
                        tally.restore(place.subject(), place.evidenceClass(), aggregate);
                    } else {
                        observations.put(place.subject(), place.evidenceClass(), aggregate);
                    }
                    return Decoded.ok(true);
                }));
    }

    private Decoded<Boolean> evidence(byte[] value, Step out) {
        return EvidenceSlot.decodeStored(value).then(slot -> {
            EvidenceSet.Merged merged = evidence.restore(slot);
            merged.evicted().forEach(key -> out.write(TrustTables.dropped(key)));
            if (!merged.changed()) {
                out.write(TrustTables.dropped(slot.key()));
            }
            return Decoded.ok(true);
        });
    }
}
