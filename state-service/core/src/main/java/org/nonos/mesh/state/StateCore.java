package org.nonos.mesh.state;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.clock.StoreClock;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Advertise;
import org.nonos.mesh.state.api.StateEffect.Answer;
import org.nonos.mesh.state.api.StateEffect.Condition;
import org.nonos.mesh.state.api.StateEffect.Counted;
import org.nonos.mesh.state.api.StateEffect.Happening;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateEffect.Penalise;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateEffect.Trouble;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.catalogue.Tables.ClosedCycle;
import org.nonos.mesh.state.catalogue.WriteBuffer;
import org.nonos.mesh.state.fetch.HolderInquiries;
import org.nonos.mesh.state.fetch.Lookups;
import org.nonos.mesh.state.fetch.RangeReads;
import org.nonos.mesh.state.fetch.Transfer;
import org.nonos.mesh.state.fetch.TransferSlots;
import org.nonos.mesh.state.fetch.Transfers;
import org.nonos.mesh.state.holding.AccessChanges;
import org.nonos.mesh.state.holding.BindingChecks;
import org.nonos.mesh.state.holding.DamagedCapsules;
import org.nonos.mesh.state.holding.Denials;
import org.nonos.mesh.state.holding.Imports;
import org.nonos.mesh.state.holding.ProofLookups;
import org.nonos.mesh.state.holding.Publications;
import org.nonos.mesh.state.holding.Retention;
import org.nonos.mesh.state.holding.RunningReports;
import org.nonos.mesh.state.holding.StateQuestions;
import org.nonos.mesh.state.intake.FoundContent;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.intake.RecordIntake.Result;
import org.nonos.mesh.state.offer.Handovers;
import org.nonos.mesh.state.offer.HolderOffers;
import org.nonos.mesh.state.offer.OwnReceipts;
import org.nonos.mesh.state.offer.ReceiptOutbox;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.reconcile.MissingHolders;
import org.nonos.mesh.state.reconcile.MissingProofs;
import org.nonos.mesh.state.reconcile.Neighbourhood;
import org.nonos.mesh.state.reconcile.RootExchange;
import org.nonos.mesh.state.remote.Sessions;
import org.nonos.mesh.state.remote.SourceRanking;
import org.nonos.mesh.state.serve.OfferIntake;
import org.nonos.mesh.state.serve.Responder;
import org.nonos.mesh.state.swarm.PeerOffers;
import org.nonos.mesh.state.swarm.Swarms;
import org.nonos.mesh.state.time.AnchorChain;
import org.nonos.mesh.state.time.TimeOfDay;

/**
 * The state layer's protocol. Restore what the store holds, then step.
 *
 * <p>What it keeps to: a record comes into a tree only after it was verified and together with its being written; an
 * answer or a gossip comes after the {@link Persist} it rests on; the same set of records gives the same roots.
 */
public final class StateCore implements LayerCore<StateInput, StateEffect> {

    private static final int SEEDED_PER_CYCLE = 16;
    private static final int FORGERY_WEIGHT = 20;

    private final Timing timing;
    private final TimeOfDay time;
    private final OwnReceipts ownReceipts;
    private final ReceiptOutbox outbox;
    private final WriteBuffer rows;
    private final Catalogue catalogue;
    private final StoreClock clock;
    private final AnchorChain cycles;
    private final RecordIntake intake;
    private final Sessions sessions = new Sessions();
    private final SourceRanking ranking;
    private final RootExchange exchange;
    private final Neighbourhood neighbourhood;
    private final Lookups lookups;
    private final Handovers handovers;
    private final FoundContent foundContent;
    private final Transfers transfers;
    private final RangeReads ranges;
    private final HolderInquiries inquiries;
    private final Responder responder;
    private final Swarms swarms;
    private final StateQuestions questions;
    private final Publications publications;
    private final Imports imports;
    private final HolderOffers offers;
    private final RunningReports running;
    private final DamagedCapsules damaged;
    private final Retention retention;
    private final Denials denials;
    private final BindingChecks bindings;
    private final ProofLookups proofLookups;
    private final MissingProofs missingProofs;
    private final MissingHolders missingHolders;
    private final Restorer restorer;
    private Predicate<Clocks> clockCheck = _ -> true;
    private boolean hasBegun;

