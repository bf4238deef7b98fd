package org.nonos.mesh.state.fetch;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.ByteSizes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.FetchOptions.Profile;
import org.nonos.mesh.state.api.LegState;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Behaviour;
import org.nonos.mesh.state.api.StateEffect.FindGenerations;
import org.nonos.mesh.state.api.StateEffect.Observe;
import org.nonos.mesh.state.api.StateEffect.Refused;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferPhase;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.catalogue.CapsuleMarks;
import org.nonos.mesh.state.catalogue.CapsuleMarks.PartsOrigin;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.fetch.GenerationWindow.Place;
import org.nonos.mesh.state.fetch.Leg.Want;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetAbout;
import org.nonos.mesh.state.message.StreamMessage.GetPadding;
import org.nonos.mesh.state.message.StreamMessage.GetShard;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.RecordsReply;
import org.nonos.mesh.state.message.SwarmOffer;
import org.nonos.mesh.state.reconcile.Neighbourhood;
import org.nonos.mesh.state.remote.Sessions;
import org.nonos.mesh.state.remote.SourceRanking;
import org.nonos.mesh.state.swarm.PartialCopy;
import org.nonos.mesh.state.swarm.Swarms;
import org.nonos.mesh.state.time.AnchorChain;
import org.nonos.mesh.state.time.TimeOfDay;

/**
 * One fetch over several legs. In this order: what is on the disk already, the publisher's patches, the proofs that the manifest requires, what a
 * previous version has in common with it, then the shards, each checked against the manifest's root before anything is computed from it. A proof that says no more than
 * the manifest's signature is asked for beside the shards, and not waited for. A holder that sends
 * anything false is tallied privately and not asked again in this fetch; a leg that is slow, silent or gone is worked around by the
 * others.
 */
public final class Transfer implements Leg.User {

    private final String id;
    private final Manifest manifest;
    private final Bytes32 capsuleId;
    private final ShardLayout layout;
    private final FetchOptions options;
    private final long startedAtMillis;
    private final Parts parts;
    private final boolean whole;
    private final boolean beganOffered;
    private final GenerationWindow window;
    private final ArrivingContent content;
    private final ProofRequests proofs;
    private final PatchStage patches;
    private final Reuse reuse;
    private final TransferLegs legs;
    private final PartialCopy copy;
    private final SwarmMembership membership;
    private final SwarmFetch swarm;
    private final TransferTurn turn;
    private final LegLoad load;
    private final TransferVolume volume;
    private final LegPatience patience;
    private TransferState state = TransferState.RUNNING;
    private String failure = "";
    private boolean begun;
    private boolean searching;
    private boolean searched;
    private FailureCause cause = FailureCause.OTHER;

    /** Counts the clients that wait for the capsule. Follows are not among them, because their claims keep the copy. */
    private int clients;

    /** Counts the follows that wait for the capsule without a claim, as {@code mesh follow --once} does, and the unlisted requests that wait for a direct fetch. */
    private int unclaimedFollows;

    /** Holds what the node may still download, until it has been compared with what is missing. */
    private long trafficLeftBytes = Long.MAX_VALUE;

    private long checkedBytes;
    private long endedAtMillis;

    /** What a fetch needs of its node. */
    public record Parts(
            NodeId self,
            Catalogue catalogue,
            RecordIntake intake,
            Sessions sessions,
            AnchorChain cycles,
            Limits limits,
            Timing timing,
            TimeOfDay time,
            Neighbourhood links,
            Lookups lookups,
            SourceRanking ranking,
            TransferSlots slots,
            Swarms swarms,
            RandomGenerator random) {}

    /**
     * Some generations for a reader. They take no room on the disk and none of the node's slots, and are not padded.
     *
     * @param window how many may be under way or unread
     */
    record Range(BitSet generations, int window, ArrivingContent.Sink reader) {}

    /** @param startedAtMillis by the steady clock, as all times here */
    Transfer(String id, Manifest manifest, FetchOptions wanted, Parts parts, long startedAtMillis) {
        this(id, manifest, wanted, parts, startedAtMillis, Optional.empty());
    }

