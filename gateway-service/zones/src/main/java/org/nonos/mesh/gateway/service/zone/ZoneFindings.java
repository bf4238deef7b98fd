package org.nonos.mesh.gateway.service.zone;

import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.zone.disk.ZoneDisk;
import org.nonos.mesh.gateway.zone.ZoneEvent;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.gateway.zone.owner.StatusTable;
import org.nonos.mesh.gateway.zone.owner.ZoneStatus;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;

/** The read-only token sees findings, so none names a zone. */
record ZoneFindings(NodeRoles roles, ZoneDisk disk, ZoneMetrics metrics) implements FindingSource {

    @Override
    public void refresh(Findings findings) {
        StatusTable owned = roles.ownerUpkeep().statuses();
        findings.when(
                owned.count(it -> it.state() == ZoneStatus.State.LOCAL) > 0,
                Finding.info(
                        "GATEWAY-ZONE-UNMIRRORED",
                        "A shared link has no mirror, so it works only while this node runs.",
                        "Have a friend run mesh mirror invite, and give the ticket to mesh mirror use."));
        findings.when(
                owned.count(it -> it.state() == ZoneStatus.State.UNAVAILABLE) > 0,
                Finding.warning(
                        "GATEWAY-ZONE-UNAVAILABLE",
                        "Neither this node nor a mirror serves one of its links.",
                        "mesh zone list shows which, and mesh zone show says why."));
        findings.when(
                owned.count(ZoneStatus::overtaken) > 0,
                Finding.warning(
                        "GATEWAY-ZONE-OVERTAKEN",
                        "The mesh has a newer version of a zone than this node wrote.",
                        "mesh zone list marks it. After a restored backup or with a second writer, run mesh zone recover. Otherwise its key is stolen: run mesh zone rotate."));
        findings.when(
                owned.count(it -> it.state() == ZoneStatus.State.WAITING) > 0,
                Finding.warning(
                        "GATEWAY-ZONE-WAITING",
                        "No mirror has taken an update yet, so readers still get the version before it.",
                        "mesh zone list shows which, and mesh zone show says why."));
        findings.when(
                owned.count(it -> it.state() == ZoneStatus.State.WITHDRAWN
                                && !it.warnings().isEmpty())
                        > 0,
                Finding.warning(
                        "GATEWAY-ZONE-WITHDRAWING",
                        "A withdrawal has not reached every mirror, so its link may still work.",
                        "Keep this node running and online; mesh zone list marks the link."));
        findings.when(
                owned.count(it -> it.state() != ZoneStatus.State.WITHDRAWN && it.isIncomplete()) > 0,
                Finding.warning(
                        "GATEWAY-ZONE-INCOMPLETE",
                        "A mirror may still serve files that an update with --fresh has removed, or the mirror for browsers lacks the newest version.",
                        "Keep this node running and online; mesh zone list marks the link, and mesh zone show names the mirror."));
        findings.when(
                roles.ownerUpkeep().awaitsClock(),
                Finding.warning(
                        "GATEWAY-ZONE-CLOCK",
                        "A zone is due to be renewed or deleted, but no peer has confirmed this machine's clock.",
                        "Check the clock and the network; mesh zone renew renews it anyway."));
        findings.when(
                metrics.isRecent(ZoneEvent.MIRROR_FULL),
                Finding.info(
                        "GATEWAY-MIRROR-FULL",
                        "This mirror has refused a zone within the last hour because a quota is full; it keeps what it has.",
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
                        "This node keeps as many heads as it may, and has refused a new zone within the last hour.",
                        "Raise mesh.gateway.zones.max-heads; each takes 20 kB of disk."));
        findings.when(
                metrics.isRecent(ZoneEvent.CHUNK_DAMAGED)
                        || disk.keys().hasDamage()
                        || disk.records().hasDamage(),
                Finding.warning(
                        "GATEWAY-ZONE-DAMAGED",
                        "A file of a zone is damaged. Mirrored packs are fetched again; keys and names are not.",
                        "Check the disk. If a zone or a name is missing, restore gateway/zone-keys from a backup."));
    }
}