    /**
     * @param store where what this core persists is committed
     * @param random decides jitter, the order of holders, and the keys of sketches, which peers must not foresee
     * @param nowMillis the time of day, which says what cycle it is
     */
    public StateCore(
            NodeId self,
            Limits limits,
            Timing timing,
            ProofCycles proofCycles,
            ReceiptChecker checker,
            Rows store,
            RandomGenerator random,
            long nowMillis) {
        this.timing = timing;
        this.time = new TimeOfDay(Clocks.at(nowMillis));
        this.rows = new WriteBuffer(store);
        this.catalogue = new Catalogue(self, limits, proofCycles, rows, checker);
        this.clock = new StoreClock(store, reading -> clockCheck.test(reading));
        this.cycles = new AnchorChain(proofCycles, clock, nowMillis);
        this.intake = new RecordIntake(catalogue, cycles, checker, time);
        this.handovers = new Handovers(self, catalogue, sessions, random);
        this.ranking = new SourceRanking(random);
        this.exchange = new RootExchange(catalogue, intake, sessions, limits, timing, time, cycles, ranking, random);
        this.neighbourhood = new Neighbourhood(self, catalogue, exchange);
        this.outbox = new ReceiptOutbox(self, catalogue, sessions, ranking, neighbourhood.linked(), random);
        this.ownReceipts = new OwnReceipts(catalogue.receipts(), cycles, intake, checker, handovers, outbox);
        this.lookups = new Lookups(self, catalogue, intake, sessions, cycles, random);
        this.foundContent = new FoundContent(catalogue, intake, time, limits);
        this.swarms = new Swarms(catalogue, limits, time, random);
        Transfer.Parts parts = new Transfer.Parts(
                self,
                catalogue,
                intake,
                sessions,
                cycles,
                limits,
                timing,
                time,
                neighbourhood,
                lookups,
                ranking,
                new TransferSlots(limits.maxTransfers()),
                swarms,
                random);
        this.transfers = new Transfers(parts, foundContent);
        this.ranges = new RangeReads(parts);
        this.inquiries = new HolderInquiries(parts);
        this.responder = new Responder(catalogue, new OfferIntake(intake), swarms);
        this.retention = new Retention(self, catalogue, transfers, cycles, random);
        this.questions = new StateQuestions(catalogue, cycles, transfers, exchange, outbox, retention);
        this.publications = new Publications(catalogue, cycles, intake, time, questions);
        this.imports = new Imports(catalogue, intake, transfers, questions);
        this.offers = new HolderOffers(self, timing.holderLeaseCycles(), catalogue, cycles, handovers);
        this.running = new RunningReports(catalogue.running());
        this.damaged = new DamagedCapsules(catalogue, transfers);

        this.denials = new Denials(catalogue, transfers, ranges, retention);
        this.bindings = new BindingChecks(catalogue, transfers, retention);
        this.proofLookups = new ProofLookups(parts, questions);
        this.missingProofs =
                new MissingProofs(self, catalogue, intake.proofs(), sessions, neighbourhood.linked(), random);
        this.missingHolders = new MissingHolders(self, catalogue, intake, sessions, neighbourhood.linked(), random);
        this.restorer = new Restorer(rows, catalogue, cycles, checker, transfers, foundContent, outbox);
    }

    /**
     * Takes back one entry of the store, before the first step; tables in the order of {@link Tables#RESTORED}.
     *
     * @return the reason why the entry was left out, empty when it was taken
     */
    public String restore(String table, byte[] key, byte[] value) {
        return restorer.restore(table, key, value);
    }

    /**
     * Returns the writes that {@link #restore} has caused since the last call. Whoever restores many rows of {@link Tables#UNINDEXED}
     * commits these now and then, so that they need not all be in memory. The first step writes what is left.
     */
    public List<Write> takeRestored() {
        List<Write> writes = new ArrayList<>(restorer.takeDeletions());
        writes.addAll(rows.take());
        return writes;
    }

