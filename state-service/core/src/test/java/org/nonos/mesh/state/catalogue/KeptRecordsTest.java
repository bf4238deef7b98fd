package org.nonos.mesh.state.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.LimitsBuilder;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;

/** What a node keeps where there is more than it may keep, or for long. */
class KeptRecordsTest {

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void publishingGoesOnWhenThereAreMoreCapsulesThanAreKeptAndAllNodesKeepTheSame(long seed) {
        SimulatedMesh mesh = new SimulatedMesh(seed, 4);
        mesh.nodes.forEach(node -> {
            node.limits = few(20, 10, 32);
            node.restart();
        });
        mesh.linkAll();
        Node eager = mesh.nodes.get(0);
        Set<Bytes32> rare = new HashSet<>();
        List<Bytes32> many = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            many.add(eager.publish("many " + i, new byte[] {(byte) i}));
            if (i % 10 == 0) {
                rare.add(mesh.nodes.get(1).publish("one " + i, new byte[] {1, (byte) i}));
                rare.add(mesh.nodes.get(2).publish("two " + i, new byte[] {2, (byte) i}));
            }
            mesh.run(mesh.random.nextInt(20_000));
        }
        mesh.run(120_000);

        assertThat(many).as("seed %d", seed).hasSize(40).allMatch(eager::holds);
        assertThat(mesh.nodes.stream().map(node -> node.roots().roots().manifests()))
                .as("seed %d", seed)
                .containsOnly(eager.roots().roots().manifests());
        Node reader = mesh.nodes.get(3);
        assertThat(reader.roots().manifests()).isEqualTo(20);
        assertThat(rare).allMatch(capsule -> reader.capsule(capsule) instanceof Reply.Given<CapsuleInfo>);
        assertThat(mesh.agree()).as("receipts too").isTrue();

