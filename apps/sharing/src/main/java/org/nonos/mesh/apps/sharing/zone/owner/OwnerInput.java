package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.protocol.identity.NodeId;

/** What {@link OwnerCore} is told. Each input answers the last {@link OwnerEffect}. */
sealed interface OwnerInput {
    /** The visit begins, or an effect without a result has been carried out. */
    record Done() implements OwnerInput {}

    /**
     * @param undialled the invited mirrors that could not be dialled just now
     * @param offline whether this node has no link, so that silence says nothing about others
     * @param settled the zone's row, if a full visit has found the zone in order and nothing has changed since
     * @param checkDue whether a settled zone is due for its spot check
     */
    record Connected(
            Set<NodeId> undialled,
            boolean offline,
            boolean smallMesh,
            Optional<SettledZones.Row> settled,
            boolean checkDue)
            implements OwnerInput {}

    record LookedUp(HeadAnswers answers) implements OwnerInput {}

    record Audited(NodeId mirror, boolean passed) implements OwnerInput {}

    /**
     * @param mirrors the mirrors that may be asked, in the order of preference
     * @param invited those of them that have given this node a ticket
     * @param chunks the size of the version
     */
    record Candidates(List<NodeId> mirrors, Set<NodeId> invited, int chunks) implements OwnerInput {}

    /** @param promised the mirrors that agreed to store the version, even if the upload then failed */
    record Kept(Map<NodeId, MirrorClient.Result> results, Set<NodeId> promised) implements OwnerInput {}

    record Probed(List<NodeId> silent) implements OwnerInput {}

    /** @param lacking the invited holders that have not stored the zone's key */
    record Deposited(List<NodeId> lacking) implements OwnerInput {}

    record Announced(HeadClient.Delivery delivery) implements OwnerInput {}

    /** @param mirrors the mirrors that show no head below the one that they were asked about */
    record MovedOn(Set<NodeId> mirrors) implements OwnerInput {}

    /** No other node can reach the zone's hidden service yet. */
    record ServiceUnreachable() implements OwnerInput {}

    /** Another change of the zone has come since the visit began, and the effect was not carried out. */
    record Superseded() implements OwnerInput {}

    /** The share that the visit was placing has been cancelled. */
    record Cancelled() implements OwnerInput {}

    /** The effect has failed, usually because of this node's disk. */
    record Failed(ZoneFailure failure) implements OwnerInput {}
}