    /** Frees the memory of the writes from {@link #takeRestored} that have been committed. */
    public void forgetCommitted() {
        rows.forgetCommitted();
    }

    /** Gives the core the node's secret that hides the running capsules in its root. It must come before {@link #restore}. */
    public void keyRunningTree(Bytes32 secret) {
        catalogue.running().keyWith(secret);
    }

    /** Gives the core the check that says whether peers have confirmed a reading of the clocks. Without one, it believes every reading. */
    public void checkClockWith(Predicate<Clocks> check) {
        clockCheck = check;
    }

    @Override
    public void step(StateInput input, Clocks clocks, Effects<StateEffect> out) {
        if (!(input instanceof Question)) {
            rows.forgetCommitted();
        }
        // One transaction, before all else: a publication is its manifest and its receipt, or nothing.
        List<Write> writes = new ArrayList<>();
        List<StateEffect> effects = new ArrayList<>();
        List<Durable> durables = new ArrayList<>();
        take(input, clocks, effect -> {
            if (effect instanceof Durable durable) {
                durables.add(durable);
                writes.addAll(durable.writes());
            } else if (effect instanceof Notify event && event.trace() == Notify.Trace.AS_THE_COPY) {
                Bytes32 capsuleId = Bytes32.of(HexFormat.of()
                        .parseHex(Objects.requireNonNull(event.attributes().get("capsuleId"))));
                effects.add(event.with(Notify.Trace.OPEN).hiddenIf(catalogue.isHidden(capsuleId)));
            } else {
                bindings.besideContent(effect).ifPresent(effects::add);
                effects.add(effect);
            }
        });
        boolean hasRows = writes.addAll(rows.take());
        if (!writes.isEmpty()) {
            boolean onlyProgress = !hasRows && durables.stream().allMatch(Durable::mayBeLost);
            out.add(onlyProgress ? new StateEffect.PersistProgress(writes) : new Persist(writes));
        }
        out.addAll(effects);
    }

