package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;

/** A node fetches 33 chunks, which its holder needs about 4 s to send. A third node is the only relay. All time is virtual. */
@Tag("slow")
class DirectFetchTest {
    private static final FetchOptions DIRECT = FetchOptions.DEFAULT.withDirect(true);
    private static final int CHUNKS = 33;
    private static final int GET_PADDING = 9;

    private final SimulatedMesh mesh = new SimulatedMesh(39, 3);
    private final Node holder = mesh.nodes.get(0);
    private final Node fetcher = mesh.nodes.get(1);
    private final Node relay = mesh.nodes.get(2);
    private final byte[] content = new byte[CHUNKS * ShardLayout.CHUNK_BYTES];
    private final Bytes32 capsule;

    DirectFetchTest() {
        mesh.random.nextBytes(content);
        mesh.link(holder, relay);
        mesh.link(relay, fetcher);
        fetcher.relays.add(relay.id());
        capsule = holder.publish("release", content);
        mesh.run(40_000);
        holder.uplink = new SharedLine(mesh.time, 1, 4, 20);
        fetcher.seen.clear();
    }

    @Test
    void oneLegWithoutRelaysIsUsedAlsoAfterARestart() {
        mesh.link(holder, fetcher);
        fetchAPart(DIRECT, false);
        fetcher.restart();

        assertThat(finish().progress().verifiedChunks()).isLessThan(CHUNKS);
        assertThat(legsAreDirect()).containsExactly(true, true);
        assertThat(fetcher.transfer().anonymity()).isEqualTo("no anonymity: direct by choice");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDefaultUsesRelaysAndIsPaddedUnlessTheCopyWillBeAnnounced(boolean seeds) {
        mesh.link(holder, fetcher);
        fetcher.step(new StateInput.Seeding(seeds));
        fetch(FetchOptions.DEFAULT, false);
        finish();

        assertThat(legsAreDirect()).containsOnly(false);
        assertThat(fetcher.requests(GET_PADDING) == 0).isEqualTo(seeds);
    }

    @Test
    void relaysTakeOverFromADialThatGetsNoAnswer() {
        fetch(DIRECT, false);
        mesh.run(DirectLegs.DIAL_MILLIS + 400);

        assertThat(legsAreDirect()).containsExactly(true, false, false, false);
        assertThat(finish().anonymity()).isEqualTo("no anonymity: direct by choice, 1 source through relays");
        assertThat(fetcher.seen).noneMatch(StateEffect.Observe.class::isInstance);
    }

    @Test
    void aLateLinkReplacesTheRelays() {
        fetch(DIRECT, false);
        mesh.run(DirectLegs.DIAL_MILLIS + 600);
        mesh.link(holder, fetcher);

        assertThat(finish().legs().getLast().path()).containsExactly(holder.id());
        assertThat(legsAreDirect()).endsWith(false, true);
    }

    @Test
    void anUnlistedFetchCannotBeDirectOrBecomeSo() {
        mesh.link(holder, fetcher);
        assertThat(fetch(DIRECT, true)).isInstanceOf(Reply.Refused.class);
        fetchAPart(FetchOptions.DEFAULT, true);
        fetch(DIRECT, false);
        fetcher.restart();

        assertThat(finish().options().direct()).isFalse();
        assertThat(legsAreDirect()).containsOnly(false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDirectFetchResumesOnlyFromAPublicOne(boolean unlisted) {
        mesh.link(holder, fetcher);
        fetchAPart(FetchOptions.DEFAULT, unlisted);
        fetch(FetchOptions.DEFAULT, false);
        fetcher.step(new StateInput.CancelFetch(capsule, _ -> true));
        fetcher.restart();
        assertThat(rangesMayUseTheParts()).isTrue();
        fetch(DIRECT, false);

        assertThat(finish().progress().verifiedChunks() == CHUNKS).isEqualTo(unlisted);
    }

    @Test
    void aHiddenFollowNeitherKeepsADirectFetchGoingNorResumesIt() {
        mesh.link(holder, fetcher);
        claim("follow:listed", Set.of(capsule), true);
        claim("follow:hidden", Set.of(capsule), false);
        fetcher.step(new StateInput.Fetch(capsule, DIRECT, false, true, Long.MAX_VALUE, _ -> true));
        fetcher.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, true, true, 0, _ -> true));
        awaitAPart();
        assertThat(rangesMayUseTheParts()).isFalse();
        claim("follow:listed", Set.of(), true);
        fetcher.seen.clear();
        mesh.run(1_000);

        assertThat(fetcher.transfer().failure()).contains("direct fetch was cancelled");
        fetch(FetchOptions.DEFAULT, true);
        assertThat(finish().progress().verifiedChunks()).isEqualTo(CHUNKS);
        assertThat(legsAreDirect()).containsOnly(false);
    }

    private void claim(String owner, Set<Bytes32> needed, boolean listed) {
        fetcher.step(new StateInput.Claim(owner, needed, Set.of(), listed, _ -> true));
    }

    private boolean rangesMayUseTheParts() {
        return fetcher.<Boolean>ask(ask -> new StateInput.AskPartsReadable(capsule, ask));
    }

    private Reply<TransferInfo> fetch(FetchOptions options, boolean unlisted) {
        return fetcher.ask(ask -> new StateInput.Fetch(capsule, options, unlisted, ask));
    }

    private void fetchAPart(FetchOptions options, boolean unlisted) {
        fetch(options, unlisted);
        awaitAPart();
    }

    private void awaitAPart() {
        mesh.run(2_400);
        assertThat(fetcher.transfer().progress().doneBytes()).isBetween(1L, content.length - 1L);
    }

    private TransferInfo finish() {
        mesh.run(20_000);
        assertThat(fetcher.holds(capsule)).isTrue();
        assertThat(fetcher.content(capsule, content.length)).isEqualTo(content);
        return fetcher.transfer();
    }

    private List<Boolean> legsAreDirect() {
        return fetcher.seen.stream()
                .filter(StateEffect.OpenLegs.class::isInstance)
                .flatMap(open -> ((StateEffect.OpenLegs) open).legs().stream())
                .map(StateEffect.LegOpening::direct)
                .toList();
    }
}
