package org.nonos.mesh.benchmarks.node;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.benchmarks.state.FilledStore;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.HeardRecords;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.gossip.GossipItems;
import org.nonos.mesh.local.gossip.ItemKind;
import org.nonos.mesh.local.gossip.PublishResponse;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.trust.Evidence;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.EvidenceKey;
import org.nonos.mesh.protocol.trust.EvidenceStatement;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Gives a running node signed records, link-states, roll lines and evidence of made-up nodes, at least as many as its default limits. They
 * enter through the local API, because a peer's rate limits would stretch this to hours. All of their addresses are closed loopback ports.
 */
final class TableFiller {
    static final int NODES = 4_096;

    private static final int ISSUERS = 512;
    private static final int SUBJECTS = 256;
    private static final int RECORDS_PER_CALL = 128;
    private static final int ITEMS_PER_CALL = 32;
    private static final long CALL_SECONDS = 60;

    private final LocalChannels channels;
    private final long nowMillis = System.currentTimeMillis();
    private final long cycle = ProofCycles.ofSeconds(60).cycleAt(nowMillis);
    private final List<IdentityKey> keys = IntStream.range(0, NODES)
            .mapToObj(number -> new IdentityKey(
                    Hashes.sha256(new ByteWriter(4).u32(number).toArray()).toArray()))
            .toList();

    TableFiller(LocalChannels channels) {
        this.channels = channels;
    }

    NodeId someNode() {
        return keys.getFirst().nodeId();
    }

    void fill() {
        ofEachNode(this::record)
                .map(ByteString::copyFrom)
                .gather(Gatherers.windowFixed(RECORDS_PER_CALL))
                .forEach(this::hear);
        publish(ItemKind.ROLL_LINE, ofEachNode(this::rollLine));
        publish(ItemKind.LINK_STATE, ofEachNode(this::linkState));
        publish(ItemKind.EVIDENCE, IntStream.range(0, ISSUERS * SUBJECTS).mapToObj(this::evidence));
    }

    private Stream<byte[]> ofEachNode(IntFunction<byte[]> signed) {
        return IntStream.range(0, NODES).mapToObj(signed);
    }

    private void hear(List<ByteString> records) {
        int usable = DiscoveryGrpc.newBlockingStub(channels.to(Layer.DISCOVERY))
                .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                .hear(HeardRecords.newBuilder()
                        .setByHand(true)
                        .addAllSignedRecords(records)
                        .build())
                .getUsable();
        if (usable != records.size()) {
            throw new IllegalStateException("discovery can use only " + usable + " of " + records.size() + " records");
        }
    }

    private void publish(ItemKind kind, Stream<byte[]> payloads) {
        System.err.println("publishing items of the kind " + kind);
        payloads.map(it -> GossipItem.newBuilder()
                        .setKind(kind)
                        .setPayload(ByteString.copyFrom(it))
                        .build())
                .gather(Gatherers.windowFixed(ITEMS_PER_CALL))
                .flatMap(items -> GossipGrpc.newBlockingStub(channels.to(Layer.GOSSIP))
                        .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                        .publishTogether(
                                GossipItems.newBuilder().addAllItems(items).build())
                        .getResponsesList()
                        .stream())
                .map(PublishResponse::getRefused)
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .ifPresent(reason -> {
                    throw new IllegalStateException("gossip has refused an item of the kind " + kind + ": " + reason);
                });
    }

    private static Endpoint endpoint(int number) {
        return Endpoint.parse("127." + (1 + number / 256) + "." + number % 256 + ".1:9")
                .asOptional()
                .orElseThrow();
    }

    private byte[] record(int number) {
        IdentityKey key = keys.get(number);
        NodeFacts facts = new NodeFacts(
                key.nodeId(),
                NodeFacts.tagOf(new Realm(FilledStore.REALM)),
                Capability.bits(Set.of(Capability.RELAY)),
                List.of(endpoint(number)),
                0,
                0,
                Bytes32.ZERO,
                null,
                null);
        return NodeRecord.sign(
                        facts,
                        new Stamp(1, nowMillis, 7_200),
                        new ProofKey(new byte[48], new byte[32], new byte[64]),
                        new OnionKemKey(new byte[OnionKemKey.BYTES]),
                        key)
                .encode();
    }

    private byte[] rollLine(int number) {
        byte[] onionKeys = new byte[Bytes32.LENGTH + OnionKemKey.BYTES];
        return RollLine.signed(
                        keys.get(number),
                        new RollLine.Claim(
                                nowMillis / 60_000, 60, true, 0, RollLine.hashOf(onionKeys), endpoint(number)))
                .encode();
    }

    /** Each node names as many neighbours as a link-state can hold, and each of those names it too. */
    private byte[] linkState(int number) {
        List<LinkState.Edge> edges = IntStream.rangeClosed(-LinkState.MAX_EDGES / 2, LinkState.MAX_EDGES / 2)
                .filter(offset -> offset != 0)
                .mapToObj(offset -> new LinkState.Edge(
                        keys.get(Math.floorMod(number + offset, NODES)).nodeId(), 1_000, 1_000_000))
                .toList();
        return LinkState.signed(keys.get(number), 1, cycle, nowMillis + LinkState.MAX_LIFE_MILLIS - 60_000, edges)
                .encode();
    }

    private byte[] evidence(int number) {
        IdentityKey issuer = keys.get(number / SUBJECTS);
        NodeId subject = keys.get(ISSUERS + number % (NODES - ISSUERS)).nodeId();
        EvidenceKey key = new EvidenceKey(issuer.nodeId(), subject, EvidenceClass.UPTIME);
        return Evidence.sign(new EvidenceStatement(key, cycle, cycle, 1, 1, 0), issuer)
                .encode();
    }
}
