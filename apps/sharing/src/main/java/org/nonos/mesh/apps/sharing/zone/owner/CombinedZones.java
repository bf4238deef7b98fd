package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.ZoneContent;

/**
 * Keeps shared files and releases in separate zones, because one link opens both and usually goes to different people. A zone may
 * have both if its owner has asked for that, or if it has both already.
 */
public final class CombinedZones {
    private final RowTable<Boolean> allowed;

    CombinedZones(RowTable.Source tables) {
        this.allowed = tables.open("combined", new RowFormat<>((it, out) -> out.u8(it ? 1 : 0), ByteReader::flag));
    }

    public void allow(Bytes32 zone) {
        allowed.put(zone, true);
    }

    void forget(Bytes32 zone) {
        allowed.remove(zone);
    }

    void requireAcceptsFiles(OwnedZone zone) {
        if (!hasFiles(zone) && hasRelease(zone)) {
            require(
                    zone,
                    "has releases, so everybody who follows them could read these files. Nothing was shared."
                            + " Share them under another name");
        }
    }

    void requireAcceptsReleases(OwnedZone zone) {
        if (hasFiles(zone) && !hasRelease(zone)) {
            require(
                    zone,
                    "has shared files, which everybody who follows this release could read. No label was set."
                            + " Use another name after the label's dot");
        }
    }

    private void require(OwnedZone zone, String problem) {
        if (!allowed.get(zone.hash()).orElse(false)) {
            String name = OwnerStore.labelledName(zone).text();
            throw ZoneFailure.conflict(
                    ErrorCodes.NOT_APPLICABLE,
                    "The link of " + name + " " + problem + ", or allow both under one link with mesh zone combine "
                            + (zone.name().isEmpty() ? "LINK" : name) + ".");
        }
    }

    private static boolean hasFiles(OwnedZone zone) {
        return zone.content().files().isPresent();
    }

    private static boolean hasRelease(OwnedZone zone) {
        ZoneContent own = zone.written().content();
        return hasRelease(own.labels().values());
    }

    static boolean hasRelease(Collection<LabelTarget> targets) {
        return targets.stream().anyMatch(LabelTarget.Capsule.class::isInstance);
    }
}
