package org.nonos.mesh.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/** Node 0 asks node 1 to extend to node 2, with which that has no link. */
class OnDemandLinksTest {

    private final TestPlanes mesh = new TestPlanes(3);
    private final NodeId far = mesh.ids.get(2);

    private void extend(long handle) {
        mesh.refusesLinks = false;
        mesh.put(1, new ForwardingInput.LinkDown(far));
        mesh.put(2, new ForwardingInput.LinkDown(mesh.ids.get(1)));
        mesh.buildHops(handle, 1);
        mesh.put(0, new ForwardingInput.ExtendOrigin(handle, far, mesh.material(handle, 1)));
        mesh.run();
    }

    private List<CircuitEnd> ends() {
        return mesh.of(0, ForwardingEffect.CircuitClosed.class).stream()
                .map(ForwardingEffect.CircuitClosed::end)
                .toList();
    }

    @Test
    void anExtendWaitsForItsLinkWhichClosesAfterTheLastCircuit() {
        extend(1);
        assertThat(mesh.of(1, ForwardingEffect.LinkWanted.class)).containsExactly(new ForwardingEffect.LinkWanted(far));
        mesh.link(1, 2);
        mesh.run();
        assertThat(mesh.of(0, ForwardingEffect.OriginExtended.class)).hasSize(1);
        mesh.put(0, new ForwardingInput.InstallHop(1, mesh.material(1, 1)));
        mesh.put(0, new ForwardingInput.OriginReady(1, far, List.of()));

        mesh.pass(150_000);
        mesh.put(0, new ForwardingInput.DestroyOrigin(1, "finished"));
        mesh.pass(59_000);
        assertThat(mesh.of(1, ForwardingEffect.CloseLink.class)).isEmpty();
        mesh.pass(65_000);
        assertThat(mesh.of(1, ForwardingEffect.CloseLink.class))
                .containsExactly(new ForwardingEffect.CloseLink(far, LinkEnd.UNUSED));
    }

    @Test
    void aLinkThatComesTooLateIsClosedToo() {
        extend(1);
        mesh.put(1, new ForwardingInput.RefuseLink(far));
        mesh.run();
        mesh.link(1, 2);
        mesh.pass(125_000);
        assertThat(ends()).containsExactly(CircuitEnd.EXTEND_FAILED_UNREACHABLE);
        assertThat(mesh.of(1, ForwardingEffect.CloseLink.class)).hasSize(1);
    }

    @Test
    void aLinkThatThePeerOpenedStays() {
        extend(1);
        mesh.link(2, 1);
        mesh.run();
        mesh.put(0, new ForwardingInput.DestroyOrigin(1, "finished"));
        mesh.pass(200_000);
        assertThat(mesh.of(0, ForwardingEffect.OriginExtended.class)).hasSize(1);
        assertThat(mesh.of(1, ForwardingEffect.CloseLink.class)).isEmpty();
    }

    @Test
    void onlySoManyCircuitsOfOnePeerWait() {
        for (int handle = 1; handle <= OnDemandLinks.MOST_WAITING_PER_PEER + 1; handle++) {
            extend(handle);
        }
        assertThat(ends()).containsExactly(CircuitEnd.EXTEND_FAILED_RESOURCE_LIMIT);
    }

    @Test
    void aDialIsAnsweredWithTheRecordAndOnlySoOften() {
        mesh.buildHops(1, 1);
        for (int dial = 0; dial <= CellCommand.MAX_EARLY_CELLS; dial++) {
            mesh.put(0, new ForwardingInput.DialOrigin(1, far));
            mesh.run();
            mesh.put(1, new ForwardingInput.PeerRecord(far, new byte[] {7}));
            mesh.run();
        }

        assertThat(mesh.of(0, ForwardingEffect.OriginDialled.class))
                .hasSize(CellCommand.MAX_EARLY_CELLS)
                .allMatch(dialled -> Arrays.equals(dialled.record(), new byte[] {7}));
        assertThat(ends()).containsExactly(CircuitEnd.TOO_MANY_HOPS);
    }
}