    Transfer(
            String id,
            Manifest manifest,
            FetchOptions wanted,
            Parts parts,
            long startedAtMillis,
            Optional<Range> range) {
        this.whole = range.isEmpty();
        this.id = id;
        this.manifest = manifest;
        this.capsuleId = manifest.capsuleId();
        this.layout = manifest.description().layout();
        this.options = wanted.legs() == 0 ? wanted.over(layout.coding().legs()) : wanted;
        this.startedAtMillis = startedAtMillis;
        this.parts = parts;
        this.beganOffered = whole && parts.catalogue().mayServe(capsuleId);
        boolean ahead = options.profile() == Profile.FAST;
        this.window = new GenerationWindow(
                layout, range.map(Range::window).orElse(parts.limits().maxGenerations()), ahead, parts.random());
        this.copy = new PartialCopy(layout);
        this.membership = new SwarmMembership(id, manifest, whole, parts);
        this.content = new ArrivingContent(range.map(Range::reader).orElse(this::store), manifest, window, copy);
        this.proofs =
                new ProofRequests(manifest, parts.catalogue(), parts.intake().privately());
        // The fetch of a patch spends from the budget of its target's fetch.
        FareOrder fare = options.fare().isOrdinary()
                ? options.fare()
                        .sharedBy(Hashes.sha256(id.getBytes(StandardCharsets.US_ASCII))
                                .start())
                : options.fare();
        this.patches = new PatchStage(id, new PatchChoice(manifest, options.paying(fare), parts), whole, window);
        this.reuse = new Reuse(id, manifest, whole, parts.catalogue(), parts.limits(), window, copy);
        this.legs = new TransferLegs(manifest, whole, membership.isSharing(), options, fare, parts, this);
        this.swarm = new SwarmFetch(manifest, whole, window, legs, membership, parts);
        this.patience = new LegPatience(legs, parts.timing(), parts.sessions(), this);
        this.turn = new TransferTurn(id, manifest, whole ? parts.slots() : new TransferSlots(1), whole);
        this.load = new LegLoad(parts.limits().legWindow(), parts.random());
        this.volume = new TransferVolume(layout, options.profile(), this::isPadded);
        range.map(Range::generations).ifPresent(this::restrictTo);
    }

    private void restrictTo(BitSet generations) {
        BitSet others = (BitSet) generations.clone();
        others.flip(0, layout.generations());
        window.restore(others);
        searching = true;
        searched = true;
    }

    private void store(GenerationWindow.Complete complete, Effects<StateEffect> out) {
        out.add(new StateEffect.StoreGeneration(
                id,
                capsuleId,
                layout,
                complete.generation(),
                complete.chunks(),
                complete.hashes(),
                window.allArrived()));
    }

    /** Advances the work on patches, and returns whether it is over, so that {@link #advance} may be called. */
    boolean advancePatches(Transfers transfers, long nowMillis, Effects<StateEffect> out) {
        failIfNoLongerListed(nowMillis, out);
        if (state == TransferState.RUNNING && !patches.isOver()) {
            search(out);
            if (searched) {
                long allowedBytes = clients > 0 ? Long.MAX_VALUE : trafficLeftBytes;
                patches.advance(transfers, allowedBytes / TransferVolume.trafficBytes(1), nowMillis, out);
            }
        }
        return patches.isOver();
    }

    boolean awaitsPatches() {
        return !patches.isOver();
    }

    private void search(Effects<StateEffect> out) {
        if (!searching) {
            searching = true;
            out.add(new FindGenerations(id, capsuleId, layout));
        }
    }

    /** Several times a second. */
    void advance(long nowMillis, Effects<StateEffect> out) {
        if (state == TransferState.RUNNING && !turn.tick(legs.knowsHolders(), nowMillis, out)) {
            fail(
                    FailureCause.ROOM,
                    "There is no room for the capsule while others are read, served or run. Remove one of them, or raise mesh.state.storage.quota-bytes.",
                    nowMillis,
                    out);
        }
        if (state == TransferState.RUNNING && !begun && turn.phase() != TransferPhase.WAITING_FOR_SLOT) {
            begun = true;
            search(out);
            membership.begin(copy);
        }
        membership.review();
        patience.tick(nowMillis, out);
        goOn(nowMillis, out);
    }

    /** Fails a direct fetch whose copy has become unlisted. If the fetch continued, its sources could identify the hidden reader. */
    private void failIfNoLongerListed(long nowMillis, Effects<StateEffect> out) {
        CapsuleMarks marks = parts.catalogue().marks();
        if (whole && marks.isUnlisted(capsuleId) && marks.hasParts(capsuleId, PartsOrigin.DIRECT)) {
            fail(
                    FailureCause.CANCELLED,
                    "The direct fetch was cancelled, because no listed follow needs the capsule any more. Fetch it again.",
                    nowMillis,
                    out);
        }
    }