    private void take(StateInput input, Clocks clocks, Effects<StateEffect> out) {
        time.turnTo(clocks);
        // Records name their own expiry, so they need no position.
        boolean jumpedOrConfirmed = clock.turnTo(clocks, 0) && hasBegun;
        begin(out);
        turnCycle(out);
        running.turnTo(clocks, out);
        if (jumpedOrConfirmed) {
            expire(new ArrayList<>(), out);
        }
        if (denials.intercepts(input, out) || bindings.intercepts(input, out)) {
            return;
        }
        long nowMillis = clocks.steadyMillis();
        switch (input) {
            case StateInput.Tick() -> tick(nowMillis, out);
            case StateInput.LinkUp(NodeId peer) -> neighbourhood.linkUp(peer, nowMillis, out);
            case StateInput.LinkDown(NodeId peer) -> neighbourhood.linkDown(peer);
            case StateInput.LinksLost() -> neighbourhood.linksLost();
            case StateInput.StorersChanged(Storers storers) -> neighbourhood.changed(storers, nowMillis, out);
            case StateInput.TrustChanged score -> {
                ranking.scored(score);
                catalogue.established().scored(score.node(), score.score());
            }
            case StateInput.BansChanged(var banned) -> ranking.ban(banned);
            case StateInput.TallyChanged(var score) -> ranking.tallied(score);
            case StateInput.FrameIn frame
            when frame.message() == PeerOffers.MESSAGE && neighbourhood.linked().contains(frame.peer()) ->
                swarms.peerOffers().frame(frame.peer(), frame.payload(), out);
            case StateInput.FrameIn(NodeId peer, int message, byte[] payload) ->
                exchange.frame(peer, message, payload, nowMillis, out);
            case StateInput.Gossiped gossiped -> {
                gossiped(gossiped, out);
                if (gossiped.kind() == GossipKind.MANIFEST) {
                    transfers.advancePatches(nowMillis, out);
                }
            }
            case StateInput.Publish publish -> {
                if (publications.publish(publish, out) && !publish.manifest().isPrivate()) {
                    handovers.holding(publish.holder());
                    handovers.receipt(publish.receipt());
                    intake.declined().tick(nowMillis);
                    exchange.tick(nowMillis, out);
                }
            }
            case StateInput.InspectImport inspected -> imports.inspect(inspected, out);
            case StateInput.ExpectImport expected -> imports.expect(expected, out);
            case StateInput.Import imported -> imports.take(imported, nowMillis, out);
            case StateInput.NeedsManifest<?> request
            when !transfers.isFetching(request.capsuleId()) && lookups.mayFind(request, nowMillis) ->
                lookups.findManifest(request, nowMillis, out);
            case StateInput.NeedsManifest<?> request -> afterLookup(request, nowMillis, out);
            case StateInput.OfAccess change -> new AccessChanges(catalogue).take(change, out);
            case StateInput.OfRange it -> ranges.take(it, nowMillis, out);
            case StateInput.CancelFetch(Bytes32 id, var ask) ->
                out.add(new Answer<>(ask, transfers.cancel(id, nowMillis, out)));
            case StateInput.OfferHolder offer -> inquiries.offer(offer, nowMillis, out);
            case StateInput.AuditHolder audit -> inquiries.audit(audit, nowMillis, out);
            case StateInput.AskUploaded(Bytes32 id, var ask) -> out.add(new Answer<>(ask, responder.uploadedBytes(id)));
            case StateInput.Deny change -> denials.change(change, nowMillis, out);
            case StateInput.Remove remove
            when !transfers.isFetching(remove.capsuleId()) -> {
                lookups.abandon(remove.capsuleId(), out);
                retention.take(remove, nowMillis, out);
            }
            case StateInput.OfRetention it -> retention.take(it, nowMillis, out);
            case StateInput.ReportRunning report -> running.report(report, out);
            case StateInput.RemoveRunning remove -> running.remove(remove, out);
            case StateInput.Asked question -> out.add(questions.answer(question));
            case StateInput.SessionOpened opened -> sessions.opened(opened, nowMillis, out);
            case StateInput.SessionReply reply -> sessions.reply(reply, nowMillis, out);
            case StateInput.SessionProgress progress -> sessions.progress(progress, nowMillis);
            case StateInput.Verified verified -> exchange.verified(verified, nowMillis, out);
            case StateInput.SessionEnded ended -> sessions.ended(ended, nowMillis, out);
            case StateInput.GenerationsFound(String id, var present) -> {
                transfers.with(id, out, transfer -> transfer.found(present, nowMillis, out));
                transfers.tick(nowMillis, out);
            }
            case StateInput.ChunksReused(String id, var chunks) -> {
                retention.written(id, out);
                transfers.reused(id, chunks, nowMillis, out);
            }
            case StateInput.OfPatches report -> {
                retention.written(report.transferId(), out);
                transfers.patched(report, nowMillis, out);
            }
            case StateInput.ContentRead read -> transfers.contentRead(read, out);
            case StateInput.RoomAnswered answer -> transfers.roomAnswered(answer, nowMillis, out);
            case StateInput.GenerationsStored(String id, List<Integer> generations) -> {
                retention.written(id, out);
                transfers.stored(id, generations, nowMillis, out);
                damaged.tick(out);
            }
            case StateInput.StoringFailed(String id, FailureCause cause, String sentence) -> {
                retention.written(id, out);
                transfers.with(id, out, transfer -> transfer.fail(cause, sentence, nowMillis, out));
            }
            case StateInput.ChunkDamaged(Bytes32 capsuleId, int ignoredIndex) ->
                damaged.found(capsuleId, nowMillis, out);
            case StateInput.ContentFound(var files) -> foundContent.found(files, out);
            case StateInput.ContentListed(boolean recordsLost) -> foundContent.listed(recordsLost, out);
            case StateInput.ContentChecked(Bytes32 capsuleId, var generations) -> {
                if (foundContent.checked(capsuleId, generations, transfers.isFetching(capsuleId), out)) {
                    transfers.repair(capsuleId, nowMillis, out);
                }
            }
            case StateInput.ContentHashed hashed -> bindings.hashed(hashed, nowMillis, out);
            case StateInput.HolderSigned(Holder holder) -> offers.signed(holder, out);
            case StateInput.HolderUnsigned(Bytes32 ignored) -> {
                // Asked for again with all that is, after a while.
            }
            case StateInput.RecordRoomChanged(var room) -> {
                catalogue.established().room(room);
                intake.declined().forgetAll();
            }
            case StateInput.MoreVerifies() -> intake.declined().forgetAll();
            case StateInput.ReceiptIssued(ReceiptFacts receipt) -> ownReceipts.issued(receipt, out);
            case StateInput.Attest(ReceiptFacts receipt, var ask) -> {
                out.add(new Answer<>(ask, ownReceipts.attest(receipt, out)));
                if (receipt.prover().isEmpty()) {
                    // Somebody waits for this receipt, and the wait for the next tick would hide nothing.
                    outbox.tick(cycles.believed(), nowMillis, out);
                }
            }
            case StateInput.ImportReceipt(byte[] encoded, var ask) ->
                out.add(new Answer<>(ask, ownReceipts.bring(encoded, out)));
            case StateInput.SwarmOfferSigned(String id, var offer) ->
                transfers.with(id, out, transfer -> transfer.offerSigned(offer, nowMillis, out));
            case StateInput.ServeEnded(long stream) -> swarms.streamEnded(stream);
            case StateInput.ServeRequest(long stream, byte[] message) ->
                responder.request(stream, message, nowMillis, out);
        }
        transfers.settle(out);
        ranges.deliver(nowMillis, out);
        intake.privately().publishServed(out);
    }