        mesh.nodes.forEach(Node::restart);
        assertThat(mesh.agree()).as("after a restart").isTrue();
        assertThat(many).allMatch(eager::holds);
    }

    @Test
    void aManifestEndsThirtyDaysAfterItsLastOffer() {
        SimulatedMesh mesh = new SimulatedMesh(5, 3);
        mesh.linkAll();
        Node publisher = mesh.nodes.get(0);
        Node holder = mesh.nodes.get(1);
        Node reader = mesh.nodes.get(2);
        Bytes32 abandoned = publisher.publish("abandoned", new byte[] {1});
        Bytes32 held = publisher.publish("held", new byte[] {2});
        mesh.run(2_000);
        holder.step(SimulatedMesh.fetch(held));
        mesh.run(20_000);
        mesh.cut(publisher, holder);
        mesh.cut(publisher, reader);
        publisher.host.kill();

        // The last offer of the publisher ends after a day.
        mesh.runDays(30);
        assertThat(reader.capsule(abandoned)).isInstanceOf(Reply.Given.class);
        mesh.runDays(2);
        assertThat(reader.capsule(abandoned)).isInstanceOf(Reply.Refused.class);
        assertThat(reader.capsule(held)).isInstanceOf(Reply.Given.class);
        assertThat(reader.storedRecords(CatalogueTables.MANIFESTS)).hasSize(1);
        assertThat(reader.storedReceipts()).hasSize(1);
        assertThat(reader.storedRecords(CatalogueTables.HOLDERS)).hasSize(1);
        assertThat(mesh.agree()).isTrue();

        publisher.restart();
        mesh.link(publisher, reader);
        mesh.link(publisher, holder);
        mesh.run(300_000);
        assertThat(reader.capsule(abandoned)).as("offered again").isInstanceOf(Reply.Given.class);
        assertThat(mesh.agree()).isTrue();
    }

    @Test
    void manyPublishersOfOneManifestEvictNoEstablishedCatalogue() {
        SimulatedMesh mesh = new SimulatedMesh(7, 14);
        Node reader = mesh.nodes.getFirst();
        reader.limits = few(12, 100, 32);
        reader.restart();
        mesh.nodes.stream().skip(1).forEach(node -> mesh.link(reader, node));
        reader.step(new StateInput.StorersChanged(verified(mesh.nodes.get(1).id())));
        reader.step(new StateInput.TrustChanged(mesh.nodes.get(2).id(), false, 0.01));
        List<Bytes32> established = IntStream.range(0, 6)
                .mapToObj(i -> mesh.nodes.get(1 + i % 2).publish("kept", new byte[] {(byte) i}))
                .toList();
        mesh.nodes.stream().skip(3).forEach(node -> node.publish("flood", new byte[1]));
        mesh.run(10_000);
        assertThat(reader.roots().manifests()).isEqualTo(12);
        assertThat(established).allMatch(capsule -> reader.capsule(capsule) instanceof Reply.Given<CapsuleInfo>);
    }

    @Test
    void falseOffersEvictNoVerifiedHolder() {
        Catalogue catalogue = new Catalogue(
                new NodeId(Bytes32.ZERO),
                few(10, 10, 4),
                ProofCycles.ofSeconds(60),
                new WriteBuffer(new SimulatedDisk(0)),
                new FakeReceipts());
        List<Holder> offers = IntStream.range(0, 200)
                .mapToObj(i -> Holder.sign(
                        Bytes32.ZERO,
                        14_400,
                        14_500 + i,
                        new IdentityKey(Hashes.sha256(new byte[] {(byte) i}).toArray())))
                .toList();
        catalogue.storers(verified(offers.getFirst().holder()), new ArrayList<>());
        offers.forEach(offer -> catalogue.offer(offer, 14_400, new ArrayList<>()));
        assertThat(catalogue.holders().of(Bytes32.ZERO)).hasSize(4).contains(offers.getFirst());
    }

    private static Storers verified(NodeId node) {
        return new Storers(0, List.of(new Storers.Storer(node, 0, "11.1")), true);
    }

    @Test
    void ofManyHoldersHalfAreThoseWhoseOffersEndLastAndHalfAreDrawn() {
        Catalogue catalogue = new Catalogue(
                new IdentityKey(new byte[32]).nodeId(),
                few(10, 10, 8),
                ProofCycles.ofSeconds(60),
                new WriteBuffer(new SimulatedDisk(0)),
                new FakeReceipts());
        Bytes32 capsule = Hashes.sha256(new byte[] {1});
        List<Holder> offers = new ArrayList<>();
        for (int i = 1; i <= 40; i++) {
            byte[] seed = new byte[32];
            seed[0] = (byte) i;
            offers.add(Holder.sign(capsule, 14_400, 14_500 + 7 * i % 41, new IdentityKey(seed)));
        }
        List<Write> writes = new ArrayList<>();
        offers.forEach(offer -> catalogue.offer(offer, 14_400, writes));

        Collection<Holder> kept = catalogue.holders().of(capsule);
        assertThat(kept).hasSize(8);
        List<Holder> lastToEnd = offers.stream()
                .sorted(Comparator.comparingLong(Holder::untilCycle)
                        .thenComparing(Holder::holder)
                        .reversed())
                .toList();
        assertThat(kept).containsAll(lastToEnd.subList(0, 4));
        assertThat(kept)
                .containsAll(lastToEnd.subList(4, 40).stream()
                        .sorted(Comparator.comparing(offer -> HolderTable.draw(offer, 10)))
                        .limit(4)
                        .toList());
    }

    @Test
    void offersOfCapsulesThatNobodyKnowsDisplaceNoOthers() {
        SimulatedMesh mesh = new SimulatedMesh(6, 2);
        Node node = mesh.nodes.getFirst();
        node.limits = few(10, 10, 4);
        node.restart();
        Bytes32 capsule = node.publish("known", new byte[] {1});
        IdentityKey liar = mesh.nodes.getLast().key;
        for (int i = 0; i < 100; i++) {
            byte[] offer = Holder.sign(Hashes.sha256(new byte[] {(byte) i}), 1_000, 900_000, liar)
                    .encode();
            node.step(new StateInput.Gossiped(GossipKind.HOLDER, offer, Optional.empty(), true));
        }
        assertThat(node.known(capsule).holders()).containsExactly(node.id());
        assertThat(node.storedRecords(CatalogueTables.HOLDERS)).hasSize(1 + 2);
    }

    private static Limits few(int manifests, int receipts, int holdersPerCapsule) {
        return new LimitsBuilder()
                .maxManifests(manifests)
                .maxReceipts(receipts)
                .maxHolders(40)
                .maxHoldersPerCapsule(holdersPerCapsule)
                .build();
    }
}
