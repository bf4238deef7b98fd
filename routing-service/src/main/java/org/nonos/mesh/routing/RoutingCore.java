package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.routing.path.BlockingGuards;
import org.nonos.mesh.routing.path.DoorChoice;
import org.nonos.mesh.routing.path.FullPaths;
import org.nonos.mesh.routing.path.GuardPolicy;
import org.nonos.mesh.routing.path.GuardShortage;
import org.nonos.mesh.routing.path.Guards;
import org.nonos.mesh.routing.path.PathChooser;
import org.nonos.mesh.routing.path.PathPolicy;
import org.nonos.mesh.routing.path.PathRequest;
import org.nonos.mesh.routing.path.PathSelection;
import org.nonos.mesh.routing.path.RollUse;
import org.nonos.mesh.routing.path.ShortPathRule;
import org.nonos.mesh.routing.path.Suspects;
import org.nonos.mesh.routing.path.TransferPaths;
import org.nonos.mesh.routing.path.Vanguards;
import org.nonos.mesh.routing.path.Weights;
import org.nonos.mesh.routing.topology.DoorTable;
import org.nonos.mesh.routing.topology.FirstSeen;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Presence;
import org.nonos.mesh.routing.topology.ProvenAddresses;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.RelayPins;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.routing.topology.Seniority;
import org.nonos.mesh.routing.topology.TopologyTable;
import org.nonos.mesh.routing.topology.ZoneNodes;

/**
 * The routing layer: keeps the map of the mesh, draws paths, builds circuits over the gateway's forwarding plane, and
 * answers peers that want us as a hop. Holds no cell: those never leave the gateway.
 */
public final class RoutingCore implements LayerCore<RoutingInput, RoutingEffect> {

    /** Those whose rows the core is given at its start. */
    public static final List<String> TABLES = List.of(
            Guards.TABLE,
            Vanguards.TABLE,
            FirstSeen.TABLE,
            Roll.TABLE,
            ProvenAddresses.TABLE,
            DoorTable.TABLE,
            FullPaths.TABLE,
            RelayPins.TABLE);

    /** What has no deadline of its own, such as expiry and the retry of guards, is looked after this often. */
    private static final long UPKEEP_MILLIS = 120_000;

    private static final long SMALL_MESH_UPKEEP_MILLIS = 5_000;

    private final UpkeepTimer timer = new UpkeepTimer();
    private final PathPolicy policy;
    private final Nodes nodes;
    private final TopologyTable topology;
    private final LinkStatePublisher publisher;
    private final LinkStateNeed linkStateNeed;
    private final RollSide rollSide;
    private final RelayPins pins;
    private final CertificateExchange certificates;
    private final Presence presence;
    private final RelayProbes probes;
    private final RelayDialler dialler;
    private final PeerRecords records;
    private final OwnDoors doors;
    private final CreateResponder responder;
    private final FirstSeen seen;
    private final Seniority seniority;
    private final Weights weights;
    private final Guards guards;
    private final BlockingGuards blocking;
    private final Vanguards vanguards;
    private final FullPaths fullPaths;
    private final ShortPathRule shortPaths;
    private final LinkStateExchange linkStates;
    private final GuardShortage shortage;
    private final StorerNews storers;
    private final NeighbourLinks neighbours;
    private final FareMarket market;
    private final BuildPace pace;
    private final CircuitPool pool;
    private final SparedRelays spared;
    private final CircuitRequests circuits;
    private final LegSets sets;
    private final RoutingReport report;

