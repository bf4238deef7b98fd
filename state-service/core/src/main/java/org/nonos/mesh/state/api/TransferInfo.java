package org.nonos.mesh.state.api;

import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * One fetch.
 *
 * @param failure one sentence, empty unless it failed
 * @param holders from whom shards came
 * @param endedAtMillis 0 while it runs
 * @param anonymity what its circuits hide, and what reduces it; empty while unknown
 * @param legs the circuits that serve it and the last that did; after a restart of the node those before it are
 *     forgotten
 * @param fare what its circuits pay, for people; empty while unknown, and after a restart
 */
public record TransferInfo(
        String transferId,
        Bytes32 capsuleId,
        FetchOptions options,
        TransferState state,
        TransferProgress progress,
        String failure,
        FailureCause cause,
        List<NodeId> holders,
        long startedAtMillis,
        long endedAtMillis,
        String anonymity,
        List<LegInfo> legs,
        String fare,
        TransferPhase phase) {

    public TransferInfo {
        holders = List.copyOf(holders);
        legs = List.copyOf(legs);
    }

    /** Returns how much this node served to others during the fetch. */
    public long servedBytes() {
        return progress.servedBytes();
    }
}
