package org.nonos.mesh.gossip;

import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.nonos.mesh.gossip.GossipEffect.Refused;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The gossip protocol of one node.
 *
 * <p>An item's way: arrival, deduplication, room, its source's tokens and tier delay, verification, its origin's tokens,
 * then delivery to this node's layers and spreading to peers. Nothing is delivered or spread before our own verifier
 * has accepted it. Frames and figures are in {@code docs/spec/gossip.md}.
 */
public final class GossipCore implements LayerCore<GossipInput, GossipEffect> {

    private static final long EXPIRY_MILLIS = 60_000;
    private static final long MAX_RTT_MILLIS = 2_000;

    private final Agenda agenda = new Agenda();
    private final TrustView trust;
    private final Peers peers;
    private final MeshView view;
    private final KnownIds known;
    private final RecentItems recent;
    private final PendingItems pending;
    private final Choking choking;
    private final Credits credits;
    private final Wants wants;
    private final Announcements announcements;
    private final Outboxes outboxes;
    private final VerificationQueue verification;
    private final Spread spread;
    private final Pacing pacing;
    private final OwnItems own;
    private final ItemIntake intake;
    private final Asking asking;
    private final Greetings greetings;
    private long nextExpiryMillis = Long.MIN_VALUE;

    /**
     * @param costUnits what the verification of an item is expected to cost, told from its bytes; 0 for what is verified
     *     outside the budgets. Pure, and never throws for what the bytes say
     * @param secret eight random bytes, new at each start; never logged
     */
    public GossipCore(GossipLimits limits, ToIntFunction<GossipItem> costUnits, long secret) {
        Salts salts = new Salts(secret);
        this.trust = new TrustView(limits);
        this.peers = new Peers(limits);
        this.view = new MeshView(limits, peers, trust, salts);
        this.known = new KnownIds(limits, trust);
        this.recent = new RecentItems(limits, trust);
        this.pending = new PendingItems(limits, known, costUnits);
        this.choking = new Choking(limits, peers);
        this.credits = new Credits(agenda, peers, trust, choking);
        Conduct conduct = new Conduct(agenda, peers, choking);
        this.pacing = new Pacing(limits, trust);
        ByteBudget budget = new ByteBudget(limits.sendBytesPerSecondInAll());
        this.wants = new Wants(limits, agenda, conduct);
        this.announcements = new Announcements(agenda, salts, budget);
        this.outboxes = new Outboxes(limits, agenda, budget, announcements);
        Rounds rounds = new Rounds(limits, agenda, peers, recent, announcements, salts);
        this.spread = new Spread(limits, peers, view, outboxes, announcements, rounds);
        VerdictHandler verdicts = new VerdictHandler(agenda, trust, pacing, known, recent, pending, credits, spread);
        this.verification = new VerificationQueue(limits, agenda, verdicts);
        this.own = new OwnItems(salts, known, pending, verification, verdicts);
        this.intake =
                new ItemIntake(salts, agenda, trust, pacing, known, recent, pending, wants, conduct, verification);
        this.asking = new Asking(agenda, recent, outboxes, announcements, spread, conduct, intake);
        this.greetings = new Greetings(salts, agenda, peers, recent, pending, announcements);
    }

    @Override
    public void step(GossipInput input, Clocks clocks, Effects<GossipEffect> out) {
        long now = clocks.steadyMillis();
        if (now >= nextExpiryMillis) {
            nextExpiryMillis = now + EXPIRY_MILLIS;
            known.expire(now);
            recent.expire(now);
        }
        agenda.runDue(now, out);
        take(input, now, out);
        verification.start(now, out);
        wants.flush(out);
        outboxes.drain(now, out);
        announcements.flush(now, out);
        agenda.planWakeUp(now, out);
    }