    /**
     * @param stored what was persisted before
     * @param rows is the store itself, from which certificates are read when a peer asks for them
     * @param handshake with a secure random source of its own
     * @param keyBytes key material of a hop: what the relay cryptography takes, then the ratchet secret
     * @param random for paths, handles and filters; its secrecy hides which path is next
     */
    public RoutingCore(
            NodeId self,
            Realm realm,
            ProofCycles cycles,
            RoutingLimits limits,
            PathPolicy policy,
            GuardPolicy guardPolicy,
            RadiusRule radiusRule,
            List<Write> stored,
            Rows rows,
            CircuitHandshake handshake,
            int keyBytes,
            RandomGenerator random) {
        this.policy = policy;
        this.nodes = new Nodes(self, limits.maxNodes());
        this.topology = new TopologyTable(limits.maxNodes());
        this.publisher = new LinkStatePublisher(limits, cycles, nodes, topology);
        this.responder = new CreateResponder(limits, handshake, realm, cycles, keyBytes, random);
        this.seen = new FirstSeen(2 * limits.maxNodes());
        this.seniority = new Seniority(nodes, seen, limits.maxNodes() / 2);
        Roll roll = new Roll(realm, nodes, limits.maxNodes());
        this.storers = new StorerNews(roll, radiusRule);
        this.pace = new BuildPace(limits);
        this.dialler = new RelayDialler(nodes, pace);
        this.presence = new Presence(nodes, roll, topology, policy.smallMeshNodes());
        this.probes = new RelayProbes(nodes, dialler, pace, random);
        this.records = new PeerRecords(nodes, dialler, limits);
        this.linkStates = new LinkStateExchange(nodes, topology, publisher);
        this.pins = new RelayPins(nodes, rows, 2 * limits.maxNodes());
        this.certificates = new CertificateExchange(nodes, pins, limits, random);
        this.rollSide = new RollSide(self, roll, nodes, records, linkStates, dialler, certificates::heardOf, random);
        this.weights = new Weights(policy, nodes, topology);
        this.guards = new Guards(guardPolicy, policy, nodes, seen, weights, random);
        this.blocking = new BlockingGuards(guards);
        this.shortage = new GuardShortage(guards, nodes);
        this.linkStateNeed = new LinkStateNeed(nodes);
        this.neighbours = new NeighbourLinks(self, nodes, dialler, random);
        this.doors = new OwnDoors(self, nodes, new DoorChoice(nodes, weights, guards, policy, random), dialler);

        PathChooser chooser = new PathChooser(self, nodes, topology, policy, weights, blocking, random);
        this.vanguards = new Vanguards(chooser, random);
        this.fullPaths = new FullPaths(chooser, policy);
        this.shortPaths = new ShortPathRule(chooser, fullPaths, policy);
        stored.forEach(this::restore);
        // Handles begin anywhere, so that the gateway cannot mistake one of a former run for one of this.
        long firstHandle = random.nextLong() >>> 2;
        AnchorChoice anchors = new AnchorChoice(realm, cycles);
        Suspects suspects = new Suspects();
        SlowDestinations slow = new SlowDestinations(topology);
        this.spared = new SparedRelays(nodes, shortPaths);
        SpareDemand spares = new SpareDemand();
        RelayEvidence evidence = new RelayEvidence(nodes, weights, guards, blocking, suspects);
        PathSelection paths = new PathSelection(nodes, topology, chooser, blocking, suspects, vanguards);
        this.market = new FareMarket(chooser);
        this.pool = new CircuitPool(limits, pins, paths, shortPaths, spares, evidence, pace, spared);
        HeldBackWork heldBack = new HeldBackWork(shortPaths, limits.circuitLifeMillis());
        CircuitBuilder builder = new CircuitBuilder(
                nodes, pins, evidence, vanguards, handshake, anchors, keyBytes, pace, slow, spared, firstHandle);
        this.circuits = new CircuitRequests(
                limits,
                new CircuitRefusals(self, nodes, shortPaths),
                paths,
                fullPaths,
                shortPaths,
                heldBack,
                market,
                pool,
                builder,
                spares,
                new CircuitStems(limits.idleMillis(), random),
                pace,
                slow,
                spared);
        this.sets = new LegSets(circuits, pool, new TransferPaths(chooser), limits.maxWaiting());
        this.report = new RoutingReport(
                nodes, pins, topology, guards, blocking, pool, builder, circuits, fullPaths, shortPaths, heldBack);
    }

