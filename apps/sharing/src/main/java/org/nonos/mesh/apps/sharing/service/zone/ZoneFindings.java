package org.nonos.mesh.apps.sharing.service.zone;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerWarning;
import org.nonos.mesh.apps.sharing.zone.owner.StatusTable;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;

/** The read-only token sees findings, so none names a zone. */
record ZoneFindings(NodeRoles roles, LabelledCapsules capsules, ZoneDisk disk, ZoneMetrics metrics)
        implements FindingSource {

    @Override
    public void refresh(Findings findings) {
        StatusTable owned = roles.ownerUpkeep().statuses();
        findings.when(
                owned.count(it -> it.state() == ZoneStatus.State.LOCAL) > 0,
                Finding.info(
                        "GATEWAY-ZONE-UNMIRRORED",
                        "A shared link has no mirror, so it works only while this node runs.",
                        "Ask a friend with a server to run mesh mirror invite, and then run mesh mirror use with"
                                + " the ticket that it prints."));
        findings.when(
                owned.count(it -> it.state() == ZoneStatus.State.UNAVAILABLE) > 0,
                Finding.warning(
                        "GATEWAY-ZONE-UNAVAILABLE",
                        "One of your shared links does not work, because neither this node nor a mirror serves it.",
                        "Run mesh zone list to find the link, and mesh zone show to see the reason."));
        findings.when(
                owned.count(ZoneStatus::overtaken) > 0,
                Finding.warning(
                        "GATEWAY-ZONE-OVERTAKEN",
                        "The mesh has a newer version of one of your zones than the last version that this node wrote.",
                        "Run mesh zone list to find the zone. If you restored a backup or also share it from"
                                + " another machine, run mesh zone recover. Otherwise its key has been stolen, and you"
                                + " should run mesh zone rotate."));
        findings.when(
                owned.count(it -> it.state() == ZoneStatus.State.WAITING) > 0,
                Finding.warning(
                        "GATEWAY-ZONE-WAITING",
                        "No mirror has accepted one of your updates yet, so readers still get the previous version.",
                        "Run mesh zone list to find the link, and mesh zone show to see the reason."));
        findings.when(
                owned.count(it -> it.state() == ZoneStatus.State.WITHDRAWN
                                && !it.warnings().isEmpty())
                        > 0,
                Finding.warning(
                        "GATEWAY-ZONE-WITHDRAWING",
                        "A withdrawal has not reached every mirror, so its link may still work.",
                        "Keep this node running and online. Run mesh zone list to see which link is affected."));
        findings.when(
                owned.count(it -> it.state() != ZoneStatus.State.WITHDRAWN && it.isIncomplete()) > 0,
                Finding.warning(
                        "GATEWAY-ZONE-INCOMPLETE",
                        "A mirror may still serve files that an update with --fresh has removed, or the mirror for browsers lacks the newest version.",
                        "Keep this node running and online. Run mesh zone list to find the link, and mesh zone"
                                + " show to find the mirror."));
        refreshLabels(findings, owned);
        findings.when(
                roles.mirror().grants().hasSuspended(),
                Finding.warning(
                        "GATEWAY-MIRROR-SUSPENDED",
                        "A ticket or the quota for strangers has come back with a backup, and does not work until you confirm it.",
                        "Run mesh mirror list. Then run mesh mirror confirm GRANT or mesh mirror revoke GRANT for each."));
        findings.when(
                roles.ownerUpkeep().awaitsClock(),
                Finding.warning(
                        "GATEWAY-ZONE-CLOCK",
                        "A zone is due to be renewed or deleted, but no peer has confirmed this machine's clock.",
                        "Check the clock and the network. To renew the zone anyway, run mesh zone renew."));
        findings.when(
                metrics.isRecent(ZoneEvent.MIRROR_FULL),
                Finding.info(
                        "GATEWAY-MIRROR-FULL",
                        "This mirror has refused a zone within the last hour because a quota is full. The zones"
                                + " that it already stores are kept.",
                        "See mesh mirror list, and raise a quota if you want to store more."));
        findings.when(
                metrics.isRecent(ZoneEvent.STORAGE_FAILED),
                Finding.warning(
                        "GATEWAY-MIRROR-STORAGE-FAILED",
                        "This node could not store a zone for others within the last hour, because its disk is full, read-only or broken.",
                        "Check the disk of the data folder and free some space, or raise mesh.gateway.zones.quota-bytes if it is set."));
        findings.when(
                metrics.isRecent(ZoneEvent.DIRECTORY_FULL),
                Finding.warning(
                        "GATEWAY-ZONE-DIRECTORY-FULL",
                        "The table of other people's share records is full, so this node has refused a new"
                                + " record within the last hour.",
                        "Raise mesh.gateway.zones.max-heads. Each record takes 20 kB of disk space."));
        String folders = Stream.of(disk.keys(), disk.records())
                .flatMap(it -> it.damagedFolders().stream())
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        findings.when(
                metrics.isRecent(ZoneEvent.CHUNK_DAMAGED) || !folders.isEmpty(),
                Finding.warning(
                        "GATEWAY-ZONE-DAMAGED",
                        "A stored file of a zone is damaged. The node fetches mirrored content again"
                                + " automatically, but it cannot repair keys or names."
                                + (folders.isEmpty() ? "" : " Records are unreadable in " + folders + "."),
                        "Check the disk. If a zone, a name or an entry of the deny list is missing, restore gateway/zone-keys from a backup."));
    }

    private void refreshLabels(Findings findings, StatusTable owned) {
        findings.when(
                owned.count(it -> it.state() != ZoneStatus.State.WITHDRAWN
                                && it.has(OwnerWarning.Kind.LABELS_UNDELIVERED))
                        > 0,
                Finding.warning(
                        "GATEWAY-LABEL-UNDELIVERED",
                        "No other node has the newest labels of one of your zones, so followers do not see them.",
                        "Keep this node running, and connect it to its mesh. Run mesh zone list to find the zone."));
        findings.when(
                capsules.hasUnheld(),
                Finding.warning(
                        "GATEWAY-LABEL-UNHELD",
                        "One of your labels names a capsule that no node is known to offer, so new followers cannot fetch it.",
                        "Run mesh zone list and mesh zone show to find the label. Publish the release again with mesh"
                                + " capsule publish --as, or run mesh seed with the capsule's id on a node that has it and then on this one."));
        findings.when(
                owned.count(it -> it.has(OwnerWarning.Kind.RENEWAL_UNDELIVERED)) > 0,
                Finding.warning(
                        "GATEWAY-ZONE-EXPIRING",
                        "No other node has a recent renewal of one of your zones, so its link and labels will expire or have expired.",
                        "Keep this node running, connect it to its mesh, and check its clock. Run mesh zone list to"
                                + " find the zone, and mesh zone show to see the date."));
    }
}