    private void goOn(long nowMillis, Effects<StateEffect> out) {
        failIfNoLongerListed(nowMillis, out);
        if (state == TransferState.RUNNING
                && !(window.allArrived() && parts.catalogue().isProven(manifest))) {
            keepConnected(nowMillis, out);
        }
        if (!searched || state == TransferState.FAILED || state == TransferState.RUNNING && !turn.mayAsk()) {
            return;
        }
        proofs.next(legs.open()).ifPresent(leg -> ask(leg, new Want.Proofs(), nowMillis, out));
        if (parts.catalogue().isProven(manifest)) {
            reuse.advance(out);
            if (reuse.isOver() && postponeBeyondTraffic(nowMillis, out)) {
                return;
            }
            if (reuse.isOver()) {
                swarm.poll((leg, want) -> ask(leg, want, nowMillis, out), load::hasRoom, nowMillis);
            }
            load.fill(legs.open(), leg -> next(leg, nowMillis), (leg, want) -> ask(leg, want, nowMillis, out));
            if (window.allArrived() && legs.open().isEmpty()) {
                // No further leg will be opened, and without its padding the fetch would reveal the capsule's size.
                load.fill(
                        legs.live().stream().filter(Leg::isDraining).toList(),
                        this::padding,
                        (leg, want) -> ask(leg, want, nowMillis, out));
            }
        }
        legs.live().stream()
                .filter(leg -> !leg.waits() && (leg.isDraining() || state == TransferState.DONE))
                .forEach(leg -> leg.close(LegState.CLOSED, out));
    }

    /** Fails a fetch that only follows want, if it would run into the traffic limit. Returns whether it did. */
    private boolean postponeBeyondTraffic(long nowMillis, Effects<StateEffect> out) {
        long leftBytes = trafficLeftBytes;
        trafficLeftBytes = Long.MAX_VALUE;
        if (leftBytes == Long.MAX_VALUE || clients > 0 || state != TransferState.RUNNING) {
            return false;
        }
        long neededBytes = volume.expectedTrafficBytes(window);
        if (neededBytes > leftBytes) {
            fail(
                    FailureCause.TRAFFIC,
                    "The download is postponed, because it needs about " + ByteSizes.formatRounded(neededBytes)
                            + " and only " + ByteSizes.formatRounded(leftBytes)
                            + " of the monthly traffic limit remain. Wait for the next period, or raise mesh.gateway.monthly-traffic-bytes.",
                    nowMillis,
                    out);
        }
        return neededBytes > leftBytes;
    }

    private void keepConnected(long nowMillis, Effects<StateEffect> out) {
        if (!searched && checkedBytes > 0) {
            return;
        }
        if (turn.mayOpenLegs()) {
            legs.maintainDirect(nowMillis, out);
        }
        // Only a complete holder can supply the proofs and the index.
        if (searched && swarm.isInvited() && parts.catalogue().isProven(manifest) && !reuse.isPending()) {
            swarm.acceptInvitation(nowMillis, out);
        }
        if (turn.mayOpenLegs() && swarm.isActive()) {
            swarm.maintain(nowMillis, out);
        }
        // Until the disk is searched, it may turn out that no holder is needed.
        if (turn.mayOpenLegs() && !swarm.isActive() && !legs.maintain(nowMillis, out) && searched) {
            fail(
                    legs.failure(
                            whole ? "The data received so far is kept; fetch again to resume." : "Try again later."),
                    nowMillis,
                    out);
            return;
        }
        turn.follow(legs.live(), nowMillis, out);
        if (turn.phase() != TransferPhase.ACTIVE) {
            window.dropIncomplete();
        }
    }

    void roomAnswered(boolean reserved, long nowMillis, Effects<StateEffect> out) {
        turn.roomAnswered(reserved, nowMillis, out);
        if (turn.phase() == TransferPhase.WAITING_FOR_ROOM) {
            legs.suspend(out);
        }
        advance(nowMillis, out);
    }

    private Optional<Want> next(Leg leg, long nowMillis) {
        if (!reuse.isOver()) {
            return reuse.next(leg, nowMillis);
        }
        Optional<Place> shard = swarm.isActive() ? swarm.next(leg, nowMillis) : nextShard(leg, nowMillis);
        return shard.<Want>map(Want.Shard::new).or(() -> padding(leg));
    }

    /** Padding hides which capsule a node fetches. That is pointless if the node will announce its copy, or has chosen a direct fetch. */
    private boolean isPadded() {
        return whole && !options.direct() && !(beganOffered && parts.catalogue().mayServe(capsuleId));
    }

