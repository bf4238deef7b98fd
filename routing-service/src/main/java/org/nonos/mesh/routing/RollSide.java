package org.nonos.mesh.routing;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.ZoneRoles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.path.RollUse;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Roll;

/** The roll between this node and others: lines that come by gossip and from peers, and the node's own. */
final class RollSide {

    /** What an entry may take to reach everybody. */
    private static final long GOSSIP_MILLIS = 420_000;

    private static final long MAX_GUARD_WAIT_MILLIS = 30_000;

    private final NodeId self;
    private final Roll roll;
    private final Nodes nodes;
    private final RollReader reader;
    private final RollResponder responder;
    private final PeerRecords records;
    private final LinkStateExchange linkStates;
    private final RollLinePublisher publisher;
    private final AddressChecker checker;
    private final Recommendations recommendations;
    private final DialBack dialBack;
    private final Witnesses witnesses;
    private final BiConsumer<NodeId, Clocks> heardOf;
    private boolean checking;
    private long guardsWaitUntilMillis = Long.MAX_VALUE;

    /** @param heardOf is told the node of each entry that is added */
    RollSide(
            NodeId self,
            Roll roll,
            Nodes nodes,
            PeerRecords records,
            LinkStateExchange linkStates,
            RelayDialler dialler,
            BiConsumer<NodeId, Clocks> heardOf,
            RandomGenerator random) {
        this.heardOf = heardOf;
        this.witnesses = new Witnesses(roll, nodes, dialler, random);
        this.records = records;
        this.linkStates = linkStates;
        this.self = self;
        this.roll = roll;
        this.nodes = nodes;
        this.reader = new RollReader(nodes, roll, random);
        this.responder = new RollResponder(roll);
        this.publisher = new RollLinePublisher(self, roll);
        this.checker = new AddressChecker(roll, nodes, random);
        this.recommendations = new Recommendations(roll, nodes, checker, random);
        this.dialBack = new DialBack(nodes, publisher, random);
    }

    void restore(byte[] value) {
        roll.restore(value);
    }

    void restoreCheck(byte[] key, byte[] value) {
        roll.restoreCheck(key, value);
    }

    List<Write> changes() {
        return roll.changes();
    }

    void tick(Clocks clocks, Effects<RoutingEffect> out) {
        roll.upkeep(clocks);
        nodes.doors().upkeep(clocks);
        reader.tick(clocks, out);
        nodes.rollIsWhole(reader.isWhole());
        publisher.tick(clocks, out);
    }

    /** Addresses are checked only where paths come from the roll. */
    void checkAddresses(RollUse use, Clocks clocks, Effects<RoutingEffect> out) {
        checking = use != RollUse.NONE && nodes.canCheck();
        if (checking) {
            recommendations.tick(clocks.steadyMillis(), out);
            checker.work(clocks, out);
            witnesses.tick(clocks.steadyMillis(), out);
            dialBack.tick(clocks.steadyMillis(), out);
        }
    }

    void checked(RoutingInput.AddressChecked result, Clocks clocks, Effects<RoutingEffect> out) {
        checker.checked(result, clocks, out).ifPresent(line -> announce(line, clocks));
        dialBack.checked(result, out);
    }

    private void announce(RollLine proven, Clocks clocks) {
        witnesses.proven(proven, clocks.steadyMillis());
        heardOf.accept(proven.node(), clocks);
        // What a newcomer proves first, its peers have proven long ago.
        if (nodes.hasChecked() || proven.node().equals(self)) {
            recommendations.add(proven);
        }
    }

    /** Guards last for months, so after a start their draw waits a little for the first checks. */
    boolean delaysGuards(long steadyMillis) {
        if (!nodes.canCheck() || nodes.checksCount()) {
            return false;
        }
        guardsWaitUntilMillis = Math.min(guardsWaitUntilMillis, steadyMillis + MAX_GUARD_WAIT_MILLIS);
        return steadyMillis < guardsWaitUntilMillis && (checking || reader.isAtFirst());
    }