    private void restore(Write row) {
        byte[] value = row.value();
        if (value != null && row.table().equals(Roll.TABLE)) {
            rollSide.restore(value);
        } else if (value != null && row.table().equals(ProvenAddresses.TABLE)) {
            rollSide.restoreCheck(row.key(), value);
        } else if (value != null && row.table().equals(DoorTable.TABLE)) {
            nodes.doors().restore(value);
        } else if (value != null && row.table().equals(Guards.TABLE)) {
            guards.restore(row.key(), value);
        } else if (value != null && row.table().equals(Vanguards.TABLE)) {
            vanguards.restore(row.key(), value);
        } else if (value != null && row.table().equals(FirstSeen.TABLE)) {
            seen.restore(row.key(), value);
        } else if (value != null && row.table().equals(FullPaths.TABLE)) {
            fullPaths.restore(row.key(), value);
        } else if (value != null && row.table().equals(RelayPins.TABLE)) {
            pins.restore(row.key(), value);
        }
    }

    @Override
    public void step(RoutingInput input, Clocks clocks, Effects<RoutingEffect> out) {
        if (input instanceof RoutingInput.Tick) {
            if (certificates.idleMillis(clocks) == 0) {
                certificates.tick(clocks, out);
            }
            if (timer.idleMillis(clocks) > 0) {
                return;
            }
        }
        long version = nodes.version();
        take(input, clocks, out);
        if (version != nodes.version() || needsUpkeep(input)) {
            timer.changed();
        }
        if (!(input instanceof Question)) {
            sets.settle(clocks, out);
        }
    }

    @Override
    public long idleMillis(Clocks clocks) {
        return Math.min(timer.idleMillis(clocks), certificates.idleMillis(clocks));
    }

    /** The frequent inputs do not, unless they change who can be a hop. */
    private boolean needsUpkeep(RoutingInput input) {
        return switch (input) {
            case RoutingInput.RecordSeen _,
                    RoutingInput.AnchorSeen _,
                    RoutingInput.Introduced _,
                    RoutingInput.BandwidthClaimed _,
                    RoutingInput.TrustChanged _,
                    RoutingInput.TallyChanged _,
                    RoutingInput.Tick _,
                    RoutingInput.OwnAnchor _,
                    RoutingInput.CycleClosed _,
                    RoutingInput.OwnRecord _,
                    RoutingInput.OwnCertificate _,
                    RoutingInput.LinkPinsAgree _,
                    RoutingInput.Reached _,
                    RoutingInput.LinkQuality _,
                    RoutingInput.LinkProbed _,
                    RoutingInput.AskSlowRelays _,
                    RoutingInput.CircuitUse _,
                    RoutingInput.LineSlow _,
                    RoutingInput.LinkSlow _,
                    RoutingInput.CreateIn _,
                    RoutingInput.DialFailed _,
                    RoutingInput.RollLineIn _,
                    RoutingInput.AskMarket _,
                    RoutingInput.AskZoneNodes _,
                    RoutingInput.Describe _ -> false;
            case RoutingInput.LinkStateIn _ -> nodes.hasFewRelays();
            case RoutingInput.FrameIn frame -> !CertificateMessage.hasNumber(frame.message());
            default -> true;
        };
    }

    private boolean isSmall() {
        return nodes.isSmallerThan(policy.smallMeshNodes());
    }

