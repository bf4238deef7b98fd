package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;

/** The steps that all changes of an owner share: looking the zone up, and signing and storing its next head. */
final class HeadWriter {
    private static final long SETTLE_MILLIS = 15 * Intervals.SECOND;

    private final OwnerParts parts;
    private final OwnerUpkeep upkeep;
    private final ZoneContext context;
    private final OwnerStore store;

    HeadWriter(OwnerParts parts, OwnerUpkeep upkeep) {
        this.parts = parts;
        this.upkeep = upkeep;
        this.context = parts.context();
        this.store = parts.store();
    }

    /** @param write is given the lookup's answers, unless the zone is new */
    Bytes32 change(Bytes32 zone, String name, Consumer<Optional<HeadAnswers>> write) {
        try (var _ = store.lock(zone, name)) {
            write.accept(lookUp(zone));
        }
        upkeep.changed(zone);
        return zone;
    }

    Optional<HeadAnswers> lookUp(Bytes32 zone) {
        store.commit(zone);
        parts.tickets().connect();
        return store.find(zone).map(old -> {
            HeadAnswers answers = find(old);
            OwnedZone known = store.update(zone, it -> store.afterLookup(it, answers));
            parts.deliveries().storedBy(known, answers.witnesses(known.published()));
            store.update(
                    zone,
                    it -> answers.isLost(it.published())
                            ? it.heldBy(it.head().isWithdrawn() ? it.holders() : List.of())
                                    .mirroredAs(Optional.empty())
                            : it);
            return answers;
        });
    }

    /** A new link may still be replaced, or routing may lack the peer's record, so a mirror that answers its dial is asked again for a while. */
    private HeadAnswers find(OwnedZone zone) {
        long endMillis = context.steadyMillis() + SETTLE_MILLIS;
        while (true) {
            HeadAnswers answers = parts.mirrors()
                    .heads(zone.hash())
                    .findForWriting(zone.head().zone(), zone.mirrors());
            if (answers.hasQuorum(zone.mirrors())
                    || context.steadyMillis() >= endMillis
                    || Collections.disjoint(parts.tickets().connect().answered(), zone.mirrors())) {
                return answers;
            }
            context.executor().newMailbox().take(Intervals.SECOND);
        }
    }

    /** Writing on top of a foreign version would lose it, or pass a thief's content off as the owner's. */
    void requireWritable(Bytes32 zone, boolean overwrite) {
        store.find(zone).ifPresent(it -> {
            if (it.head().isWithdrawn()) {
                throw it.isOvertaken() ? withdrawnElsewhere() : withdrawn();
            }
            if (it.isOvertaken() && !overwrite) {
                throw ZoneFailure.conflict(
                        ErrorCodes.VERSION_CHANGED,
                        "The mesh has version " + it.head().version()
                                + " of this zone, which was not written here, so nothing was changed."
                                + " After a restored backup, mesh zone recover takes it over, or mesh share --overwrite replaces it. Otherwise the key is stolen: run mesh zone rotate.");
            }
        });
    }

    static ZoneFailure withdrawn() {
        return new ZoneFailure(
                ZoneFailure.Reason.WITHDRAWN,
                "This zone's link was withdrawn, which cannot be undone; sharing again under its name"
                        + " makes a new link.");
    }

    static ZoneFailure withdrawnElsewhere() {
        return new ZoneFailure(
                ZoneFailure.Reason.WITHDRAWN,
                "This zone's link was withdrawn on another machine. If you did that, mesh withdraw frees the name for a new link."
                        + " If a thief did, mesh zone rotate with --adopt or --overwrite makes the link work again.");
    }

    /** Signs the next version and stores it at once, for changes that upload nothing and so cannot be cancelled. */
    void publish(ZoneOwner.Target target, WrittenVersion version, Optional<HeadAnswers> found) {
        store.atomically(() -> {
            OwnedZone next = next(target, version, ShareRequest.UNCHANGED, found);
            store.saveVersion(next, target.root(), false);
            return next;
        });
    }

