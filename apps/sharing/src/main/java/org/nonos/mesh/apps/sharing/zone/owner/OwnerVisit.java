package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.apps.sharing.zone.store.Scrubber;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.ZoneHead;

/** Carries out the effects of {@link OwnerCore} for one visit, one after the other, on the calling thread. It decides nothing. */
final class OwnerVisit {
    private static final OwnerInput DONE = new OwnerInput.Done();

    private final OwnerParts parts;
    private final ZoneContext context;
    private final OwnerStore store;
    private final StatusTable statuses;
    private final StatusTable.Change change;
    private final Scrubber scrubber;
    private final MirrorRecheck recheck;
    private final HeadClient heads;
    private final Bytes32 zone;
    private final OwnerCore.Trigger trigger;
    private OwnedZone owned;

    /** This is the share that the visit places, until it is committed. The threads of an upload may commit it. */
    private volatile Optional<StagedShare> staged;

    /** The caller holds the store's lock, so that the zone, its staged share and its last change belong together. */
    OwnerVisit(OwnerParts parts, StatusTable statuses, Scrubber scrubber, MirrorRecheck recheck, OwnedZone owned) {
        this.parts = parts;
        this.context = parts.context();
        this.store = parts.store();
        this.statuses = statuses;
        this.scrubber = scrubber;
        this.recheck = recheck;
        this.owned = owned;
        this.zone = owned.hash();
        this.change = statuses.current(zone);
        this.staged = store.staged(zone);
        this.heads = parts.mirrors().heads(zone);
        this.trigger = staged.isPresent() ? OwnerCore.Trigger.CHANGE : statuses.triggerOf(change);
    }

    /** Runs the visit to its end, and reports the zone's status. */
    OwnerEffect.End run() {
        OwnerCore core = new OwnerCore(trigger, context.self(), parts.hosting().maxZones(), context.random());
        Optional<ZoneStatus> status = Optional.empty();
        try {
            OwnerInput input = DONE;
            while (true) {
                OwnerEffect effect = core.step(input, facts());
                if (effect instanceof OwnerEffect.End end) {
                    status = end instanceof OwnerEffect.Finish it ? Optional.of(it.status()) : status;
                    return end;
                }
                input = attempt(effect);
            }
        } finally {
            // Whoever waits for the visit must be released even after an unexpected error.
            statuses.finish(zone, change, status.orElseGet(() -> facts().status(0, List.of())));
        }
    }

    private ZoneFacts facts() {
        return parts.factsOf(owned, staged.isPresent());
    }

    private OwnerInput attempt(OwnerEffect effect) {
        try {
            return perform(effect);
        } catch (ZoneFailure e) {
            return new OwnerInput.Failed(e);
        }
    }

    private OwnerInput perform(OwnerEffect effect) {
        return switch (effect) {
            case OwnerEffect.Connect _ -> connect();
            case OwnerEffect.Scrub _ -> done(() -> scrubber.advance(owned.head()));
            case OwnerEffect.LookUp(List<NodeId> directories, List<NodeId> mirrors) ->
                new OwnerInput.LookedUp(witnessed(heads.sample(owned.published(), directories, mirrors)));
            case OwnerEffect.Learn(HeadAnswers answers) -> learn(answers);
            case OwnerEffect.Audit(NodeId mirror) ->
                new OwnerInput.Audited(
                        mirror, client().audit(mirror, context.random().nextLong()) == MirrorClient.Verdict.PASSED);
            case OwnerEffect.ListCandidates _ -> candidates();
            case OwnerEffect.Keep request -> keep(request);
            case OwnerEffect.Probe(List<NodeId> mirrors) -> new OwnerInput.Probed(client().silentAmong(mirrors));
            case OwnerEffect.Commit _ -> commit() ? DONE : new OwnerInput.Cancelled();
            case OwnerEffect.Abandon(List<NodeId> mirrors) ->
                done(() -> parts.mirrors().abandon(owned.head(), mirrors, heads.isolation()));
            case OwnerEffect.RecordHolders(Collection<NodeId> holders, Set<NodeId> promised) ->
                revise(old -> old.promisedBy(promised).heldBy(new TreeSet<>(holders)));
            case OwnerEffect.RecordConfirmations(Set<NodeId> mirrors) ->
                revise(old -> old.withPossibleHolders(
                        old.possibleHolders().confirmedBy(mirrors).withoutExpired(context.confirmedMillis())));
            case OwnerEffect.Deposit(List<NodeId> audited) ->
                new OwnerInput.Deposited(parts.deposits().deposit(owned, audited, heads.isolation()));
            case OwnerEffect.RecheckOthers(List<NodeId> mirrors) ->
                done(() -> mirrors.forEach(it -> recheck.refused(it, zone, trigger == OwnerCore.Trigger.CHANGE)));
            case OwnerEffect.Renew _ -> renew();
            case OwnerEffect.NameMirrors(List<NodeId> mirrors, long lifetimeMillis) ->
                revise(old -> old.with(renewed(old, old.head(), lifetimeMillis, mirrors)));
            case OwnerEffect.Redate _ -> revise(this::redated);
            case OwnerEffect.RenewPublished _ -> revise(old -> old.withPublished(renewed(old, old.published())));
            case OwnerEffect.StopWaiting _ -> revise(old -> old.mirroredAs(Optional.empty()));
            case OwnerEffect.Announce request -> announce(request);
            case OwnerEffect.AskMovedOn(List<NodeId> mirrors) ->
                new OwnerInput.MovedOn(heads.showingNothingBelow(owned.published(), mirrors));
            case OwnerEffect.FetchPacks(HeadAnswers answers) ->
                done(() -> parts.mirrors().fetchPacks(owned.head(), answers));
            case OwnerEffect.Settle(int directories, List<NodeId> absent) ->
                done(() -> parts.settled().settle(owned, directories, absent));
            case OwnerEffect.Unsettle _ -> done(() -> parts.settled().remove(zone));
            case OwnerEffect.PassSpotCheck(SettledZones.Row row) ->
                done(() -> parts.settled().passed(owned, row));
            case OwnerEffect.Tidy(boolean justChanged) -> done(() -> tidy(justChanged));
            case OwnerEffect.AwaitService _ ->
                parts.hosting().services().awaitReachable(zone) ? DONE : new OwnerInput.ServiceUnreachable();
            case OwnerEffect.NoteCheck _ ->
                done(() -> store.annotate(zone, it -> new ZoneNotes(it.title(), context.nowMillis())));
            case OwnerEffect.End _ -> throw new IllegalStateException("the visit has ended");
        };
    }