    private void take(RoutingInput input, Clocks clocks, Effects<RoutingEffect> out) {
        long nowMillis = clocks.wallMillis();
        switch (input) {
            case RoutingInput.Tick ignored -> tick(clocks, out);
            case RoutingInput.OnionKeysReady ready -> {
                responder.keys(ready.keys(), nowMillis);
                nodes.ownOnionKey(ready.keys().publicKey());
                rollSide.onionKeys(ready.keys().publicKey());
            }
            case RoutingInput.OwnCertificate(byte[] encoded) -> certificates.ownCertificate(encoded, out);
            case RoutingInput.LinkPinsAgree(var agreed) -> {
                certificates.pin(agreed, clocks, out);
                pool.dropRefuted(clocks, out);
            }
            case RoutingInput.Unpin(var ask, NodeId node) -> {
                boolean wasPinned = pins.isPinned(node);
                certificates.unpin(node, clocks, out);
                out.add(new RoutingEffect.Unpinned(ask, wasPinned));
            }
            case RoutingInput.Reached reached -> {
                nodes.ownRelaying(reached.relays());
                if (rollSide.reached(reached, clocks.steadyMillis())) {
                    timer.changed();
                }
            }
            case RoutingInput.RollLineIn line -> rollSide.gossiped(line.encoded(), clocks, out);
            case RoutingInput.RollLineSigned line -> rollSide.signed(line.line(), clocks, out);
            case RoutingInput.RollLineUnpublished ignored -> rollSide.publishAgain(out);
            case RoutingInput.AddressChecked result -> rollSide.checked(result, clocks, out);
            case RoutingInput.FrameIn frame
            when CertificateMessage.hasNumber(frame.message()) -> certificates.frame(frame, clocks, out);
            case RoutingInput.FrameIn frame -> rollSide.frame(frame, clocks, out);
            case RoutingInput.OwnAnchor own -> {
                responder.anchor(own.anchor());
                nodes.ownAnchor(own.anchor());
            }
            case RoutingInput.CycleClosed closed ->
                responder.replyWith(new CreatedMessage(closed.cycle(), closed.anchor()));
            case RoutingInput.CircuitLineUp ignored -> circuits.lineUp(clocks, out);
            case RoutingInput.CircuitLineDown ignored -> circuits.lineDown();
            case RoutingInput.LinksUnknown ignored -> {
                nodes.linked().forEach(peer -> rollSide.linkDown(peer.id()));
                nodes.linked().forEach(peer -> certificates.linkDown(peer.id(), clocks));
                nodes.allLinksDown();
            }
            case RoutingInput.LinkWanted(NodeId peer) -> dialler.wanted(peer, clocks.steadyMillis(), out);
            case RoutingInput.RecordWanted(NodeId peer) -> records.wanted(peer, clocks.steadyMillis(), out);
            case RoutingInput.OwnRecord(byte[] record) -> rollSide.ownRecord(record);
            case RoutingInput.OriginDialled dialled -> circuits.dialled(dialled, clocks, out);
            case RoutingInput.Hidden(boolean hidden) -> nodes.hidden(hidden);
            case RoutingInput.MeshClosed(boolean closed) -> shortPaths.setClosed(closed);
            case RoutingInput.DialFailed(NodeId peer) -> {
                dialler.failed(peer, clocks.steadyMillis(), out);
                blocking.dialFailed(peer, nowMillis);
                probes.dialFailed(peer, clocks.steadyMillis(), out);
            }
            case RoutingInput.LinkUp up -> {
                nodes.linkUp(up.peer(), up.remoteAddress());
                guards.linked(up.peer());
                blocking.linkChanged(up.peer());
                dialler.linked(up.peer());
                records.linked(up.peer(), out);
                linkStates.linked(up.peer(), out);
                certificates.linkUp(up.peer(), out);
                publisher.linksChanged(clocks.steadyMillis());
            }
            case RoutingInput.LinkDown down -> {
                nodes.linkDown(down.peer());
                blocking.linkChanged(down.peer());
                rollSide.linkDown(down.peer());
                certificates.linkDown(down.peer(), clocks);
                publisher.linksChanged(clocks.steadyMillis());
            }
            case RoutingInput.LinkProbed probe -> {
                rollSide.probed(probe);
                if (publisher.probed(probe, clocks.steadyMillis())) {
                    timer.changed();
                }
            }
            case RoutingInput.AskSlowRelays(var ask) ->
                out.add(new RoutingEffect.SlowRelaysListed(ask, weights.slowRelays(nowMillis)));
            case RoutingInput.LinkQuality quality -> {
                nodes.quality(quality.peer(), quality.rttMicros(), quality.bytesPerSecond());
                publisher.measured(quality, clocks.wallMillis());
            }
            case RoutingInput.RecordSeen record -> {
                record(record, clocks);
                certificates.heardOf(record.node(), clocks);
            }
            case RoutingInput.Introduced introduced -> nodes.introduced(introduced.node(), introduced.introducer());
            case RoutingInput.BandwidthClaimed claim -> nodes.bandwidthClass(claim.node(), claim.bandwidthClass());
            case RoutingInput.AnchorSeen anchored -> nodes.anchor(anchored.node(), anchored.anchor());
            case RoutingInput.RecordGone gone -> nodes.recordGone(gone.node());
            case RoutingInput.TrustChanged trust -> nodes.trust(trust.node(), trust.verdict(), trust.score());
            case RoutingInput.BansChanged(var banned) -> {
                nodes.ban(banned);
                pool.tick(clocks, out);
            }
            case RoutingInput.TallyChanged(var score) -> nodes.tally(score.node(), score.earned(), score.doubted());
            case RoutingInput.LinkStateIn in ->
                linkStates.take(in.encoded(), clocks).ifPresent(code -> out.add(new RoutingEffect.Refused(code)));
            case RoutingInput.LinkStateSigned signed -> signed(signed.state(), clocks, out);
            case RoutingInput.LinkStateUnpublished ignored -> publisher.again(clocks.steadyMillis());
            case RoutingInput.CreateIn create -> {
                responder.answer(create, pace.maxQueuedMillis(clocks.steadyMillis()), nowMillis, out);
                pace.delayed(nowMillis - create.arrivedAtMillis(), clocks.steadyMillis());
            }
            case RoutingInput.OriginCreated created ->
                circuits.answered(created.handle(), created.reply(), false, clocks, out);
            case RoutingInput.OriginExtended extended ->
                circuits.answered(extended.handle(), extended.reply(), true, clocks, out);
            case RoutingInput.CircuitClosed closed -> circuits.closed(closed, clocks, out);
            case RoutingInput.CircuitUse use -> {
                if (pool.used(use, clocks, out)) {
                    timer.changed();
                }
            }
            case RoutingInput.LineSlow _ -> {
                pace.lineWasSlow(clocks.steadyMillis());
                pool.dropIdleLegs(clocks.steadyMillis(), out);
            }
            case RoutingInput.LinkSlow(NodeId peer) -> spared.trickles(peer, clocks.steadyMillis());
            case RoutingInput.FareWithheld withheld -> pool.withheld(withheld, clocks, out);
            case RoutingInput.CircuitDraining draining -> pool.hopStops(draining, clocks, out);
            case RoutingInput.Stance(FeeStance stance) -> {
                market.stance(stance);
                rollSide.lowestFare(stance.lowestFare());
            }
            case RoutingInput.AskMarket(var ask) -> out.add(new RoutingEffect.Market(ask, market.offers(nowMillis)));
            case RoutingInput.AskZoneNodes(var ask) ->
                out.add(new RoutingEffect.ZoneNodesListed(
                        ask, ZoneNodes.list(nodes, seen, nodes.hops() + 1 < policy.smallMeshNodes(), nowMillis)));
            case RoutingInput.Acquire acquire ->
                circuits.acquire(
                        PathRequest.single(acquire.destination(), acquire.avoid()),
                        CircuitPurpose.GENERAL,
                        Secrecy.NAMED,
                        FareOrder.USUAL,
                        new Borrower.Caller(acquire.ask()),
                        clocks,
                        out);
            case RoutingInput.AcquireSet set -> sets.acquire(set, clocks, out);
            case RoutingInput.AcquireCancelled cancelled -> {
                circuits.cancel(who -> who instanceof Borrower.Caller(Ask<?> ask) && ask.equals(cancelled.ask()));
                sets.cancel(cancelled.ask(), clocks, out);
            }
            case RoutingInput.Release release -> pool.release(release, clocks, out);
            case RoutingInput.Describe describe ->
                out.add(new RoutingEffect.Described(describe.ask(), report.view(clocks)));
        }
    }

