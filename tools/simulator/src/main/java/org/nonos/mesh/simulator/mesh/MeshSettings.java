package org.nonos.mesh.simulator.mesh;

import java.util.Map;
import org.nonos.mesh.discovery.DiscoveryLimits;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.path.PathPolicy;
import org.nonos.mesh.routing.path.Shortening;
import org.nonos.mesh.trust.fee.FeeSettings;

/**
 * What all nodes of a simulated mesh have in common.
 *
 * @param cycles of the realm
 * @param paddingMillis for how long a link is idle before it is filled; 0: never
 * @param fault planted in some node
 * @param maxRecords of other nodes that each one keeps
 * @param paths how every node chooses its paths
 * @param rings the last that any node has made, by root: making one takes milliseconds
 * @param verdicts of all nodes, where they have {@link Cryptography#STAND_IN}
 */
record MeshSettings(
        ProofCycles cycles,

        int paddingMillis,
        PlantedFault fault,
        Cryptography cryptography,
        RadiusRule radiusRule,
        int maxRecords,
        FeeSettings fees,
        PathPolicy paths,
        Map<Bytes32, Prover.OwnedRing> rings,
        SharedVerdicts verdicts) {

    MeshSettings(
            ProofCycles cycles,
            int paddingMillis,
            PlantedFault fault,
            Cryptography cryptography,
            RadiusRule radiusRule,
            int maxRecords) {

        this(
                cycles,
                paddingMillis,
                fault,
                cryptography,
                radiusRule,
                maxRecords,
                FeeSettings.DEFAULT,
                PathPolicy.DEFAULT,
                new NewestMap<>(4 * RingTable.MAX_RINGS),
                new SharedVerdicts());
    }

    MeshSettings with(ProofCycles other) {
        return new MeshSettings(
                other, paddingMillis, fault, cryptography, radiusRule, maxRecords, fees, paths, rings, verdicts);
    }

    MeshSettings with(FeeSettings other) {
        return new MeshSettings(
                cycles, paddingMillis, fault, cryptography, radiusRule, maxRecords, other, paths, rings, verdicts);
    }

    /** Returns the settings of a mesh whose users accept shorter paths when it shrinks. */
    MeshSettings shortening() {
        return with(Shortening.ALWAYS);
    }

    MeshSettings with(Shortening shortening) {
        return new MeshSettings(
                cycles,
                paddingMillis,
                fault,
                cryptography,
                radiusRule,
                maxRecords,
                fees,
                paths.with(shortening),
                rings,
                verdicts);
    }

    /** From so many nodes on a mesh is not small any more, as routing sees it. */
    static final int LARGE_FROM_NODES = 24;

    static final Realm REALM = new Realm("simulated");

    /** When virtual time begins, since 1970. */
    static final long EPOCH_MILLIS = 1_800_000_000_000L;

    DiscoveryLimits discoveryLimits() {
        DiscoveryLimits usual = DiscoveryLimits.DEFAULTS;
        return new DiscoveryLimits(
                maxRecords,
                Math.min(maxRecords, usual.maxRecordsPerIntroducer()),
                usual.maxRememberedPeers(),
                usual.maxSources(),
                usual.datagramsPerSecondPerSource(),
                usual.datagramsPerSecond(),
                usual.recordsPerSecondPerPeer());
    }
}
