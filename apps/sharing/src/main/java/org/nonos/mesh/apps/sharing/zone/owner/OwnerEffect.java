package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * What {@link OwnerCore} wants done. One effect is outstanding at a time. It is answered by {@code Done} unless its comment names
 * another {@link OwnerInput}, and any effect may be answered by {@code Superseded} or {@code Failed}.
 */
sealed interface OwnerEffect {
    /** Dials the invited mirrors that need it, and is answered by {@code Connected}. */
    record Connect() implements OwnerEffect {}

    /** Reads the next few chunks of this node's own copy, so that damage is found. */
    record Scrub() implements OwnerEffect {}

    /** Asks these nodes for their heads, and is answered by {@code LookedUp}. */
    record LookUp(List<NodeId> directories, List<NodeId> mirrors) implements OwnerEffect {}

    /** Stores the highest head that a lookup has found. */
    record Learn(HeadAnswers answers) implements OwnerEffect {}

    /** Fetches chunks from the mirror as a reader would, and is answered by {@code Audited}. */
    record Audit(NodeId mirror) implements OwnerEffect {}

    /** This is answered by {@code Candidates}. */
    record ListCandidates() implements OwnerEffect {}

    /**
     * Asks the mirrors at the same time to store the version, and is answered by {@code Kept}. A staged share is committed before
     * its last chunk is sent.
     */
    record Keep(List<NodeId> mirrors, ZoneRequest.Mode mode) implements OwnerEffect {}

    /** Finds out which of the mirrors are offline, and is answered by {@code Probed}. */
    record Probe(List<NodeId> mirrors) implements OwnerEffect {}

    /** Commits the staged share, or is answered by {@code Cancelled}. */
    record Commit() implements OwnerEffect {}

    /** Tells the mirrors to delete what they got of a cancelled share. */
    record Abandon(List<NodeId> mirrors) implements OwnerEffect {}

    /** @param promised mirrors that may have the version too, although that is not confirmed */
    record RecordHolders(Collection<NodeId> holders, Set<NodeId> promised) implements OwnerEffect {}

    /** Records that the mirrors no longer serve what the owner has withdrawn or purged. */
    record RecordConfirmations(Set<NodeId> mirrors) implements OwnerEffect {}

    /** Leaves the zone's key with its invited holders, and is answered by {@code Deposited}. */
    record Deposit(List<NodeId> audited) implements OwnerEffect {}

    /** Checks the other zones that the mirrors hold, because they have refused this one. */
    record RecheckOthers(List<NodeId> mirrors) implements OwnerEffect {}

    /** Signs the head again with a new date, because it is due. */
    record Renew() implements OwnerEffect {}

    /** Signs the head again, so that it names these mirrors. */
    record NameMirrors(List<NodeId> mirrors, long lifetimeMillis) implements OwnerEffect {}

    /** Replaces a head that is dated in the future by a higher version. A renewal with the right date would rank below it. */
    record Redate() implements OwnerEffect {}

    /** Renews the earlier version that readers get while an update waits. */
    record RenewPublished() implements OwnerEffect {}

    /** Lets a waiting update be published, because the mirrors have lost the earlier version. */
    record StopWaiting() implements OwnerEffect {}

    /** Sends the published head to these nodes, and is answered by {@code Announced}. */
    record Announce(List<NodeId> directories, List<NodeId> mirrors) implements OwnerEffect {}

    /** Asks the mirrors whether they still show an earlier head, and is answered by {@code MovedOn}. */
    record AskMovedOn(List<NodeId> mirrors) implements OwnerEffect {}

    /** Fetches the packs that this node lacks from their holders. */
    record FetchPacks(HeadAnswers answers) implements OwnerEffect {}

    record Settle(int directories, List<NodeId> absent) implements OwnerEffect {}

    record Unsettle() implements OwnerEffect {}

    record PassSpotCheck(SettledZones.Row row) implements OwnerEffect {}

    /** Reads the zone again, deletes unused packs, and starts or stops the zone's hidden service. */
    record Tidy(boolean justChanged) implements OwnerEffect {}

    /** Waits until others can reach the zone's hidden service, or is answered by {@code ServiceUnreachable}. */
    record AwaitService() implements OwnerEffect {}

    /** Records that the zone's copies were looked for just now. */
    record NoteCheck() implements OwnerEffect {}

    /** The last effect of a visit, which is not answered. */
    sealed interface End extends OwnerEffect {}

    /**
     * @param complete false if another visit should follow soon
     * @param latestDelayMillis the next visit must not come later
     * @param needsClock whether there is work to do once the clock is confirmed
     */
    record Finish(
            ZoneStatus status, boolean complete, long usualDelayMillis, long latestDelayMillis, boolean needsClock)
            implements End {}

    /** Deletes a plain share that expired long ago. */
    record Forget() implements End {}
}