    /**
     * Signs the next version with the target's key, which may begin a new epoch. It stores nothing, and the caller holds the
     * store's lock.
     *
     * @param found what the lookup before this change has found
     */
    OwnedZone next(ZoneOwner.Target target, WrittenVersion version, ShareRequest request, Optional<HeadAnswers> found) {
        Bytes32 zone = target.zone();
        ZoneAddress address = target.key().address();
        ZoneContent content = new ZoneContent(
                version.content().files(),
                version.content().files().map(_ -> parts.hosting().services().addressOf(zone)),
                version.content().labels());
        Optional<OwnedZone> old = store.find(zone);
        Optional<ZoneHead> latest = old.map(OwnedZone::head).or(() -> found.flatMap(HeadAnswers::highest));
        List<NodeId> earlier = latest.map(ZoneHead::mirrors).orElse(List.of());
        boolean hasPacks =
                version.packs().stream().allMatch(pack -> store.packs().has(zone, pack));
        List<NodeId> mirrors = hasPacks ? parts.mirrors().candidates(address.id(), earlier) : earlier;
        // A rotation drops the settings of a foreign head, which may be a thief's.
        HeadSettings settings = request.settings(
                context.realm(),
                !target.name().isEmpty(),
                old.filter(it -> it.head().version().epoch() == target.key().epoch() || !it.isOvertaken()),
                count -> mirrors.stream().limit(count).toList());
        ZoneHead head = signed(target.key().publish(latest, content, settings, context.nowMillis(), context.random()));
        return new OwnedZone(
                target.name(),
                address,
                target.key().encodeSecret(),
                head,
                version.with(content),
                old.map(it -> it.holdersOf(head)).orElse(List.of()),
                old.flatMap(OwnedZone::mirrored).flatMap(it -> mirroredAfter(it.followedBy(content), head, found)),
                old.map(it -> request.fresh() ? awaitingAll(it, head) : it.possibleHoldersAfter(head))
                        .orElse(PossibleHolders.NONE));
    }

    /**
     * A named zone that has used mirrors may have reached any of its invited ones without this node's knowledge: before a backup was
     * restored, from a second machine, or under a release that did not remember them.
     */
    private PossibleHolders awaitingAll(OwnedZone zone, ZoneHead next) {
        boolean usedMirrors =
                !zone.mirrors().isEmpty() || !zone.possibleHolders().byMirror().isEmpty();
        return zone.awaitingAllBefore(
                next, usedMirrors && !zone.name().isEmpty() ? parts.tickets().invitedFor(zone.hash()) : List.of());
    }

    /** A version waits for a mirror if it has new packs, or if nobody could say whether a newer one exists. A rotation never waits. */
    private static Optional<MirroredHead> mirroredAfter(
            MirroredHead before, ZoneHead next, Optional<HeadAnswers> found) {
        boolean samePacks = before.head().packs().equals(next.packs());
        boolean rotates = before.head().version().epoch() != next.version().epoch();
        boolean quorum =
                found.filter(it -> it.hasQuorum(before.head().mirrors())).isPresent();
        if (samePacks && (rotates || quorum)) {
            return MirroredHead.of(next);
        }
        boolean usesMirrors = next.copies() > 0 && !(quorum && next.mirrors().isEmpty());
        return Optional.of(before).filter(_ -> !rotates && usesMirrors);
    }

    /** Returns the zone with the same version, signed with a new date and the request's settings. */
    OwnedZone renewed(OwnedZone old, ShareRequest request) {
        if (old.name().isEmpty() && context.nowMillis() >= old.head().expiresAtMillis()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.EXPIRED, "The link has expired, and its files are deleted; share them again.");
        }
        HeadSettings settings = request.settings(
                context.realm(),
                !old.name().isEmpty(),
                Optional.of(old),
                _ -> old.head().mirrors());
        return old.with(signed(old.key().renew(old.head(), settings, context.nowMillis(), context.random())));
    }

    void withdraw(Bytes32 zone) {
        store.update(zone, old -> {
            if (old.head().isWithdrawn() && !context.isMisdated(old.head())) {
                return old.withdrawn(old.head());
            }
            ZoneHead withdrawal = signed(store.withdrawal(old, old.head()));
            return old.withdrawn(withdrawal).withPossibleHolders(awaitingAll(old, withdrawal));
        });
        context.count(ZoneEvent.WITHDRAWN);
    }

    static ZoneHead signed(Decoded<ZoneHead> head) {
        return ZoneFailure.require(head, ZoneFailure.Reason.CONFLICT);
    }
}