    void linkDown(NodeId peer) {
        reader.linkDown(peer);
        responder.linkDown(peer);
    }

    // The own line

    void onionKeys(byte[] publicKey) {
        publisher.onionKeys(publicKey);
    }

    void probed(RoutingInput.LinkProbed probe) {
        publisher.probed(probe);
    }

    void lowestFare(int fare) {
        publisher.lowestFare(fare);
    }

    void ownRecord(byte[] encoded) {
        records.own(encoded);
        NodeRecord.peek(encoded).asOptional().ifPresent(own -> {
            long capabilities = own.claim().facts().capabilities();
            nodes.ownCapabilities(capabilities);
            dialBack.listensAt(own.claim().facts().directEndpoints());
            publisher.zoneRoles(ZoneRoles.in(capabilities));
        });
    }

    /** @return whether that is news */
    boolean reached(RoutingInput.Reached reached, long steadyMillis) {
        return publisher.reached(reached.endpoints(), reached.relays(), steadyMillis);
    }

    void signed(Optional<RollEntry> entry, Clocks clocks, Effects<RoutingEffect> out) {
        long nowMillis = clocks.wallMillis();
        entry.filter(own -> refusal(own, nowMillis).isEmpty()).ifPresent(own -> {
            add(own, clocks);
            if (own instanceof RollLine line) {
                announce(line, clocks);
            }
            out.add(new RoutingEffect.PublishRollLine(own.encode()));
        });
    }

    void publishAgain(Effects<RoutingEffect> out) {
        Stream.<RollEntry>concat(roll.find(self).stream(), nodes.doors().find(self).stream())
                .forEach(own -> out.add(new RoutingEffect.PublishRollLine(own.encode())));
    }

    boolean isReadingFirst() {
        return reader.isAtFirst();
    }

    boolean hasOwnEntry() {
        return roll.find(self).isPresent() || nodes.doors().find(self).isPresent();
    }

    /** A line from before a restart may name a place that the node has left. */
    boolean needsDoors(long steadyMillis) {
        return !publisher.isReached(steadyMillis) || !roll.isEnoughFor(self);
    }

    // Those of others

    void gossiped(byte[] encoded, Clocks clocks, Effects<RoutingEffect> out) {
        // A linked peer's own line counts as its recommendation.
        RollLine.read(encoded)
                .asOptional()
                .flatMap(line -> nodes.find(line.node()))
                .filter(Relay::linked)
                .ifPresent(peer -> recommendations.toldBy(peer, List.of(encoded), clocks.wallMillis()));
        if (take(encoded, clocks) instanceof Decoded.Refused<RollEntry>(String code, String _)) {
            out.add(new RoutingEffect.Refused(code));
        }
    }

    /** Signatures are looked at last, and only those of lines that are news. */
    private Decoded<RollEntry> take(byte[] encoded, Clocks clocks) {
        Decoded<RollEntry> taken = RollEntry.read(encoded)
                .then(entry -> refusal(entry, clocks.wallMillis())
                        .<Decoded<RollEntry>>map(code -> Decoded.refused(code, "no news"))
                        .orElseGet(() -> RollEntry.decode(encoded)));
        taken.asOptional().ifPresent(entry -> add(entry, clocks));
        return taken;
    }

    /**
     * Takes an entry of a peer's roll; true if it is news that gossip should have brought by now. Were younger ones to count,
     * each new line would make all nodes read whole rolls.
     */
    private boolean wasMissed(byte[] encoded, Clocks clocks) {
        return !holds(encoded)
                && take(encoded, clocks) instanceof Decoded.Ok<RollEntry>(RollEntry entry)
                && entry.issuedMillis() < clocks.wallMillis() - GOSSIP_MILLIS;
    }

    /** Nearly all that a peer's roll brings is known to the byte. Both kinds name their node after the first byte. */
    private boolean holds(byte[] encoded) {
        if (encoded.length <= Bytes32.LENGTH) {
            return false;
        }
        NodeId node = NodeId.of(Arrays.copyOfRange(encoded, 1, 1 + Bytes32.LENGTH));
        Predicate<RollEntry> same = entry -> Arrays.equals(entry.encode(), encoded);
        return roll.find(node).filter(same).isPresent()
                || nodes.doors().find(node).filter(same).isPresent();
    }