    private Optional<Want> padding(Leg leg) {
        return volume.paddingDue() > 0 && swarm.mayPad(leg) ? Optional.of(new Want.Padding()) : Optional.empty();
    }

    private Optional<Place> nextShard(Leg leg, long nowMillis) {
        int sharing = legs.sharing(nowMillis);
        Lateness lateness = window.hasFresh(leg.number(), sharing)
                ? Lateness.ofSilentLegs(leg, legs.live(), nowMillis)
                : Lateness.atTheEnd(leg, legs.live(), nowMillis);
        return window.substitute(leg.number(), lateness).or(() -> window.fresh(leg.number(), sharing));
    }

    private void ask(Leg leg, Want want, long nowMillis, Effects<StateEffect> out) {
        int request = leg.nextRequest();
        Bytes32 name = parts.catalogue().requestName(capsuleId, leg.holder());
        StreamMessage message = switch (want) {
            case Want.Proofs() -> {
                proofs.asked();
                yield new GetAbout(request, Records.RECEIPTS, name);
            }
            case Want.Index(int page) -> {
                reuse.asked(page, nowMillis);
                yield new StreamMessage.GetIndex(request, name, page);
            }
            case Want.Shard(Place place) -> {
                window.asked(place, leg.number(), nowMillis);
                yield new GetShard(request, name, place.generation(), place.shard());
            }
            case Want.Padding() -> {
                volume.paddingRequested();
                yield new GetPadding(request, name);
            }
            case Want.Supply asked -> swarm.question(leg, request, asked);
        };
        leg.ask(want, message, nowMillis, out);
    }

    @Override
    public void legOpened(Leg leg, long nowMillis, Effects<StateEffect> out) {
        if (!legs.opened(leg, nowMillis, out)) {
            takeBackAll(leg);
        } else if (state == TransferState.RUNNING && !turn.connected(nowMillis, out)) {
            legs.suspend(out);
        }
        goOn(nowMillis, out);
    }

    @Override
    public void answered(Leg leg, Want want, StreamMessage answer, long nowMillis, Effects<StateEffect> out) {
        settle(want);
        switch (answer) {
            case StreamMessage.Refused(int _, StreamMessage.Refusal why) -> refused(leg, want, why, nowMillis, out);
            case StreamMessage.Have have
            when want instanceof Want.Supply asked -> {
                if (!swarm.heard(leg, asked, have, nowMillis, out)) {
                    lied(leg, "forged-referral", nowMillis, out);
                }
            }
            case RecordsReply(int ignored, Records kind, List<byte[]> encoded)
            when want instanceof Want.Proofs && kind == Records.RECEIPTS -> proven(leg, encoded, nowMillis, out);
            case StreamMessage.Index index
            when want instanceof Want.Index(int page) -> {
                if (!reuse.take(page, index)) {
                    lied(leg, "index-mismatch", nowMillis, out);
                }
            }
            case StreamMessage.Shard shard
            when want instanceof Want.Shard(Place place) -> arrived(leg, place, shard, nowMillis, out);
            case StreamMessage.Padding(int ignored, int bytes)
            when want instanceof Want.Padding && bytes == TransferShape.ANSWER_BYTES -> {}
            default -> lied(leg, "unasked-reply", nowMillis, out);
        }
        if (!(answer instanceof StreamMessage.Shard) || !plansInBatches() || load.isReady(leg)) {
            goOn(nowMillis, out);
        }
    }

    /**
     * In a swarm, a shard changes the plan only when its leg is ready for its next batch. A lone fetch, and any fetch near its end,
     * plans after every answer, because it may have to make up for a stalled leg at once.
     */
    private boolean plansInBatches() {
        return swarm.isActive() && !window.allBegun();
    }

    private void refused(Leg leg, Want want, StreamMessage.Refusal why, long nowMillis, Effects<StateEffect> out) {
        takeBack(want);
        boolean notUnderstood = why == StreamMessage.Refusal.NOT_UNDERSTOOD;
        if (notUnderstood && want instanceof Want.Shard(Place place) && window.isParity(place)) {
            doWithout(place);
        } else if (why == StreamMessage.Refusal.BUSY && leg.supply().mayDecline(want)) {
            swarm.declined(leg, want, nowMillis, out);
        } else if (notUnderstood) {
            leave(leg, "a holder does not understand a request, so its release may be too old", nowMillis, out);
        } else {
            legs.denied(leg.holder());
            leave(leg, "a holder does not have it after all", nowMillis, out);
        }
    }

