package org.nonos.mesh.apps.sharing.zone.owner;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneChanges;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneReader;

/**
 * The changes that an owner makes. Each looks the zone up first, is on disk when it returns the zone's hash, and is then placed by
 * {@link OwnerUpkeep}. A share is only staged here, and can be cancelled until the visit that places it commits it.
 */
public final class ZoneOwner {

    /** @param root present for a zone that is not stored yet */
    public record Target(String name, WorkingKey key, Optional<RootKey> root) {
        Bytes32 zone() {
            return key.address().id().hash();
        }
    }

    private final OwnerParts parts;
    private final OwnerUpkeep upkeep;
    private final ZoneContext context;
    private final OwnerStore store;
    private final HeadWriter heads;

    public ZoneOwner(OwnerParts parts, OwnerUpkeep upkeep) {
        this.parts = parts;
        this.upkeep = upkeep;
        this.context = parts.context();
        this.store = parts.store();
        this.heads = new HeadWriter(parts, upkeep);
    }

    /** Returns the zone of that name, or a new one. A withdrawn zone gives its name up, since its link may have leaked. */
    public Target target(Optional<Petname> name) {
        name.map(Petname::text).ifPresent(store::commitNamed);
        return name.map(Petname::text)
                .flatMap(store::holderOf)
                .map(ZoneOwner::target)
                .orElseGet(() -> {
                    RootKey root = RootKey.generate(context.random());
                    return new Target(
                            name.map(Petname::text).orElse(""),
                            root.newWorkingKey(1, context.random()),
                            Optional.of(root));
                });
    }

    public static Target target(OwnedZone zone) {
        return new Target(zone.name(), zone.key(), Optional.empty());
    }

    public ZoneRecovery recovery() {
        return new ZoneRecovery(parts, upkeep);
    }

    /** Stores the ticket, and has the zones that exist placed at its mirror too. */
    public TicketTable.HeldTicket useMirror(Ticket ticket) {
        parts.deposits().prepare();
        TicketTable.HeldTicket held = parts.tickets().add(ticket);
        upkeep.visitAllWithin(0);
        return held;
    }

    public Bytes32 share(ShareRequest request, FileSource files) throws IOException {
        return share(request, "", files, new ShareAttempt());
    }

    /** @param title what the owner's list calls the files; if it is empty, their first names */
    public Bytes32 share(ShareRequest request, String title, FileSource files, ShareAttempt attempt)
            throws IOException {
        Target target = target(request.name());
        Bytes32 zone = target.zone();
        try (var _ = store.lock(zone, target.name())) {
            try {
                parts.tickets().propose(zone, request, !store.zones().contains(zone));
                write(target, request, title, files, attempt);
            } finally {
                if (store.staged(zone).isEmpty()) {
                    parts.tickets().discard(zone);
                    store.find(zone)
                            .ifPresentOrElse(
                                    it -> parts.reviewHosting(it, false),
                                    () -> parts.hosting().stop(zone));
                }
            }
        }
        context.count(ZoneEvent.SHARED);
        upkeep.visitNow(zone);
        return zone;
    }

