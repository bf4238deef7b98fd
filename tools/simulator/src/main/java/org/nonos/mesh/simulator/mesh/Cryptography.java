package org.nonos.mesh.simulator.mesh;

import java.util.function.Supplier;
import org.nonos.mesh.gossip.ItemVerifiers;
import org.nonos.mesh.onion.handshake.StandInKeyExchange;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.StandInSignatures;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.ValueTable;

/** What simulated nodes sign, shake hands, encrypt and verify with. */
enum Cryptography {
    /** As nodes do. */
    REAL {
        @Override
        <T> T within(Supplier<T> run) {
            return run.get();
        }

        @Override
        RelayCryptography relays() {
            return RelayCryptography.production();
        }
    },
    /**
     * Cheap functions with the same lengths and verdicts, and no security. Named proofs are real, and verified once for all.
     */
    STAND_IN {
        @Override
        <T> T within(Supplier<T> run) {
            return ValueTable.within(() -> StandInSignatures.within(() -> StandInKeyExchange.within(run)));
        }

        @Override
        RelayCryptography relays() {
            return new StandInRelays();
        }
    };

    /** Virtual time that a signature takes, made or verified, with either kind. */
    static final long SIGNATURE_MICROS = 100;

    /** One unit of gossip's budgets: a Chaum–Pedersen proof. */
    private static final long PROOF_UNIT_MICROS = 600;

    /** Virtual time until gossip has its verdict, with either kind. */
    static long verifyMicros(GossipItem item) {
        boolean proof = item.kind() == GossipKind.RECEIPT || item.kind() == GossipKind.SLASHING;
        return proof ? PROOF_UNIT_MICROS * ItemVerifiers.costUnits(item) : SIGNATURE_MICROS;
    }

    /** Runs a mesh with it. */
    abstract <T> T within(Supplier<T> run);

    abstract RelayCryptography relays();
}
