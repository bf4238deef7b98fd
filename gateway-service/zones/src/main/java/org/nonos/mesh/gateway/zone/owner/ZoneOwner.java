package org.nonos.mesh.gateway.zone.owner;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneEvent;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.remote.ChunkFetcher;
import org.nonos.mesh.gateway.zone.remote.Destination;
import org.nonos.mesh.gateway.zone.remote.DirectChoice;
import org.nonos.mesh.gateway.zone.remote.HeadAnswers;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;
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

    public ZoneOwner(OwnerUpkeep upkeep) {
        this.upkeep = upkeep;
        this.context = upkeep.context;
        this.store = upkeep.store;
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

    public Bytes32 share(ShareRequest request, FileSource files) throws IOException {
        return share(request, "", files);
    }

    /** @param title what the owner's list calls the files; if it is empty, their first names */
    public Bytes32 share(ShareRequest request, String title, FileSource files) throws IOException {
        Target target = target(request.name());
        Bytes32 zone = target.zone();
        try (var _ = store.lock(zone, target.name())) {
            upkeep.tickets.chooseRoute(zone, request.direct());
            // Started now, the service is reachable by the time that the files are written.
            boolean unmirrored = request.copies().equals(Optional.of(0))
                    || upkeep.tickets
                            .candidates(target.key().address().id(), List.of())
                            .isEmpty();
            if (unmirrored && !upkeep.hosting.start(zone)) {
                throw new ZoneFailure(ZoneFailure.Reason.NO_ROOM, upkeep.hosting.limitSentence());
            }
            VersionWriter writer = new VersionWriter(context, store.packs(), zone);
            Optional<HeadAnswers> found = lookUp(zone);
            refuseWithdrawn(zone);
            found.filter(_ -> !request.fresh()).ifPresent(answers -> {
                ZoneHead head = store.require(zone).head();
                writer.recover(
                        head.packs(),
                        new ChunkFetcher(
                                context,
                                upkeep.network,
                                upkeep.heads(zone).isolation(),
                                head.zone(),
                                answers.holders(head).stream()
                                        .<Destination>map(Destination.Mirror::new)
                                        .toList()));
            });
            WrittenVersion before = current(zone);
            WrittenVersion next = writer.write(before.content(), request, files);
            if (next.empties(before) && !request.force()) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.CONFLICT,
                        "This update would remove all or nearly all of the zone, at its followers too, so nothing was shared."
                                + " Check the source, such as whether its disk is mounted; mesh share --force shares it anyway.");
            }
            publish(target, next, request, Optional.empty());
            store.annotate(zone, _ -> new ZoneNotes(title.isBlank() ? writer.topNames() : title, 0));
        } finally {
            if (!store.zones().contains(zone)) {
                upkeep.hosting.stop(zone);
                upkeep.tickets.chooseRoute(zone, DirectChoice.CIRCUITS);
            }
        }
        context.count(ZoneEvent.SHARED);
        upkeep.changed(zone);
        return zone;
    }

    /** @param value empty removes the label */
    public Bytes32 setLabel(Target target, Label label, Optional<LabelTarget> value) {
        return change(target.zone(), target.name(), () -> {
            refuseWithdrawn(target.zone());
            WrittenVersion before = current(target.zone());
            Map<Label, LabelTarget> labels = new HashMap<>(before.content().labels());
            if (labels.remove(label) == null && value.isEmpty()) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.UNKNOWN_NAME, "The zone has no such label; mesh zone show lists them.");
            }
            value.ifPresent(it -> labels.put(label, it));
            publish(
                    target,
                    before.with(new ZoneContent(
                            before.content().files(), before.content().service(), labels)),
                    ShareRequest.UNCHANGED,
                    Optional.empty());
        });
    }

    public Bytes32 withdraw(OwnedZone zone) {
        change(
                zone.hash(),
                zone.name(),
                () -> store.update(
                        zone.hash(),
                        old -> new OwnedZone(
                                old.name(),
                                old.address(),
                                old.keyBytes(),
                                old.head().isWithdrawn()
                                        ? old.head()
                                        : signed(old.key().withdraw(old.head(), context.nowMillis(), context.random())),
                                WrittenVersion.EMPTY,
                                old.holders())));
        context.count(ZoneEvent.WITHDRAWN);
        return zone.hash();
    }

    public Bytes32 renew(OwnedZone zone, Optional<Long> lifetimeMillis) {
        ShareRequest request = new ShareRequest(Optional.empty(), lifetimeMillis, Optional.empty(), false, false);
        return change(
                zone.hash(),
                zone.name(),
                () -> store.update(zone.hash(), old -> {
                    if (old.name().isEmpty()
                            && context.nowMillis() >= old.head().expiresAtMillis()) {
                        throw new ZoneFailure(
                                ZoneFailure.Reason.EXPIRED,
                                "The link has expired, and its files are deleted; share them again.");
                    }
                    HeadSettings settings = request.settings(
                            context.realm(),
                            !old.name().isEmpty(),
                            Optional.of(old),
                            _ -> old.head().mirrors());
                    return old.with(
                            signed(old.key().renew(old.head(), settings, context.nowMillis(), context.random())));
                }));
    }

    /**
     * Certifies a working key of the next epoch. The root key is not stored.
     *
     * @param name for a zone that this node does not own yet
     * @param adopt publish the newest content, and not what this node wrote
     */
    public Bytes32 rotate(RootKey root, String name, boolean adopt) {
        ZoneAddress address = root.address();
        Bytes32 zone = address.id().hash();
        return change(zone, name, () -> {
            Optional<OwnedZone> old = store.find(zone);
            if (old.isEmpty() && !adopt) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.CONFLICT,
                        "This node has written nothing for that zone; --adopt takes it over with its newest content.");
            }
            ZoneHead latest = old.map(OwnedZone::head)
                    .or(() -> upkeep.heads(zone)
                            .find(address.id(), ZoneVersion.FIRST, List.of())
                            .highest())
                    .orElseThrow(() -> new ZoneFailure(
                            ZoneFailure.Reason.UNREACHABLE,
                            "No node that knows the zone could be reached, so its epoch is unknown; try again later."));
            WrittenVersion own = old.map(OwnedZone::written).orElse(WrittenVersion.EMPTY);
            // Only files of this node's own can replace a withdrawal, which may then be a thief's.
            if (latest.isWithdrawn() && (adopt || own.content().equals(WrittenVersion.EMPTY.content()))) {
                throw withdrawn();
            }
            WrittenVersion next =
                    adopt ? own.with(latest.open(address).asOptional().orElse(WrittenVersion.EMPTY.content())) : own;
            publish(
                    new Target(
                            name, root.newWorkingKey(latest.version().epoch() + 1, context.random()), Optional.empty()),
                    next,
                    ShareRequest.UNCHANGED,
                    Optional.of(latest));
        });
    }

    private void refuseWithdrawn(Bytes32 zone) {
        if (store.find(zone).filter(it -> it.head().isWithdrawn()).isPresent()) {
            throw withdrawn();
        }
    }

    private static ZoneFailure withdrawn() {
        return new ZoneFailure(
                ZoneFailure.Reason.WITHDRAWN,
                "This zone's link was withdrawn, and stays so; sharing again under its name makes a new link.");
    }

    private Bytes32 change(Bytes32 zone, String name, Runnable write) {
        try (var _ = store.lock(zone, name)) {
            lookUp(zone);
            write.run();
        }
        upkeep.changed(zone);
        return zone;
    }

    private Optional<HeadAnswers> lookUp(Bytes32 zone) {
        upkeep.tickets.connect();
        Optional<HeadAnswers> answers = store.find(zone)
                .map(it -> upkeep.heads(zone)
                        .find(it.head().zone(), ZoneVersion.FIRST, it.head().mirrors()));
        answers.ifPresent(it -> store.learn(zone, it));
        return answers;
    }

    /** The newest content, wherever it was written: changing anything else would roll the zone back. */
    private WrittenVersion current(Bytes32 zone) {
        return store.find(zone).map(it -> it.written().with(it.content())).orElse(WrittenVersion.EMPTY);
    }

    /** @param replaced the last head of the previous epoch; its settings may be a thief's */
    private void publish(Target target, WrittenVersion version, ShareRequest request, Optional<ZoneHead> replaced) {
        Bytes32 zone = target.zone();
        ZoneAddress address = target.key().address();
        ZoneContent content = new ZoneContent(
                version.content().files(),
                version.content().files().map(_ -> upkeep.hosting.services().addressOf(zone)),
                version.content().labels());
        List<NodeId> earlier = store.find(zone)
                .map(OwnedZone::head)
                .or(() -> replaced)
                .map(ZoneHead::mirrors)
                .orElse(List.of());
        boolean hasPacks =
                version.packs().stream().allMatch(pack -> store.packs().has(zone, pack));
        List<NodeId> mirrors = hasPacks ? upkeep.tickets.candidates(address.id(), earlier) : earlier;
        target.root().ifPresent(store::saveRoot);
        store.compute(zone, old -> {
            HeadSettings settings = request.settings(
                    context.realm(),
                    !target.name().isEmpty(),
                    old.filter(it -> replaced.isEmpty() || !it.isOvertaken()),
                    count -> mirrors.stream().limit(count).toList());
            ZoneHead head = signed(target.key()
                    .publish(
                            old.map(OwnedZone::head).or(() -> replaced),
                            content,
                            settings,
                            context.nowMillis(),
                            context.random()));
            return new OwnedZone(
                    target.name(),
                    address,
                    target.key().encodeSecret(),
                    head,
                    version.with(content),
                    old.map(it -> it.holdersOf(head)).orElse(List.of()));
        });
    }

    private static ZoneHead signed(Decoded<ZoneHead> head) {
        return ZoneFailure.require(head, ZoneFailure.Reason.CONFLICT);
    }
}