    /** Encrypts the files into packs, and stages the share. */
    private void write(Target target, ShareRequest request, String title, FileSource files, ShareAttempt attempt)
            throws IOException {
        Bytes32 zone = target.zone();
        hostIfUnmirrored(target, request);
        Optional<HeadAnswers> found = heads.lookUp(zone);
        heads.requireWritable(zone, attempt.overwrites());
        store.find(zone).ifPresent(store.combined()::requireAcceptsFiles);
        found.filter(_ -> !request.fresh())
                .ifPresent(answers ->
                        parts.mirrors().fetchPacks(store.require(zone).head(), answers));
        WrittenVersion before = store.find(zone).map(ZoneOwner::base).orElse(WrittenVersion.EMPTY);
        int copies = request.copies()
                .or(() -> store.find(zone).map(it -> it.head().copies()))
                .orElse(Placement.UPLOADS);
        VersionWriter writer = new VersionWriter(context, store.packs(), zone);
        WrittenVersion version = writer.write(
                before.content(),
                request,
                FilteredSource.of(files, sourceOf(target, attempt)),
                parts.mirrors().uploadEarly(target.key().address().id(), copies));
        if (!request.force()) {
            UpdateGuards.requireContent(before, version);
            guard(target, attempt, writer.changes());
        }
        ZoneNotes notes = new ZoneNotes(title.isBlank() ? writer.topNames() : title, 0);
        attempt.stage(
                zone,
                () -> store.atomically(() -> {
                    // A visit may have learnt of another version while the files were written.
                    heads.requireWritable(zone, attempt.overwrites());
                    Optional<OwnedZone> same = store.find(zone).filter(it -> isUnchanged(it, version, request));
                    return stage(new StagedShare(
                            same.map(it -> renewedIfDue(it, request))
                                    .orElseGet(() -> heads.next(target, version, request, found)),
                            target.root(),
                            sourceOf(target, attempt),
                            same.isPresent() ? store.notesOf(zone) : notes,
                            parts.tickets().choiceOf(zone),
                            request.fresh() && same.isEmpty(),
                            lastNewChunk(zone, version, before)));
                }));
    }

    private void guard(Target target, ShareAttempt attempt, ZoneChanges changes) {
        ZoneSource remembered = store.sourceOf(target.name());
        new UpdateGuards(remembered, sourceOf(target, attempt), changes).requireSameFolder();
        if (store.find(target.zone()).filter(OwnedZone::isOvertaken).isPresent()) {
            new UpdateGuards(remembered.withoutPaths(), sourceOf(target, attempt), changes).requireNoAdditions();
        } else if (store.isRecovered(target.zone())) {
            new UpdateGuards(remembered, sourceOf(target, attempt), changes).requireNoAdditions();
        }
    }

    /** An upload that names no source makes the remembered paths untrue, and a watch of those paths must not overwrite it. */
    private ZoneSource sourceOf(Target target, ShareAttempt attempt) {
        return attempt.source().orElseGet(() -> store.sourceOf(target.name()).withoutPaths());
    }

    /** No mirror can have a pack that was encrypted just now, so none can complete the version without its last chunk. */
    private Optional<ChunkId> lastNewChunk(Bytes32 zone, WrittenVersion version, WrittenVersion before) {
        return version.packs().reversed().stream()
                .filter(pack -> !before.packs().contains(pack))
                .findFirst()
                .map(pack -> new ChunkId(pack, store.packs().storedChunks(zone, pack) - 1));
    }

    /** A share that changes nothing writes nothing, and only has the zone placed again. */
    private BooleanSupplier stage(StagedShare share) {
        Bytes32 zone = share.zone();
        String name = share.next().name();
        if (store.find(zone).equals(Optional.of(share.next()))
                && share.source().equals(store.sourceOf(name))
                && !parts.tickets().proposesChange(zone)) {
            parts.tickets().discard(zone);
            upkeep.statuses().begin(zone);
            return () -> true;
        }
        return upkeep.stage(share);
    }

