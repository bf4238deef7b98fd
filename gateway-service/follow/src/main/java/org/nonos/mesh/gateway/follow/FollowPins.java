package org.nonos.mesh.gateway.follow;

import java.util.List;
import java.util.function.Predicate;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.store.RowFormat;
import org.nonos.mesh.gateway.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Remembers which pins the follows have made. A capsule has only one pin, which several follows and the operator may share. The row is
 * written before the pin and removed after it, so a crash leaves no pin behind.
 */
final class FollowPins {

    private final CapsuleHost host;

    /** A row says whether the copy is deleted with its pin. Listed copies would otherwise fill a disk that has no quota. */
    private final RowTable<Boolean> claims;

    private final Predicate<Bytes32> needed;

    FollowPins(CapsuleHost host, RowTable.Source tables, Predicate<Bytes32> needed) {
        this.host = host;
        this.needed = needed;
        this.claims = tables.openConcealed(
                "follow-pins", new RowFormat<Boolean>((delete, out) -> out.u8(delete ? 1 : 0), ByteReader::flag));
    }

    /** Pins the capsule if it is held, and returns whether it is. Otherwise the pin that follows its fetch counts as a follow's. */
    synchronized boolean claim(Bytes32 capsule, boolean listed) {
        CapsuleHost.Copy copy = host.copyOf(capsule);
        if (copy != CapsuleHost.Copy.PINNED && !claims.keys().contains(capsule)) {
            claims.put(capsule, listed && copy == CapsuleHost.Copy.MISSING);
        }
        if (copy == CapsuleHost.Copy.HELD) {
            host.pin(capsule);
        }
        return copy != CapsuleHost.Copy.MISSING;
    }

    /** Releases the capsules that no follow needs any more. */
    synchronized void sweep() {
        for (Bytes32 capsule : List.copyOf(claims.keys())) {
            try {
                if (!needed.test(capsule)
                        && host.release(capsule, claims.get(capsule).orElse(false))) {
                    claims.remove(capsule);
                }
            } catch (FollowFailure | ZoneFailure _) {
                // The row stays, so the next sweep tries again.
            }
        }
    }
}