    @Override
    public long idleMillis(Clocks clocks) {
        boolean idle = hasBegun
                && !catalogue.hasMoreToExpire()
                && sessions.open() == 0
                && foundContent.isIdle()
                && lookups.isIdle()
                && transfers.isIdle()
                && ranges.isIdle()
                && damaged.isIdle()
                && offers.isIdle()
                && ownReceipts.isIdle();
        long nowMillis = clocks.steadyMillis();
        long dueMillis = idle
                ? Math.min(
                        Math.min(exchange.dueMillis(), handovers.dueMillis()),
                        Math.min(intake.declined().dueMillis(), outbox.dueMillis()))
                : nowMillis;
        dueMillis = Math.min(dueMillis, Math.min(missingProofs.dueMillis(), retention.dueMillis()));
        dueMillis = Math.min(dueMillis, missingHolders.dueMillis());
        return Math.clamp(
                        dueMillis,
                        nowMillis,
                        nowMillis
                                + Math.min(
                                        cycles.millisLeft(clocks.wallMillis()),
                                        running.idleMillis(clocks.wallMillis())))
                - nowMillis;
    }

    /** Much may have ended while the node did not run. */
    private void begin(Effects<StateEffect> out) {
        if (!hasBegun) {
            hasBegun = true;
            catalogue.reviewOwnOffers();
            expire(new ArrayList<>(restorer.takeDeletions()), out);
        }
    }

    private void expire(List<Write> writes, Effects<StateEffect> out) {
        clock.save(writes);
        catalogue.reviewEstablished(cycles.current());
        catalogue.expire(cycles.believed(), writes);
        out.add(new Condition(Trouble.MANIFESTS_FULL, catalogue.manifests().isFull()));
        if (!writes.isEmpty()) {
            out.add(new Persist(writes));
        }
    }