    /** A service that is started now is reachable by the time that the files are written. */
    private void hostIfUnmirrored(Target target, ShareRequest request) {
        boolean unmirrored = request.copies().equals(Optional.of(0))
                || parts.mirrors()
                        .candidates(target.key().address().id(), List.of())
                        .isEmpty();
        if (unmirrored && !parts.hosting().start(target.zone())) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_ROOM,
                    new OwnerWarning(
                                    OwnerWarning.Kind.HOSTING_LIMIT,
                                    String.valueOf(parts.hosting().maxZones()))
                            .sentence());
        }
    }

    /** The newest files, which mirrors have, with this node's own labels. */
    private static WrittenVersion base(OwnedZone zone) {
        ZoneContent own = zone.written().content();
        return zone.written().with(new ZoneContent(zone.content().files(), own.service(), own.labels()));
    }

    private boolean isUnchanged(OwnedZone zone, WrittenVersion next, ShareRequest request) {
        return !zone.isOvertaken()
                && !context.isMisdated(zone.head())
                && next.content().files().equals(zone.content().files())
                && request.copies().orElse(zone.head().copies()) == zone.head().copies();
    }

    /** Without a running node, sharing again is all that renews a zone. */
    private OwnedZone renewedIfDue(OwnedZone zone, ShareRequest request) {
        boolean due = request.lifetimeMillis().isPresent()
                || context.nowMillis() - zone.head().signedAtMillis() > zone.lifetimeMillis() / 100;
        return due ? heads.renewed(zone, request) : zone;
    }

    /** Shares the files of an earlier version again, without what has been excluded since. Labels stay as they are. */
    public Bytes32 restore(OwnedZone zone, String version, boolean overwrite) {
        store.commit(zone.hash());
        ZoneHistory.Version earlier = store.history().of(zone.hash()).stream()
                .filter(it -> it.number().toString().equals(version))
                .findFirst()
                .orElseThrow(() -> new ZoneFailure(
                        ZoneFailure.Reason.NOT_FOUND,
                        "This node does not keep that version; mesh zone history lists those that it does."));
        try {
            ZoneReader reader = store.reader(zone.hash(), earlier.files());
            return share(
                    new ShareRequest(
                            Optional.of(new Petname(zone.name())),
                            Optional.empty(),
                            Optional.empty(),
                            reader.isSingleFile(),
                            false,
                            true),
                    store.notesOf(zone.hash()).title(),
                    sink -> reader.walk(
                            "",
                            entry -> sink.add(entry, reader.attributes(entry), reader.read(entry, 0, entry.bytes()))),
                    new ShareAttempt().from(store.sourceOf(zone.name())).overwriting(overwrite));
        } catch (IOException e) {
            throw ZoneFailure.conflict(
                    ErrorCodes.COPY_DAMAGED,
                    "This node's copy of that version is damaged; check the disk, or restore another.");
        }
    }

    /** Refuses a release in a zone that is known to be withdrawn, written elsewhere, or for shared files. It asks no other node. */
    public void requireWritable(OwnedZone zone) {
        heads.requireWritable(zone.hash(), false);
        store.combined().requireAcceptsReleases(zone);
    }

    /** @param value empty removes the label */
    public Bytes32 setLabel(Target target, Label label, Optional<LabelTarget> value) {
        return setLabels(target, Map.of(label, value));
    }

    /** Changes several labels in one version. Without any change, it creates a new zone that is empty. */
    public Bytes32 setLabels(Target target, Map<Label, Optional<LabelTarget>> changes) {
        return heads.change(target.zone(), target.name(), found -> {
            heads.requireWritable(target.zone(), false);
            WrittenVersion before =
                    store.find(target.zone()).map(OwnedZone::written).orElse(WrittenVersion.EMPTY);
            Map<Label, LabelTarget> labels = new HashMap<>(before.content().labels());
            changes.forEach((label, value) -> {
                if (labels.remove(label) == null && value.isEmpty()) {
                    throw new ZoneFailure(
                            ZoneFailure.Reason.UNKNOWN_NAME, "The zone has no such label; mesh zone show lists them.");
                }
                value.ifPresent(it -> labels.put(label, it));
            });
            if (CombinedZones.hasRelease(labels.values())) {
                store.find(target.zone()).ifPresent(store.combined()::requireAcceptsReleases);
            }
            heads.publish(
                    target,
                    before.with(new ZoneContent(
                            before.content().files(), before.content().service(), labels)),
                    found);
        });
    }

    /** It takes no lock: a share that is running must not hold it up, and can sign nothing after it. */
    public Bytes32 withdraw(OwnedZone zone) {
        heads.lookUp(zone.hash());
        heads.withdraw(zone.hash());
        upkeep.changed(zone.hash());
        return zone.hash();
    }

    public Bytes32 renew(OwnedZone zone, Optional<Long> lifetimeMillis) {
        ShareRequest request = new ShareRequest(Optional.empty(), lifetimeMillis, Optional.empty(), false, false);
        return heads.change(
                zone.hash(), zone.name(), _ -> store.update(zone.hash(), old -> heads.renewed(old, request)));
    }
}
