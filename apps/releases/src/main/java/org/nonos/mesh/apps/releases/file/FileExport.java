package org.nonos.mesh.apps.releases.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.protocol.realm.RealmKey;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.file.FileHeader;
import org.nonos.mesh.rollout.file.FileRecords;
import org.nonos.mesh.rollout.file.ReleaseFileWriter;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.signal.CarrierSignals;
import org.nonos.mesh.zone.HeadSelector;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;

/** Makes release files. Calls block, and fail with a {@link ZoneFailure}. */
public record FileExport(ZoneContext context, NodeRoles roles, FileCapsules capsules, Supplier<RealmKeys> realmKeys) {

    /** Begins the file of a label, or of a capsule that is named by its id. */
    public ReleaseFileWriter open(String typed) {
        return TypedId.parse(typed)
                .asOptional()
                .map(this::ofCapsule)
                .orElseGet(() -> ofLabel(ZoneFailure.require(LabelName.parse(typed), ZoneFailure.Reason.BAD_LINK)));
    }

    private ReleaseFileWriter ofCapsule(Bytes32 id) {
        FileRecords records = new FileRecords(Optional.empty(), Optional.empty(), held(id, "this capsule"));
        if (records.isPrivate()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "This capsule is a private release, so write its label to the file, as in mesh broadcast stable.shop --to FILE.");
        }
        return writer(records, Optional.empty());
    }

    private ReleaseFileWriter ofLabel(LabelName name) {
        ZoneLink link = roles.resolver().linkOf(name.zone().text());
        ZoneAddress address = link.address();
        ZoneHead head = headOf(link);
        ZoneContent zone = ZoneFailure.require(
                new HeadSelector(link, context.realm(), Optional.of(head)).content(context.nowMillis()),
                ZoneFailure.Reason.MALFORMED);
        if (!(zone.labels().get(name.label()) instanceof LabelTarget.Capsule(Bytes32 release, var _))) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNKNOWN_NAME,
                    name.text() + " names no capsule; mesh capsule publish --as " + name.text() + " gives it one.");
        }
        return writer(
                new FileRecords(
                        Optional.of(new FileRecords.Labelled(head, name.label(), CarrierSignals.of(address))),
                        Companion.in(zone, name.label())
                                .map(id -> enclose(held(id, "the approvals of " + name.text()))),
                        held(release, "the release of " + name.text())),
                Optional.of(address));
    }

    /** The owner asks no other node, because she may be offline herself. */
    private ZoneHead headOf(ZoneLink link) {
        return roles.owned()
                .find(link.address().id().hash())
                .filter(it -> !it.isOvertaken())
                .map(OwnedZone::published)
                .orElseGet(() -> roles.resolver().find(link, false).head());
    }

    private FileRecords.Capsule held(Bytes32 id, String what) {
        return capsules.held(id)
                .orElseThrow(() -> ZoneFailure.conflict(
                        ErrorCodes.CAPSULE_NOT_HELD,
                        "This node has no whole copy of " + what + "; get one with mesh capsule fetch " + id.hex()
                                + "."));
    }

    private FileRecords.Enclosed enclose(FileRecords.Capsule companion) {
        if (companion.length() > Companion.MAX_BYTES) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.MALFORMED,
                    "The label for the approvals names a capsule that is too large to hold approvals.");
        }
        try (InputStream in = capsules.content(companion)) {
            return new FileRecords.Enclosed(companion, in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A file can be read by exactly those who could fetch its capsules from the mesh, and by those who have the link. */
    private ReleaseFileWriter writer(FileRecords records, Optional<ZoneAddress> address) {
        List<RealmKey> keys = realmKeys.get().all();
        FileHeader.Audience audience = records.isPrivate()
                ? FileHeader.Audience.LINK_HOLDERS
                : keys.isEmpty() ? FileHeader.Audience.EVERYBODY : FileHeader.Audience.MEMBERS;
        Stream<byte[]> link = address.map(ZoneAddress::toArray).stream();
        Stream<byte[]> secrets = switch (audience) {
            case EVERYBODY -> Stream.of(FileHeader.publicSecret());
            case MEMBERS -> Stream.concat(link, keys.stream().map(RealmKey::fileSecret));
            case LINK_HOLDERS -> link;
        };
        return new ReleaseFileWriter(
                records, capsules.content(records.release()), audience, secrets.toList(), context.random());
    }
}