    private void take(GossipInput input, long now, Effects<GossipEffect> out) {
        switch (input) {
            case GossipInput.LinkUp(NodeId peer, long rttMicros) -> linkUp(peer, rttMicros, out);
            case GossipInput.LinkDown(NodeId peer) -> linkDown(peer, out);
            case GossipInput.LinkRtt(NodeId peer, long rttMicros) ->
                peers.find(peer).filter(_ -> rttMicros > 0).ifPresent(state -> state.rttMillis = rtt(rttMicros));
            case GossipInput.FrameIn(NodeId peer, int message, byte[] payload) ->
                peers.find(peer)
                        .ifPresentOrElse(
                                state -> frame(state, message, payload, now, out),
                                () -> out.add(new Refused("not-linked")));
            case GossipInput.Publish(GossipItem item, var ask) -> own.publish(item, ask, now, out);
            case GossipInput.PublishTogether(var items) -> own.publishTogether(items, now, out);
            case GossipInput.Verdicts(long batch, var verdicts) -> verification.finished(batch, verdicts, now, out);
            case GossipInput.Tier(NodeId node, int tier) -> trust.setTier(node, tier);
            case GossipInput.StorersChanged(Storers storers) -> {
                spread.storers(storers);
                pacing.reserved().reserveFor(storers.established());
            }
            case GossipInput.MeshClosed(boolean closed) -> trust.setClosed(closed);
            case GossipInput.TrustLost _ -> trust.forgetTiers();
            case GossipInput.AskSnapshot(var ask) ->
                out.add(new GossipEffect.SnapshotAnswer(ask, GossipSnapshot.of(peers, trust, pending, wants, now)));
            case GossipInput.ReportDue _ -> out.add(new GossipEffect.Report(report()));
            case GossipInput.RingsChanged _ -> peers.all().forEach(peer -> intake.ringsChanged(peer, now, out));
            case GossipInput.Tick _ -> {}
            case GossipInput.Detached _ -> detached(out);
        }
    }

    private void frame(PeerState peer, int message, byte[] payload, long now, Effects<GossipEffect> out) {
        switch (GossipFrameCodec.decode(message, payload)) {
            case Decoded.Refused<GossipFrame>(String code, String _) -> {
                if (code.equals(GossipFrameCodec.UNKNOWN_MESSAGE)) {
                    out.add(new Refused(code));
                } else {
                    Conduct.malformed(peer, code, out);
                }
            }
            case Decoded.Ok<GossipFrame>(GossipFrame frame) -> {
                switch (frame) {
                    case GossipFrame.Hello hello -> greetings.hello(peer, hello, now, out);
                    case GossipFrame.Kinds kinds -> greetings.kinds(peer, kinds, now, out);
                    case GossipFrame.Push push -> intake.pushed(peer, push, now, out);
                    case GossipFrame.Announce announce -> asking.announced(peer, announce, now, out);
                    case GossipFrame.Ages ages -> peer.nextAges = ages.minutes();
                    case GossipFrame.Pull pull -> asking.pulled(peer, pull, now, out);
                    case GossipFrame.Choke _ -> choking.told(peer, true);
                    case GossipFrame.Unchoke _ -> choking.told(peer, false);
                }
            }
        }
    }

    private void linkUp(NodeId id, long rttMicros, Effects<GossipEffect> out) {
        linkDown(id, out);
        Optional<PeerState> added = peers.add(id, rtt(rttMicros), trust.isClosed());
        if (added.isEmpty()) {
            out.add(new Refused("too-many-links"));
            return;
        }
        choking.linkUp(added.get());
        greetings.linkUp(added.get(), out);
    }

    private void linkDown(NodeId id, Effects<GossipEffect> out) {
        peers.remove(id).ifPresent(peer -> gone(peer, out));
    }

    /** All leave before any is replaced, so that no link that is gone is made eager. */
    private void detached(Effects<GossipEffect> out) {
        List<PeerState> all = List.copyOf(peers.all());
        all.forEach(peer -> peers.remove(peer.id));
        all.forEach(peer -> gone(peer, out));
    }

    private void gone(PeerState peer, Effects<GossipEffect> out) {
        outboxes.drop(peer);
        pending.linkDown(peer);
        greetings.linkDown(peer);
        credits.settle(peer, out);
        choking.linkDown(peer, out);
    }

    /** How full this core is now. */
    private GossipReport report() {
        return new GossipReport(
                peers.count(),
                view.size(),
                choking.eagerCount(),
                (int) peers.all().stream()
                        .filter(peer -> trust.hasFastLane(peer.id))
                        .count(),
                pending.count(),
                pending.bytes(),
                verification.verifying(),
                pending.queuedReceipts(),
                wants.count(),
                known.seenCount(),
                recent.count(),
                recent.bytes(),
                outboxes.queuedBytes(),
                outboxes.takeShed() + announcements.takeShed());
    }

    private static long rtt(long rttMicros) {
        return Math.clamp(rttMicros / 1000, 0, MAX_RTT_MILLIS);
    }
}
