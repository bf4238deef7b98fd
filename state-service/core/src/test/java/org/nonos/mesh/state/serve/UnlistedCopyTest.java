package org.nonos.mesh.state.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.clock.StoreClock;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.CapsulePage;
import org.nonos.mesh.state.api.CapsuleQuery;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.CatalogueTables;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.OfferRecords;
import org.nonos.mesh.state.message.StreamMessage.Offered;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** A publisher hands its records to one reader alone, and then asks that reader and a bystander all that it can. */
class UnlistedCopyTest {

    private static final long DAY_MILLIS = 86_400_000;

    private final SimulatedMesh mesh = new SimulatedMesh(34, 4);
    private final Node publisher = mesh.nodes.get(0);
    private final Node reader = mesh.nodes.get(1);
    private final Node bystander = mesh.nodes.get(2);
    private final Node silentStorer = mesh.nodes.get(3);
    private final Bytes32 capsule = publisher.publish("bait", new byte[100_000]);
    private final Manifest manifest = publisher.known(capsule).manifest();
    private final ReceiptFacts receipt = proofs(publisher).getFirst();
    private final byte[] offer =
            publisher.storedRecords(CatalogueTables.HOLDERS).getFirst();
    private long aheadMillis;

    @Test
    void recordsFromALookupShowNowhereAndSurviveARestart() {
        storers(publisher);
        read(true);
        assertAlike();

        reader.restart();
        assertThat(reader.holds(capsule)).isTrue();
        assertThat(proofs(reader)).containsExactly(receipt);
        assertThat(reader.<CapsulePage>ask(ask -> new StateInput.AskCapsules(CapsuleQuery.first(9), ask))
                        .items())
                .hasSize(1);
        assertAlike();
        assertAlikeWhenOffered();
    }

    @Test
    void aCopyIsUnlistedThoughItsLookupStillRuns() {
        silentStorer.silent = true;
        storers(publisher, silentStorer);
        read(true);

        assertThat(reader.seen).noneMatch(StateEffect.Gossip.class::isInstance);
    }

    @Test
    void aReceiptThatOnlyTheHolderSentShowsNowhere() {
        gossip(GossipKind.MANIFEST, manifest.encode());
        read(true);

        assertAlike();
        assertAlikeWhenOffered();
    }

    @Test
    void recordsThatOthersHaveDroppedShowNowhereAndGoWithTheCopy() {
        gossip(GossipKind.MANIFEST, manifest.encode());
        gossip(GossipKind.RECEIPT, receipt.encoded());
        gossip(GossipKind.HOLDER, offer);
        read(true);
        passDays(Catalogue.MANIFEST_DAYS + 2);
        reader.restart();

        assertThat(reader.holds(capsule)).isTrue();
        assertThat(proofs(reader)).containsExactly(receipt);
        assertAlike();
        assertAlikeWhenOffered();

        reader.step(new StateInput.Remove(capsule, _ -> true));
        passDays(1);
        assertThat(reader.store.rows())
                .extracting(Write::table)
                .containsOnly("commits", StoreClock.TABLE, Tables.CYCLE, Tables.TRANSFER);
    }

    @Test
    void aCopyStaysUnlistedWhenTheRecordsAreLost() {
        gossip(GossipKind.MANIFEST, manifest.encode());
        read(true);
        reader.loseRecords();
        gossip(GossipKind.MANIFEST, manifest.encode());
        mesh.run(5_000);

        assertThat(reader.holds(capsule)).isTrue();
        assertAlike();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aReaderSaysNothingEvenOfAHolderThatLies(boolean range, boolean lies) {
        storers(publisher);
        publisher.liar = message -> {
            if (lies && message.length > ShardLayout.CHUNK_BYTES) {
                message[20_000] ^= 1;
            }
            return message;
        };

        if (range) {
            reader.step(new StateInput.FindCapsule(capsule, _ -> true));
            mesh.run(1_000);
            reader.step(new StateInput.OpenRange(1, capsule, 0, 0, _ -> true));
            assertThat(reader.readRange(1)).isInstanceOf(lies ? Reply.Refused.class : Reply.Given.class);
        } else {
            reader.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, true, _ -> true));
        }
        mesh.run(180_000);

        assertThat(reader.observed("shard-mismatch")).isEqualTo(lies ? 1 : 0);
        assertThat(statements(reader)).isEqualTo(statements(bystander));
        assertAlike();
        assertAlikeWhenOffered();