    private void turnCycle(Effects<StateEffect> out) {
        long nowMillis = time.nowMillis();
        Optional<ClosedCycle> closed =
                cycles.isOver(nowMillis) ? cycles.turn(catalogue.roots(cycles.current()), nowMillis) : Optional.empty();
        closed.ifPresent(cycle -> {
            if (cycles.current() != cycle.cycle() + 1) {
                // The clock was set, or the node slept: what was too old or too new may be right now.
                intake.declined().forgetAll();
            }
            expire(new ArrayList<>(List.of(Tables.anchor(cycle))), out);
            out.add(new Advertise(cycle.cycle(), cycle.anchor()));
            out.add(new Counted(Happening.CYCLE_CLOSED, 1));
            out.add(new Condition(Trouble.RECEIPTS_FULL, catalogue.receipts().isFull()));
            Set<Bytes32> served = responder.takeServed();
            if (timing.seededReceipts() && !served.isEmpty()) {
                served.stream()
                        .sorted()
                        .limit(SEEDED_PER_CYCLE)
                        .forEach(capsule ->
                                out.add(new StateEffect.IssueSeeded(capsule, cycles.current(), cycle.anchor())));
            }
        });
    }

    private void tick(long nowMillis, Effects<StateEffect> out) {
        if (catalogue.hasMoreToExpire()) {
            expire(new ArrayList<>(), out);
        }
        sessions.tick(nowMillis, out);
        foundContent.tick(out);
        lookups.tick(nowMillis, out).forEach(request -> {
            if (!denials.intercepts(request, out)) {
                afterLookup(request, nowMillis, out);
            }
        });
        ranges.tick(nowMillis, out);
        handovers.tick(nowMillis, out);
        transfers.tick(nowMillis, out);
        retention.tick(nowMillis, out);
        running.expire(time.nowMillis(), out);
        damaged.tick(out);
        intake.declined().tick(nowMillis);
        exchange.tick(nowMillis, out);
        offers.tick(nowMillis, out);
        ownReceipts.tick(nowMillis, out);
        missingProofs.tick(cycles.current(), nowMillis, out);
        missingHolders.tick(nowMillis, out);
    }

    private void afterLookup(StateInput.NeedsManifest<?> request, long nowMillis, Effects<StateEffect> out) {
        switch (request) {
            case StateInput.Fetch fetch -> fetch(fetch, nowMillis, out);
            case StateInput.FindProof find -> proofLookups.find(find, nowMillis, out);
            case StateInput.FindCapsule(Bytes32 id, var ask) ->
                out.add(questions.answer(new StateInput.AskCapsule(id, ask)));
        }
    }

    private void fetch(StateInput.Fetch fetch, long nowMillis, Effects<StateEffect> out) {
        if (fetch.unlisted() && fetch.options().direct()) {
            out.add(new Answer<>(
                    fetch.ask(),
                    Reply.refused(
                            Reply.Why.INVALID,
                            "An unlisted fetch cannot be direct, because its sources would see this node.")));
            return;
        }
        retention.fetching(fetch, nowMillis, out);
        out.add(new Answer<>(fetch.ask(), transfers.fetch(fetch, nowMillis, out)));
        // Somebody waits for it: it begins now, if it is its turn.
        transfers.tick(nowMillis, out);
    }

    private void gossiped(StateInput.Gossiped item, Effects<StateEffect> out) {
        Result result = switch (item.kind()) {
            case MANIFEST -> intake.gossipedManifest(item.payload(), out);
            case RECEIPT ->
                item.verified()
                        ? intake.verifiedReceipt(item.payload(), out)
                        : intake.receipt(item.payload(), false, out);
            case ATTACHED_PROOF -> intake.proofs().gossiped(item.payload(), item.verified(), out);
            case HOLDER -> intake.holder(item.payload(), out);
            case EVIDENCE, OPERATOR_EVENT, LINK_STATE, ROLL_LINE, RING, SLASHING -> Result.LEFT;
        };
        if (item.kind() == GossipKind.MANIFEST || item.kind() == GossipKind.RECEIPT) {
            exchange.gossiped(result, time.steadyMillis());
        }
        if (result == Result.NEW && (item.kind() == GossipKind.MANIFEST || item.kind() == GossipKind.HOLDER)) {
            missingHolders.gossiped(time.steadyMillis());
        }
        if (result == Result.FALSE) {
            item.source().ifPresent(source -> {
                out.add(new StateEffect.Accuse(source, "gossiped-forgery"));
                out.add(new Penalise(source, "state-gossiped-forgery", FORGERY_WEIGHT));
            });
        }
    }
}
