package org.nonos.mesh.gateway.zone.owner;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneEvent;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.remote.HeadAnswers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneReader;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * The changes that an owner makes. Each looks the zone up first, is on disk when it returns the zone's hash, and is then placed by
 * {@link OwnerUpkeep}.
 */
public final class ZoneOwner {

    /** @param root present for a zone that is not stored yet */
    public record Target(String name, WorkingKey key, Optional<RootKey> root) {
        Bytes32 zone() {
            return key.address().id().hash();
        }
    }

    private final OwnerUpkeep upkeep;
    private final ZoneContext context;
    private final OwnerStore store;
    private final HeadWriter heads;

    public ZoneOwner(OwnerUpkeep upkeep) {
        this.upkeep = upkeep;
        this.context = upkeep.context;
        this.store = upkeep.store;
        this.heads = new HeadWriter(upkeep);
    }

    /** The zone of that name, or a new one. A withdrawn zone gives its name up, since its link may have leaked. */
    public Target target(Optional<Petname> name) {
        name.ifPresent(store::releaseIfWithdrawn);
        return name.flatMap(store::named).map(ZoneOwner::target).orElseGet(() -> {
            RootKey root = RootKey.generate(context.random());
            return new Target(
                    name.map(Petname::text).orElse(""), root.newWorkingKey(1, context.random()), Optional.of(root));
        });
    }

    public static Target target(OwnedZone zone) {
        return new Target(zone.name(), zone.key(), Optional.empty());
    }

    public ZoneRecovery recovery() {
        return new ZoneRecovery(upkeep);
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
            request.mirrors()
                    .ifPresent(it -> upkeep.tickets.chooseMirrors(
                            zone, it, !store.zones().contains(zone)));
            upkeep.tickets.chooseRoute(zone, request.direct());
            hostIfUnmirrored(target, request);
            Optional<HeadAnswers> found = heads.lookUp(zone);
            heads.requireWritable(zone, attempt.overwrites());
            found.filter(_ -> !request.fresh())
                    .ifPresent(answers -> upkeep.fetchPacks(store.require(zone).head(), answers));
            WrittenVersion before = store.find(zone).map(ZoneOwner::base).orElse(WrittenVersion.EMPTY);
            VersionWriter writer = new VersionWriter(context, store.packs(), zone);
            WrittenVersion next = writer.write(
                    before.content(),
                    request,
                    FilteredSource.of(files, attempt.source().orElseGet(() -> store.sourceOf(target.name()))),
                    upkeep.uploadEarly(target.key().address().id(), request));
            if (next.empties(before) && !request.force()) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.CONFLICT,
                        "This update would remove all or nearly all of the zone, at its followers too, so nothing was shared."
                                + " Check the source, such as whether its disk is mounted; mesh share --force shares it anyway.");
            }
            attempt.commit(zone, () -> {
                // A visit may have learnt of another version while the files were written.
                heads.requireWritable(zone, attempt.overwrites());
                Earlier earlier = new Earlier(
                        store.find(zone).map(_ -> before), store.sourceOf(target.name()), store.notesOf(zone));
                attempt.source().ifPresent(it -> store.remember(target.name(), it));
                if (store.find(zone)
                        .filter(it -> isUnchanged(it, next, request))
                        .isPresent()) {
                    renewIfDue(store.require(zone), request);
                    return () -> ShareAttempt.Outcome.CANCELLED;
                }
                ZoneVersion version =
                        heads.publish(target, next, request, found).head().version();
                store.annotate(zone, _ -> new ZoneNotes(title.isBlank() ? writer.topNames() : title, 0));
                return () -> undo(zone, version, earlier);
            });
        } finally {
            if (!store.zones().contains(zone)) {
                upkeep.hosting.stop(zone);
                upkeep.tickets.forget(zone);
            }
        }
        context.count(ZoneEvent.SHARED);
        upkeep.changed(zone);
        return zone;
    }

    /** Started now, the service is reachable by the time that the files are written. */
    private void hostIfUnmirrored(Target target, ShareRequest request) {
        boolean unmirrored = request.copies().equals(Optional.of(0))
                || upkeep.tickets
                        .candidates(target.key().address().id(), List.of())
                        .isEmpty();
        if (unmirrored && !upkeep.hosting.start(target.zone())) {
            throw new ZoneFailure(ZoneFailure.Reason.NO_ROOM, upkeep.hosting.limitSentence());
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
    private void renewIfDue(OwnedZone zone, ShareRequest request) {
        if (request.lifetimeMillis().isPresent()
                || context.nowMillis() - zone.head().signedAtMillis() > zone.lifetimeMillis() / 100) {
            heads.renew(zone.hash(), request);
        }
    }

    /** What a share has replaced. */
    private record Earlier(Optional<WrittenVersion> version, ZoneSource source, ZoneNotes notes) {}

    /** A mirror may have the cancelled head, so another is signed above it. That also ends the upload. */
    private ShareAttempt.Outcome undo(Bytes32 zone, ZoneVersion version, Earlier earlier) {
        ShareAttempt.Outcome outcome = store.atomically(() -> {
            OwnedZone owned = store.require(zone);
            if (!owned.head().version().equals(version)
                    || !earlier.version().orElse(WrittenVersion.EMPTY).packs().stream()
                            .allMatch(it -> store.packs().has(zone, it))) {
                return ShareAttempt.Outcome.TOO_LATE;
            }
            earlier.version()
                    .ifPresentOrElse(
                            it -> heads.publish(target(owned), it, ShareRequest.UNCHANGED, Optional.empty()),
                            () -> heads.withdraw(zone));
            store.history().drop(zone, version);
            store.remember(owned.name(), earlier.source());
            store.annotate(zone, _ -> earlier.notes());
            return earlier.version().isEmpty() || (owned.isWaiting() && !upkeep.mayBeDelivered(zone))
                    ? ShareAttempt.Outcome.CANCELLED
                    : ShareAttempt.Outcome.REVERTED;
        });
        upkeep.changed(zone);
        return outcome;
    }

    /** Shares the files of an earlier version again, without what has been excluded since. Labels stay as they are. */
    public Bytes32 restore(OwnedZone zone, String version, boolean overwrite) {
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
                    new ShareAttempt().overwriting(overwrite));
        } catch (IOException e) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.CONFLICT,
                    "This node's copy of that version is damaged; check the disk, or restore another.");
        }
    }

    /** @param value empty removes the label */
    public Bytes32 setLabel(Target target, Label label, Optional<LabelTarget> value) {
        return heads.change(target.zone(), target.name(), found -> {
            heads.requireWritable(target.zone(), false);
            WrittenVersion before =
                    store.find(target.zone()).map(OwnedZone::written).orElse(WrittenVersion.EMPTY);
            Map<Label, LabelTarget> labels = new HashMap<>(before.content().labels());
            if (labels.remove(label) == null && value.isEmpty()) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.UNKNOWN_NAME, "The zone has no such label; mesh zone show lists them.");
            }
            value.ifPresent(it -> labels.put(label, it));
            heads.publish(
                    target,
                    before.with(new ZoneContent(
                            before.content().files(), before.content().service(), labels)),
                    ShareRequest.UNCHANGED,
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
        return heads.change(zone.hash(), zone.name(), _ -> heads.renew(zone.hash(), request));
    }
}