    private void tick(Clocks clocks, Effects<RoutingEffect> out) {
        topology.dropExpired(clocks.wallMillis());
        rollSide.tick(clocks, out);
        presence.update(clocks);
        rollSide.checkAddresses(RollUse.of(nodes, policy), clocks, out);
        int guardsBefore = guards.size();
        boolean delayed = !isSmall() && rollSide.delaysGuards(clocks.steadyMillis());
        if (!delayed) {
            shortage.tick(!isSmall(), clocks);
            guards.upkeep(clocks.believedMillis());
        }
        keepGuards(clocks, out);
        // Guards are drawn one a tick, and all before any door: a door is public, and should be none of them.
        boolean drawing = delayed || guards.size() != guardsBefore;
        long reachDueAtMillis = nodes.own().isGuest() ? Long.MAX_VALUE : stayReachable(!drawing, clocks, out);
        storers.tick(RollUse.of(nodes, policy), nodes.checksAreComplete(), clocks.steadyMillis(), out);
        seniority.tick(storers.told().verified(), clocks).ifPresent(it -> storers.established(it, out));
        neighbours.tick(storers.told(), clocks.steadyMillis(), out);
        dialler.tick(clocks.steadyMillis(), out);
        circuits.tick(clocks, out);
        out.add(new RoutingEffect.Facts(report.facts(responder.ready(), clocks)));
        long dueAtMillis = Math.min(reachDueAtMillis, dueAtMillis(clocks.steadyMillis()));
        timer.restUntil(drawing ? Long.MIN_VALUE : dueAtMillis, clocks);
    }

