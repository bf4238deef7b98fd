package org.nonos.mesh.apps.releases.file;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.releases.follow.AllFollows;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.protocol.realm.RealmKey;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.file.FileHeader;
import org.nonos.mesh.rollout.file.FileRecords;
import org.nonos.mesh.rollout.file.ReleaseFileReader;
import org.nonos.mesh.rollout.signal.CarrierSignals;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneId;

/**
 * Takes a release file in. Nothing is kept before the file's last byte has been checked. The follows then judge the release as they judge
 * any other, so this class knows nothing of their requirements.
 */
public record FileImport(
        ZoneContext context,
        NodeRoles roles,
        AllFollows follows,
        FileCapsules capsules,
        ReceivedLabels labels,
        CarrierAnnouncer announcer,
        Supplier<RealmKeys> realmKeys) {

    /**
     * Says what a file has brought.
     *
     * @param repeated whether the label's last file had brought the same
     * @param follows are the names of this node's follows of the label
     */
    public record Received(FileRecords records, boolean listed, boolean repeated, List<String> follows) {}

    /**
     * Blocks until the file is stored.
     *
     * @param length is that of the file, if it is known beforehand
     * @param wantsListed is empty if the node is to offer the release unless that would give a hidden follow away
     * @throws ZoneFailure if the file is refused
     */
    public Received receive(InputStream in, Optional<Long> length, Optional<Boolean> wantsListed) throws IOException {
        FileHeader header = require(FileHeader.decode(in.readNBytes(FileHeader.BYTES)));
        length.ifPresent(it -> require(header.withLength(it)));
        ReleaseFileReader file = new ReleaseFileReader(header, keyOf(header), in);
        FileRecords records = require(file.records());
        if (records.label().isPresent()) {
            return receiveLabel(file, records, records.label().get(), wantsListed);
        }
        boolean listed = wantsListed.orElse(true);
        try (FileCapsules.Upload upload =
                capsules.begin(records.release(), new FileCapsules.Terms(false, listed, Optional.empty()))) {
            copy(file, upload);
            upload.commit();
        }
        return new Received(records, listed, false, List.of());
    }

    private Received receiveLabel(
            ReleaseFileReader file, FileRecords records, FileRecords.Labelled label, Optional<Boolean> wantsListed)
            throws IOException {
        ZoneId zone = label.head().zone();
        Optional<ZoneAddress> address =
                addresses().filter(it -> label.head().open(it).isOk()).findFirst();
        if (address.isEmpty() && records.isPrivate()) {
            throw locked(FileHeader.Audience.LINK_HOLDERS);
        }
        HeadCheck check = new HeadCheck(context, roles);
        check.admit(records, address);
        boolean listed = wantsListed.orElseGet(
                () -> !follows.hides(zone, !realmKeys.get().isEmpty()));
        FileCapsules.Terms terms = new FileCapsules.Terms(true, listed, address.map(ZoneAddress::accessKey));
        ReceivedLabels.Row row = new ReceivedLabels.Row(
                zone.hash(),
                label.name(),
                address.map(CarrierSignals::of).orElse(label.signals()),
                records.capsules().stream().map(it -> copyOf(it, terms)).toList(),
                listed);
        boolean repeated = labels.contains(row);
        try (FileCapsules.Upload upload = capsules.begin(records.release(), terms)) {
            copy(file, upload);
            // A newer version may have arrived while the content was read.
            labels.replace(row, () -> check.admit(records, address), () -> {
                upload.commit();
                records.approvals().ifPresent(it -> store(it, terms));
            });
        }
        roles.resolver().noteCarried(zone.hash());
        announcer.announceSoon(zone.hash());
        return new Received(records, listed, repeated, follows.checkSoon(zone, label.name()));
    }

    private static ReceivedLabels.Copy copyOf(FileRecords.Capsule capsule, FileCapsules.Terms terms) {
        Bytes32 id = capsule.id();
        return new ReceivedLabels.Copy(
                id, capsule.manifest().isPrivate() ? terms.key().orElseThrow().alias(id) : id);
    }

    private static void copy(ReleaseFileReader file, FileCapsules.Upload upload) throws IOException {
        for (byte[] part = require(file.content()); part.length > 0; part = require(file.content())) {
            upload.write(part);
        }
    }

    private void store(FileRecords.Enclosed approvals, FileCapsules.Terms terms) {
        try (FileCapsules.Upload upload = capsules.begin(approvals.capsule(), terms)) {
            upload.write(approvals.content());
            upload.commit();
        }
    }

    /** The header does not name its zone, so each secret of this node is tried. */
    private byte[] keyOf(FileHeader header) {
        return Stream.of(
                        Stream.of(FileHeader.publicSecret()),
                        realmKeys.get().all().stream().map(RealmKey::fileSecret),
                        addresses().map(ZoneAddress::toArray))
                .flatMap(Function.identity())
                .flatMap(secret -> header.keyFor(secret).stream())
                .findFirst()
                .orElseThrow(() -> locked(header.audience()));
    }

    private Stream<ZoneAddress> addresses() {
        return Stream.of(
                        follows.addresses(),
                        roles.names().all().stream().map(it -> it.link().address()),
                        roles.owned().zones().stream()
                                .flatMap(it -> roles.owned().find(it).stream())
                                .map(OwnedZone::address))
                .flatMap(Function.identity())
                .distinct();
    }

    private static ZoneFailure locked(FileHeader.Audience audience) {
        return switch (audience) {
            case EVERYBODY -> refusal(ErrorCodes.BAD_RELEASE_FILE, "the file was altered, and its key does not fit");
            case MEMBERS ->
                refusal(
                        ErrorCodes.LOCKED_RELEASE_FILE,
                        "the file is for the members of a closed mesh, and this node has none of the realm keys that its writer had");
            case LINK_HOLDERS ->
                refusal(
                        ErrorCodes.LOCKED_RELEASE_FILE,
                        "the file has a private release, and this node lacks the link of its zone; run mesh name add NAME LINK"
                                + " first, or receive the file on a node that follows the label");
        };
    }

    private static <T> T require(Decoded<T> decoded) {
        return switch (decoded) {
            case Decoded.Ok<T>(T value) -> value;
            case Decoded.Refused<T>(String _, String detail) -> throw refusal(ErrorCodes.BAD_RELEASE_FILE, detail);
        };
    }

    static ZoneFailure refusal(String code, String clause) {
        return ZoneFailure.conflict(
                code, Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ". Nothing was changed.");
    }
}
