package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.asker;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;

/** Checks how long a request waits for a full path while the lists of links lag behind the links. */
class YoungMeshTest {

    private static final int SERVER = 4;

    private final MiniMesh mesh = new MiniMesh(5, 42);
    private final RoutingCore visitor = mesh.freshCore(0);
    private final RoutingInput request = new RoutingInput.Acquire(asker(1), id(SERVER), Set.of());

    @BeforeEach
    void linkTheVisitorToAllOthers() {
        give(new RoutingInput.CircuitLineUp(), 0);
        for (int peer = 1; peer <= SERVER; peer++) {
            give(new RoutingInput.LinkUp(id(peer), "127.0.0.1:1"), 0);
            give(mesh.record(peer), 0);
        }
    }

    @Test
    void aRequestWaitsWhileNoListHasArrived() {
        assertThat(visitor.step(request, mesh.nowMillis())).isEmpty();
        assertThat(tick(2_750)).isEmpty();
        assertThat(tick(3_000)).contains(id(SERVER));
    }

    @Test
    void aRequestWaitsWhileTheListsOfItsPeersAreOlderThanTheirLinks() {
        IntStream.rangeClosed(1, SERVER).forEach(peer -> give(mesh.linkState(peer), 0));
        assertThat(visit(0)).isEmpty();
        assertThat(tick(3_000)).contains(id(SERVER));
    }

    @Test
    void aRequestWaitsWhileANewServerListsTheVisitorAlone() {
        giveListsWithoutTheServersOtherLinks();
        assertThat(visit(0)).isEmpty();
        assertThat(tick(2_750)).isEmpty();
        assertThat(tick(3_000)).contains(id(SERVER));
    }

    @Test
    void aRequestWaitsLongerForALinkThatOnlyTheServerHasYetToList() {
        giveListsWithoutTheServersOtherLinks();
        give(mesh.linkState(3, 0, 1, 2, SERVER), 0);
        assertThat(visit(0)).isEmpty();
        assertThat(tick(5_000)).isEmpty();

        give(mesh.linkState(SERVER, 0, 3), 5_100);
        assertThat(tick(5_250).orElseThrow()).isIn(id(1), id(2));
    }

    @Test
    void theLongerWaitLeavesTimeToBuildAShortCircuit() {
        giveListsWithoutTheServersOtherLinks();
        give(mesh.linkState(3, 0, 1, 2, SERVER), 0);
        assertThat(visit(0)).isEmpty();
        assertThat(tick(6_750)).isEmpty();
        assertThat(tick(7_000)).contains(id(SERVER));
    }

    @Test
    void aServerThatHasLongHadOneLinkIsReachedAtOnce() {
        giveListsWithoutTheServersOtherLinks();
        give(mesh.linkState(3, 0, 1, 2, SERVER), 0);
        tick(0);
        assertThat(visit(10_000)).contains(id(SERVER));
    }

    private void giveListsWithoutTheServersOtherLinks() {
        give(mesh.linkState(1, 0, 2, 3), 0);
        give(mesh.linkState(2, 0, 1, 3), 0);
        give(mesh.linkState(3, 0, 1, 2), 0);
        give(mesh.linkState(SERVER, 0), 0);
    }

    private Optional<NodeId> visit(long afterMillis) {
        return give(request, afterMillis);
    }

    private Optional<NodeId> tick(long afterMillis) {
        return give(new RoutingInput.Tick(), afterMillis);
    }

    /** Returns the first hop of the circuit that the visitor begins to build, if the input starts one. */
    private Optional<NodeId> give(RoutingInput input, long afterMillis) {
        List<RoutingEffect> effects = visitor.step(input, mesh.nowMillis() + afterMillis);
        return effects.stream()
                .filter(RoutingEffect.CreateOrigin.class::isInstance)
                .map(effect -> ((RoutingEffect.CreateOrigin) effect).firstHop())
                .findFirst();
    }
}