    private Optional<String> refusal(RollEntry entry, long nowMillis) {
        return switch (entry) {
            case RollLine line -> roll.refusal(line, nowMillis);
            case DoorList list -> nodes.doors().refusal(list, nowMillis);
        };
    }

    private void add(RollEntry entry, Clocks clocks) {
        switch (entry) {
            case RollLine line -> {
                roll.add(line);
                checker.listed(line, clocks.wallMillis());
            }
            case DoorList list -> nodes.doors().add(list);
        }
        heardOf.accept(entry.node(), clocks);
    }

    void frame(RoutingInput.FrameIn frame, Clocks clocks, Effects<RoutingEffect> out) {
        Relay peer = nodes.find(frame.peer()).filter(Relay::linked).orElse(null);
        if (peer == null) {
            return;
        }
        switch (RollMessage.decode(frame.message(), frame.payload())) {
            case Decoded.Refused<RollMessage>(String code, String ignored) -> out.add(new RoutingEffect.Refused(code));
            case Decoded.Ok<RollMessage>(RollMessage.Ask ask) ->
                responder.answer(frame.peer(), ask, clocks.steadyMillis(), out);
            case Decoded.Ok<RollMessage>(RollMessage.SliceDigests digests) ->
                responder.heard(frame.peer(), digests, clocks.steadyMillis());
            case Decoded.Ok<RollMessage>(RollMessage.Slices slices) ->
                reader.heard(frame.peer(), slices, entry -> wasMissed(entry, clocks), clocks, out);
            case Decoded.Ok<RollMessage>(RollMessage.Digest digest) -> reader.heard(frame.peer(), digest);
            case Decoded.Ok<RollMessage>(RollMessage.AskRecord()) ->
                records.asked(frame.peer(), clocks.steadyMillis(), out);
            case Decoded.Ok<RollMessage>(RollMessage.OwnRecord(byte[] record)) ->
                records.told(frame.peer(), record, out);
            case Decoded.Ok<RollMessage>(RollMessage.AskSummary(long salt)) ->
                witnesses.askedBy(peer, salt, clocks.steadyMillis(), out);
            case Decoded.Ok<RollMessage>(RollMessage.Summary(List<Long> fingerprints)) ->
                witnesses.toldBy(peer, fingerprints, clocks.steadyMillis());
            case Decoded.Ok<RollMessage>(RollMessage.AskLinkStates()) -> linkStates.askedBy(frame.peer(), clocks, out);
            case Decoded.Ok<RollMessage>(RollMessage.LinkStates(List<byte[]> states)) ->
                linkStates.toldBy(frame.peer(), states, clocks, out);
            case Decoded.Ok<RollMessage>(RollMessage.AskProven()) ->
                recommendations.askedBy(peer, clocks.steadyMillis(), out);
            case Decoded.Ok<RollMessage>(RollMessage.Proven(List<byte[]> lines)) ->
                recommendations.toldBy(peer, lines, clocks.wallMillis());
            case Decoded.Ok<RollMessage>(RollMessage.AskDialBack(int port)) ->
                dialBack.askedBy(peer, port, clocks.steadyMillis(), out);
            case Decoded.Ok<RollMessage>(RollMessage.DialledBack(Endpoint endpoint)) ->
                dialBack.toldBy(peer, endpoint, clocks.steadyMillis());
        }
    }

    /** When {@link #tick} has something to do that cannot wait for minutes, on the steady clock. */
    long dueAtMillis() {
        long checksDueAtMillis =
                Math.min(checker.dueAtMillis(), Math.min(witnesses.dueAtMillis(), recommendations.dueAtMillis()));
        return Math.min(reader.dueAtMillis(), checking ? checksDueAtMillis : Long.MAX_VALUE);
    }
}