        // The comparison does find an announcement.
        publisher.liar = message -> message;
        read(false);
        assertThat(statements(reader)).isNotEqualTo(statements(bystander));
    }

    /** All that a node says under its own name. */
    private static List<StateEffect> statements(Node node) {
        return node.seen.stream()
                .filter(effect -> switch (effect) {
                    case StateEffect.Gossip _,
                            StateEffect.Accuse _,
                            StateEffect.Penalise _,
                            StateEffect.DoubleSignalled _,
                            StateEffect.IssueSeeded _,
                            StateEffect.IssuePublished _,
                            StateEffect.Advertise _ -> true;
                    default -> false;
                })
                .toList();
    }

    @Test
    void aLookupDoesNotListACopyWhoseRecordsWereLost() {
        storers(publisher);
        read(true);
        reader.loseRecords();
        silentStorer.silent = true;
        storers(publisher, silentStorer);
        reader.step(new StateInput.FindCapsule(capsule, _ -> true));
        mesh.run(15_000);

        assertThat(reader.holds(capsule)).isTrue();
        assertAlike();
    }

    @Test
    void aCopyThatIsListedLaterIsServedWithItsRecords() {
        storers(publisher);
        read(true);
        read(false);
        assertThat(reader.beside).containsKey(capsule);
        assertThat(reader.seen)
                .anyMatch(effect -> effect instanceof StateEffect.Gossip item && item.kind() == GossipKind.HOLDER);
        reader.restart();

        assertThat(reader.roots().roots().sharesWith(publisher.roots().roots())).isTrue();
        assertThat(reader.known(capsule).holders()).contains(reader.id());
        assertThat(reader.roots().manifests()).isOne();
    }

    private void read(boolean unlisted) {
        reader.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, unlisted, _ -> true));
        mesh.run(15_000);
        assertThat(reader.holds(capsule)).isTrue();
    }

    private void storers(Node... nodes) {
        reader.step(new StateInput.StorersChanged(new Storers(
                0,
                IntStream.range(0, nodes.length)
                        .mapToObj(i -> new Storers.Storer(nodes[i].id(), i, "net " + i))
                        .toList())));
    }

    private void gossip(GossipKind kind, byte[] record) {
        List.of(reader, bystander)
                .forEach(node -> node.step(new StateInput.Gossiped(kind, record, Optional.empty(), false)));
    }

    private void passDays(int days) {
        aheadMillis += days * DAY_MILLIS;
        mesh.nodes.forEach(node -> node.setClockAhead(aheadMillis));
        mesh.run(1_000);
    }

    private List<ReceiptFacts> proofs(Node node) {
        return node.ask(ask -> new StateInput.AskRequiredReceipts(capsule, ask));
    }

    private void assertAlike() {
        assertThat(reader.roots().roots()).isEqualTo(bystander.roots().roots());
        Stream.of(
                        new StreamMessage.GetRecords(1, Records.MANIFESTS, List.of(capsule)),
                        new StreamMessage.GetRecords(1, Records.RECEIPTS, List.of(receipt.id())),
                        new StreamMessage.GetAbout(1, Records.RECEIPTS, capsule),
                        new StreamMessage.GetAbout(1, Records.HOLDERS, capsule),
                        new StreamMessage.GetShard(1, capsule, 0, 0),
                        new StreamMessage.GetPadding(1, capsule))
                .forEach(this::assertSameAnswer);
    }

    /** "Known already" would tell as much as the record itself. */
    private void assertAlikeWhenOffered() {
        assertSameAnswer(new OfferRecords(
                1,
                List.of(
                        new Offered(Records.HOLDERS, offer),
                        new Offered(Records.MANIFESTS, manifest.encode()),
                        new Offered(Records.RECEIPTS, receipt.encoded()))));
        assertAlike();
    }

    private void assertSameAnswer(StreamMessage request) {
        assertThat(answers(reader, request)).as("%s", request).hasSize(1).isEqualTo(answers(bystander, request));
    }

    private static List<String> answers(Node node, StreamMessage request) {
        List<String> replies = new ArrayList<>();
        node.core.step(new StateInput.ServeRequest(1, StreamCodec.encode(request)), node.host.clocks(), effect -> {
            if (effect instanceof StateEffect.ServeReply(long _, byte[] reply)) {
                replies.add(HexFormat.of().formatHex(reply));
            }
        });
        return replies;
    }
}
