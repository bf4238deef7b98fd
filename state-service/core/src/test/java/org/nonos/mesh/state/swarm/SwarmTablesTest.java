package org.nonos.mesh.state.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.message.StreamMessage.Need;
import org.nonos.mesh.state.message.StreamMessage.Role;
import org.nonos.mesh.state.message.SwarmOffer;

class SwarmTablesTest {

    private static final Bytes32 CAPSULE = Bytes32.ZERO;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 13, 77})
    void aPartialCopyServesThePathsOfTheWholeTree(int generations) {
        ShardTree tree = new ShardTree(IntStream.range(0, generations)
                .mapToObj(i -> Hashes.sha256(new byte[i]))
                .toList());
        PartialCopy copy =
                new PartialCopy(new ShardLayout(4L * generations * ShardLayout.CHUNK_BYTES, Coding.FOUR_PLUS_TWO));
        for (int generation = generations - 1; generation >= 0; generation--) {
            copy.proved(generation, tree.path(generation));
            assertThat(copy.serve(generation, 0))
                    .as("before the generation is durable")
                    .isEmpty();
            copy.stored(generation);
            assertThat(copy.serve(generation, 5)).contains(tree.path(generation));
        }
        assertThat(copy.serve(0, 6)).isEmpty();
        assertThat(copy.serve(Integer.MAX_VALUE, 0)).isEmpty();
    }

    @Test
    void aGenerationIsSentAgainOnlyToAFetchThatMissesItAfterTheClaimHasExpired() {
        SentGenerations sent = new SentGenerations();
        long expiry = SentGenerations.CLAIM_MILLIS;
        sent.sending(1, 0, 0);

        assertThat(sent.allows(1, Need.UNSENT, 0, 0)).isTrue();
        assertThat(sent.allowed(2, Need.MISSING, 0, 2, expiry - 1).stream()).containsExactly(1);
        assertThat(sent.allowed(2, Need.UNSENT, 0, 2, expiry).stream()).containsExactly(1);
        assertThat(sent.allowed(2, Need.MISSING, 0, 2, expiry).stream()).containsExactly(0, 1);
    }

    @Test
    void aClaimLastsLongerInALargeCrowd() {
        Crowd crowd = new Crowd(new MemberTable(_ -> List.of(), new Random(1)));
        List<Crowd.Fetch> fetches = IntStream.range(0, 512)
                .mapToObj(ticket -> crowd.streamOpened(ticket, 0))
                .toList();
        long expiry = SentGenerations.CLAIM_MILLIS + 4_000;

        crowd.serves(fetches.getFirst(), Role.BUSY_HOLDER, Need.UNSENT, 0, 0);

        assertThat(crowd.offered(fetches.getLast(), Need.MISSING, 0, 1, expiry - 1).stream())
                .isEmpty();
        assertThat(crowd.offered(fetches.getLast(), Need.MISSING, 0, 1, expiry).stream())
                .containsExactly(0);
    }

    @Test
    void theOldestClaimEndsWhenTheTableIsFull() {
        SentGenerations sent = new SentGenerations();
        IntStream.rangeClosed(0, SentGenerations.MAX_CLAIMS).forEach(generation -> sent.sending(1, generation, 0));

        assertThat(sent.allowed(2, Need.MISSING, 0, SentGenerations.MAX_CLAIMS, 0).stream())
                .containsExactly(0);
        assertThat(sent.allows(2, Need.UNSENT, 0, 0)).isFalse();
    }

    @Test
    void aFloodOfOffersDoesNotEvictAnEstablishedMember() {
        NodeId established = offer(0).member();
        MemberTable table = new MemberTable(
                nodes -> nodes.stream().filter(established::equals).toList(), new Random(1));
        IntStream.rangeClosed(0, MemberTable.MAX_MEMBERS).forEach(number -> table.add(offer(number)));

        assertThat(table.shuffled(0))
                .map(SwarmOffer::member)
                .hasSize(MemberTable.MAX_MEMBERS)
                .contains(established)
                .doesNotContain(offer(1).member());
        assertThat(table.shuffled(SwarmOffer.LIFETIME_MILLIS)).isEmpty();
    }

    @Test
    void aBusyHolderTurnsFetchesAwayUntilASlotIsFree() {
        Crowd crowd = new Crowd(new MemberTable(_ -> List.of(), new Random(1)));
        List<Crowd.Fetch> fetches = new ArrayList<>();
        for (int number = 0; number <= Crowd.SLOTS; number++) {
            fetches.add(crowd.streamOpened(number, 0));
            assertThat(crowd.admit(fetches.getLast(), Role.BUSY_HOLDER, 0))
                    .as("before the fetch has joined")
                    .isFalse();
            crowd.joined(fetches.getLast(), offer(number));
            assertThat(crowd.admit(fetches.getLast(), Role.BUSY_HOLDER, 0)).isEqualTo(number < Crowd.SLOTS);
        }
        crowd.streamEnded(fetches.getFirst());

        assertThat(crowd.admit(fetches.getLast(), Role.BUSY_HOLDER, 0)).isTrue();
    }

    private static SwarmOffer offer(int number) {
        return SwarmOffer.sign(
                CAPSULE,
                SwarmOffer.LIFETIME_MILLIS,
                new IdentityKey(Hashes.sha256(new byte[number]).toArray()));
    }
}