    /**
     * The holder says that the publisher's parity is false. That cannot be checked without the chunks, so nobody is
     * blamed. Padding takes the parity's place, or the publisher could mark its capsule by a smaller volume.
     */
    private void doWithout(Place parity) {
        window.refused(parity);
        volume.padOnceMore();
    }

    private void proven(Leg leg, List<byte[]> encoded, long nowMillis, Effects<StateEffect> out) {
        switch (proofs.take(leg.holder(), encoded, out)) {
            case FALSE -> lied(leg, "forged-receipt", nowMillis, out);
            case TOO_LITTLE -> leave(leg, "a holder lacks the proofs that the manifest requires", nowMillis, out);
            case ENOUGH -> {}
        }
    }

    private void arrived(Leg leg, Place place, StreamMessage.Shard shard, long nowMillis, Effects<StateEffect> out) {
        if (content.take(leg.holder(), place, shard, out)) {
            legs.brought(leg);
            swarm.delivered(leg, place, nowMillis);
        } else {
            lied(leg, "shard-mismatch", nowMillis, out);
        }
    }

    public void offerSigned(Optional<SwarmOffer> offer, long nowMillis, Effects<StateEffect> out) {
        membership.signed(offer, nowMillis);
        goOn(nowMillis, out);
    }

    /** Holders close idle streams, which would use up the fetch's tries. A fetch therefore has no legs during a long check of its disk. */
    void contentRead(long bytes, Effects<StateEffect> out) {
        if (!searched) {
            legs.suspend(out);
        }
        checkedBytes = bytes;
    }

    /** What the disk holds already is not asked for. */
    public void found(BitSet present, long nowMillis, Effects<StateEffect> out) {
        if (!searched && state == TransferState.RUNNING) {
            searched = true;
            checkedBytes = 0;
            window.restore(present);
            goOn(nowMillis, out);
        }
    }

    /** These generations are in the capsule's file. Returns the records that say so. */
    List<Write> stored(List<Integer> generations, long nowMillis, Effects<StateEffect> out) {
        checkedBytes = 0;
        boolean mayUnblock = window.isFull() || !plansInBatches();
        List<Write> writes = content.stored(generations);
        if (mayUnblock) {
            goOn(nowMillis, out);
        }
        return writes;
    }

    /** These chunks of a previous version are durable; returns the records of the generations that they complete. */
    List<Write> reused(BitSet chunks, long nowMillis, Effects<StateEffect> out) {
        if (!reuse.isSearching()) {
            return List.of();
        }
        checkedBytes = 0;
        List<Write> writes = reuse.copied(chunks);
        if (!chunks.isEmpty()) {
            volume.padFor(layout.length() - window.reusedBytes());
            out.add(new StateEffect.Counted(StateEffect.Happening.CHUNK_REUSED, chunks.cardinality()));
        }
        goOn(nowMillis, out);
        return writes;
    }

    /** Takes a report on the patches, and returns the records of the generations that they have produced. */
    List<Write> patched(StateInput.OfPatches report, long nowMillis, Effects<StateEffect> out) {
        List<Write> writes = patches.take(report, nowMillis, out);
        if (!writes.isEmpty()) {
            volume.padFor(0);
        }
        return writes;
    }

    /** True once, when all content is durable and proven: this is the end of the fetch. */
    boolean complete(long nowMillis, Effects<StateEffect> out) {
        if (state != TransferState.RUNNING
                || !searched
                || !window.allStored()
                || !parts.catalogue().isProven(manifest)
                || !parts.catalogue().proofs().admit(manifest, out)) {
            return false;
        }
        state = TransferState.DONE;
        endedAtMillis = nowMillis;
        turn.end(out);
        membership.end();
        if (clients + unclaimedFollows > 0) {
            parts.catalogue().leases().awaitPickup(capsuleId, clients + unclaimedFollows, nowMillis);
        }
        return true;
    }

    /** Whether nothing is left to do, padding included. */
    boolean isOver() {
        return state != TransferState.RUNNING && legs.live().isEmpty();
    }