    /** By doors, by link-states, or by both; answers when these are due next. */
    private long stayReachable(boolean guardsDrawn, Clocks clocks, Effects<RoutingEffect> out) {
        long steadyMillis = clocks.steadyMillis();
        RollUse use = RollUse.of(nodes, policy);
        if (guardsDrawn) {
            doors.tick(use != RollUse.NONE && rollSide.needsDoors(steadyMillis), clocks, out);
        }
        if (!linkStateNeed.exists(use, rollSide, steadyMillis)) {
            return doors.dueAtMillis();
        }
        publisher.tick(clocks, out);
        return Math.min(doors.dueAtMillis(), publisher.dueAtMillis(steadyMillis));
    }

    private long dueAtMillis(long steadyMillis) {
        long due = steadyMillis + (isSmall() ? SMALL_MESH_UPKEEP_MILLIS : UPKEEP_MILLIS);
        due = Math.min(due, rollSide.dueAtMillis());
        due = Math.min(due, shortage.dueAtMillis());
        due = Math.min(due, dialler.dueAtMillis());
        return Math.min(due, circuits.dueAtMillis(steadyMillis));
    }

    private void keepGuards(Clocks clocks, Effects<RoutingEffect> out) {
        long nowMillis = clocks.wallMillis();
        List<Write> writes = new ArrayList<>(guards.changes(clocks.steadyMillis()));
        writes.addAll(vanguards.changes(clocks.believedMillis()));
        writes.addAll(fullPaths.changes(nowMillis));
        writes.addAll(seen.changes(clocks.believedMillis()));
        writes.addAll(rollSide.changes());
        writes.addAll(nodes.doors().changes());
        if (!writes.isEmpty()) {
            out.add(new RoutingEffect.Persist(writes));
        }
        guards.toDial(nowMillis).forEach(guard -> out.add(new RoutingEffect.Dial(guard.id(), guard.endpoints())));
    }

    private void record(RoutingInput.RecordSeen record, Clocks clocks) {
        boolean guest = Capability.GUEST.in(record.capabilities());

        if (record.onionKey().length != OnionKeys.PUBLIC_BYTES) {
            nodes.guest(record.node(), guest);
            nodes.recordGone(record.node());
        } else {
            nodes.record(record.node(), onionKeyToKeep(record, clocks.wallMillis()), record.endpoints());
            nodes.capabilities(record.node(), record.capabilities());
            nodes.guest(record.node(), guest);
            if (guest) {
                return;
            }
            // Half of the table is reserved for verified nodes, or a flood would keep all newcomers from ageing.
            if (seen.hasRoomForStranger(record.node())
                    || nodes.find(record.node())
                            .filter(node -> !node.lacksVerification())
                            .isPresent()) {
                seen.saw(record.node(), clocks.believedMillis());
            }
        }
    }

    /** A record has only an Ed25519 signature, so it cannot replace a certified onion key with another. */
    private byte[] onionKeyToKeep(RoutingInput.RecordSeen record, long nowMillis) {
        NodeId node = record.node();
        return pins.allows(node, record.onionKey(), nowMillis)
                ? record.onionKey()
                : nodes.find(node)
                        .flatMap(Relay::onionKey)
                        .filter(held -> pins.allows(node, held, nowMillis))
                        .orElse(record.onionKey());
    }

    private void signed(Optional<LinkState> signed, Clocks clocks, Effects<RoutingEffect> out) {
        publisher.signed(signed.isPresent(), clocks.steadyMillis());
        signed.ifPresent(state -> {
            topology.offer(state, true, clocks.wallMillis());
            out.add(new RoutingEffect.PublishLinkState(state.encode()));
        });
    }
}
