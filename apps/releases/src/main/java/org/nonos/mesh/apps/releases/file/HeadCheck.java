package org.nonos.mesh.apps.releases.file;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.directory.HeadDirectory;
import org.nonos.mesh.apps.sharing.zone.mirror.MirroredZone;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.store.CarriedHeads;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.file.FileRecords;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneHead;

/** Decides whether the head of a release file may be taken. It asks no other node, and changes nothing. */
record HeadCheck(ZoneContext context, NodeRoles roles) {

    /**
     * Returns the head to keep, which is the file's or a later one that leaves the label as it is.
     *
     * @param address is empty if this node lacks the zone's link, and so cannot read what a head names
     * @throws ZoneFailure if the file is old, or is not for this mesh
     */
    ZoneHead admit(FileRecords records, Optional<ZoneAddress> address) {
        ZoneHead head = records.label().orElseThrow().head();
        if (!head.isIn(context.realm())) {
            throw FileImport.refusal(
                    ErrorCodes.BAD_RELEASE_FILE, "the file was written in a mesh with another realm name");
        }
        roles.denied().requireAllowed(head.zone().hash());
        if (head.isWithdrawn()
                || address.filter(it -> !names(head, it, records)).isPresent()) {
            throw FileImport.refusal(
                    ErrorCodes.BAD_RELEASE_FILE, "the file was altered: its label does not name its capsules");
        }
        if (head.isPostdated(context.nowMillis())) {
            throw FileImport.refusal(
                    ErrorCodes.BAD_RELEASE_FILE,
                    "the file is dated " + time(head.signedAtMillis())
                            + ", which is in the future here; check this computer's clock and the publisher's");
        }
        ZoneHead newest =
                known(head.zone().hash()).filter(it -> it.compareTo(head) > 0).orElse(head);
        if (newest.isWithdrawn()) {
            throw FileImport.refusal(
                    ErrorCodes.OLD_RELEASE_FILE, "the file is old: the owner has withdrawn its zone since");
        }
        if (!newest.version().equals(head.version())
                && address.filter(it -> names(newest, it, records)).isEmpty()) {
            throw FileImport.refusal(
                    ErrorCodes.OLD_RELEASE_FILE,
                    "the file is old: it has the label as of " + time(head.signedAtMillis())
                            + ", and this node already knows a later state, of " + time(newest.signedAtMillis())
                            + "; to go back, run mesh rollout undo at the publisher and write a new file");
        }
        if (!newest.isLive(context.nowMillis())) {
            throw FileImport.refusal(
                    ErrorCodes.OLD_RELEASE_FILE,
                    "the file is old: its label expired on " + time(newest.expiresAtMillis())
                            + "; write a new file, or check this computer's clock");
        }
        return newest;
    }

    private static boolean names(ZoneHead head, ZoneAddress address, FileRecords records) {
        Label label = records.label().orElseThrow().name();
        return head.open(address)
                .asOptional()
                .filter(zone -> zone.labels().get(label) instanceof LabelTarget.Capsule(Bytes32 id, var _)
                        && id.equals(records.release().id())
                        && Companion.in(zone, label)
                                .equals(records.approvals()
                                        .map(it -> it.capsule().id())))
                .isPresent();
    }

    /** Returns the highest head that any role of this node has. */
    Optional<ZoneHead> known(Bytes32 zone) {
        return Stream.of(
                        roles.resolver().stored(zone),
                        roles.resolver().carried().find(zone).map(CarriedHeads.Carried::head),
                        roles.directory().find(zone).map(HeadDirectory.Listing::head),
                        roles.mirror().find(zone).flatMap(MirroredZone::head),
                        roles.owned().find(zone).map(OwnedZone::published))
                .flatMap(Optional::stream)
                .filter(it -> it.isIn(context.realm()))
                .max(Comparator.naturalOrder());
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