    @Override
    public void lied(Leg leg, String reason, long nowMillis, Effects<StateEffect> out) {
        NodeId holder = leg.holder();
        out.add(new Refused(reason));
        out.add(new Observe(holder, Behaviour.FALSE_CONTENT, reason));
        out.add(new StateEffect.Notify(
                "holder-refused",
                Map.of(
                        "transferId",
                        id,
                        "capsuleId",
                        manifest.capsuleId().hex(),
                        "holder",
                        holder.onionAddress().text(),
                        "reason",
                        reason)));
        leg.close(LegState.LIED, out);
        takeBackAll(leg);
        for (Leg other : legs.endingAt(holder)) {
            other.close(LegState.CLOSED, out);
            takeBackAll(other);
        }
        legs.exclude(holder, "a holder sent corrupt content (" + reason + ")", nowMillis);
        goOn(nowMillis, out);
    }

    @Override
    public void lost(Leg leg, String reason, long nowMillis, Effects<StateEffect> out) {
        takeBackAll(leg);
        legs.lost(leg, reason, nowMillis, out);
        goOn(nowMillis, out);
    }

    /** Leaves a holder that is honest, but of no use. */
    private void leave(Leg leg, String trouble, long nowMillis, Effects<StateEffect> out) {
        for (Leg useless : legs.endingAt(leg.holder())) {
            lost(useless, trouble, nowMillis, out);
        }
    }

    private void takeBackAll(Leg leg) {
        leg.giveUp().forEach(want -> {
            settle(want);
            takeBack(want);
        });
    }

    private void settle(Want want) {
        switch (want) {
            case Want.Proofs() -> proofs.settled();
            case Want.Index(int page) -> reuse.settled(page);
            case Want.Shard(Place place) -> window.settled(place);
            case Want.Padding(), Want.Supply _ -> {}
        }
    }

    private void takeBack(Want want) {
        if (want instanceof Want.Padding) {
            volume.padOnceMore();
        }
    }

    public void fail(String sentence, long nowMillis, Effects<StateEffect> out) {
        fail(FailureCause.OTHER, sentence, nowMillis, out);
    }

    public void fail(FailureCause why, String sentence, long nowMillis, Effects<StateEffect> out) {
        if (state == TransferState.RUNNING) {
            cause = why;
            state = TransferState.FAILED;
            failure = sentence;
            patches.end(nowMillis, out);
            endedAtMillis = nowMillis;
            turn.end(out);
            membership.end();
            legs.closeAll(out);
        }
    }

    void end(Effects<StateEffect> out) {
        legs.closeAll(out);
    }

    boolean hasClients() {
        return clients > 0;
    }

    /** An unlisted request only waits for a direct fetch, and has no say in whether that fetch is postponed. */
    void wantedBy(StateInput.Fetch request) {
        if (request.forFollow() && request.options().base().isEmpty()) {
            // A follow repeats its request without a base once it has heard that no patch will come.
            patches.stopWaiting();
        }
        if (request.unlisted() && options.direct()) {
            unclaimedFollows++;
        } else if (request.forFollow()) {
            wantedByFollow(request.trafficLeftBytes());
        } else {
            joined();
        }
    }

    /** One more client waits for this fetch. */
    void joined() {
        clients++;
    }

    /** A follow waits for this fetch, and the node may still download this much. */
    void wantedByFollow(long leftBytes) {
        if (!parts.catalogue().claims().isFollowed(capsuleId)) {
            unclaimedFollows++;
        }
        trafficLeftBytes = leftBytes;
    }

    long storedBytes() {
        return window.storedBytes();
    }

    /** Whether it waits for room, and could begin anew. */
    boolean isSuspended() {
        return searched && turn.isSuspended();
    }

    /** What it had stored is gone. */
    void evicted() {
        window.clear();
        copy.clear();
        reuse.evicted();
    }

    String failure() {
        return failure;
    }

    TransferState state() {
        return state;
    }

    Manifest manifest() {
        return manifest;
    }

    TransferInfo info() {
        return patches.describe(ownInfo());
    }

    private TransferInfo ownInfo() {
        return new TransferInfo(
                id,
                capsuleId,
                options,
                state,
                content.progress().checking(state == TransferState.RUNNING ? checkedBytes + reuse.indexedBytes() : 0),
                failure,
                cause,
                content.holders(),
                parts.time().of(startedAtMillis),
                state == TransferState.RUNNING ? 0 : parts.time().of(endedAtMillis),
                legs.anonymity(state == TransferState.DONE),
                legs.infos(),
                legs.fare(),
                state == TransferState.RUNNING ? phase() : TransferPhase.ACTIVE);
    }

    private TransferPhase phase() {
        return turn.mayOpenLegs() && legs.awaitsPath() ? TransferPhase.WAITING_FOR_PATH : turn.phase();
    }
}
