package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Storage that the operator has agreed to.
 *
 * @param quotaBytes 0 once it is revoked
 * @param source for a seed, the service of the zone's owner, which a head does not show to mirrors
 */
public record Grant(Bytes32 id, Kind kind, String note, long quotaBytes, Optional<ServiceAddress> source) {
    /** The id of the one grant for strangers. */
    public static final Bytes32 OPEN_ID = Bytes32.ZERO;

    static final RowFormat<Grant> FORMAT = new RowFormat<>(
            (it, out) -> Fields.writeList(
                    out.bytes32(it.id).text(it.kind.name()).text(it.note).u63(it.quotaBytes),
                    it.source.stream().map(ServiceAddress::key).toList(),
                    out::bytes32),
            in -> new Grant(
                    in.bytes32(),
                    in.named(Kind.values()),
                    in.text(RowFormat.MAX_LENGTH),
                    in.u63(),
                    Fields.readList(in, 1, in::bytes32).stream()
                            .map(ServiceAddress::of)
                            .findFirst()));

    /** To whom it is given. */
    public enum Kind {
        TICKET,
        OPEN,
        SEED
    }

    @Override
    public String toString() {
        return "Grant[" + kind + "]";
    }

    static Bytes32 idOfTicket(byte[] secret) {
        return Hashes.domain("zone-ticket", secret);
    }

    static Bytes32 idOfSeed(Bytes32 zone) {
        return Hashes.domain("zone-seed", zone.toArray());
    }
}