    private static OwnerInput done(Runnable work) {
        work.run();
        return DONE;
    }

    private OwnerInput connect() {
        return new OwnerInput.Connected(
                parts.tickets().connect().failed(),
                parts.network().isOffline(),
                parts.network().ring().isSmall(),
                parts.settled().find(owned),
                parts.settled().isDue(zone));
    }

    private HeadAnswers witnessed(HeadAnswers answers) {
        parts.deliveries().storedBy(owned, answers.witnesses(owned.published()));
        return answers;
    }

    private OwnerInput learn(HeadAnswers answers) {
        OwnerInput result = revise(old -> store.afterLookup(old, answers));
        witnessed(answers);
        return result;
    }

    private OwnerInput candidates() {
        ZoneHead head = owned.head();
        List<NodeId> mirrors = parts.mirrors().candidates(head.zone(), head.mirrors());
        return new OwnerInput.Candidates(
                mirrors,
                mirrors.stream().filter(parts.tickets()::isInvitedBy).collect(Collectors.toSet()),
                head.packs().stream()
                        .mapToInt(pack -> store.packs().storedChunks(zone, pack))
                        .sum());
    }

    private OwnerInput keep(OwnerEffect.Keep request) {
        if (staged.filter(it -> it.lastChunk().isEmpty()).isPresent() && !commit()) {
            return new OwnerInput.Cancelled();
        }
        if (!statuses.isCurrent(zone, change)) {
            return new OwnerInput.Superseded();
        }
        OwnerInput.Kept kept = parts.mirrors()
                .keep(client(), request, (sent, total) -> statuses.progress(change, sent, total), this::maySend);
        if (kept.results().containsValue(MirrorClient.Result.COMPLETE)) {
            parts.deliveries().record(owned, owned.head());
        }
        return kept;
    }

    /** With a staged share's last chunk a mirror could show the version to readers, so the share is committed first. */
    private boolean maySend(ChunkId chunk) {
        return statuses.isCurrent(zone, change)
                && (!staged.flatMap(StagedShare::lastChunk).equals(Optional.of(chunk)) || commit());
    }

    /** Returns false if the share was cancelled. A later command may have committed it already. */
    private boolean commit() {
        return store.atomically(() -> {
            if (change.isCancelled()) {
                return false;
            }
            if (staged.isPresent() && store.staged(zone).equals(staged)) {
                store.commit(zone);
            }
            staged = Optional.empty();
            return true;
        });
    }

    private OwnerInput announce(OwnerEffect.Announce request) {
        List<NodeId> contacts =
                parts.tickets().contactsFor(owned).stream().map(Contact::node).toList();
        HeadClient.Delivery delivery =
                heads.put(owned.published(), List.of(), request.directories(), request.mirrors(), contacts);
        parts.deliveries().storedBy(owned, delivery.stored());
        return new OwnerInput.Announced(delivery);
    }

    private OwnerInput revise(UnaryOperator<OwnedZone> revision) {
        Optional<OwnedZone> revised = store.revise(owned.head(), revision);
        revised.ifPresent(it -> owned = it);
        return revised.isPresent() ? DONE : new OwnerInput.Superseded();
    }

    private OwnerInput renew() {
        OwnerInput result = revise(old -> old.with(renewed(old, old.head())));
        if (result.equals(DONE)) {
            context.count(ZoneEvent.RENEWED);
        }
        return result;
    }

    private ZoneHead renewed(OwnedZone old, ZoneHead head) {
        return renewed(old, head, head.expiresAtMillis() - head.signedAtMillis(), head.mirrors());
    }

    private ZoneHead renewed(OwnedZone old, ZoneHead head, long lifetimeMillis, List<NodeId> mirrors) {
        HeadSettings settings = new HeadSettings(context.realm(), lifetimeMillis, head.copies(), mirrors);
        return HeadWriter.signed(old.key().renew(head, settings, context.nowMillis(), context.random()));
    }

    private OwnedZone redated(OwnedZone old) {
        ZoneHead head = old.head();
        if (head.isWithdrawn()) {
            return old.withdrawn(HeadWriter.signed(store.withdrawal(old, head)));
        }
        HeadSettings settings = new HeadSettings(context.realm(), old.lifetimeMillis(), head.copies(), head.mirrors());
        return old.with(HeadWriter.signed(
                old.key().publish(Optional.of(head), old.content(), settings, context.nowMillis(), context.random())));
    }

    private void tidy(boolean justChanged) {
        if (staged.isEmpty()) {
            owned = store.require(zone);
            store.deleteUnused(zone);
            parts.reviewHosting(owned, justChanged);
        }
    }

    private MirrorClient client() {
        return new MirrorClient(context, parts.network(), heads.isolation(), store.packs(), owned.head());
    }
}
