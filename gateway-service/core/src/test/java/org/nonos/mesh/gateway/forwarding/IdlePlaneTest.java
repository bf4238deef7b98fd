package org.nonos.mesh.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.circuit.CircuitEnd;

/** What a plane does while nothing happens, and that the ticks which it calls idle can be left out. */
class IdlePlaneTest {
    private static final long HOUR_MILLIS = 3_600_000;

    private final List<String> cells = new ArrayList<>();

    private TestPlanes watched(IntPredicate pads) {
        TestPlanes mesh = new TestPlanes(4, GatewayLimits.defaults(), pads);
        mesh.skipsIdleTicks = true;
        mesh.watch = (from, to, cell) -> cells.add(mesh.now() + " " + from + " " + to + " " + Arrays.hashCode(cell));
        return mesh;
    }

    @Test
    void linksWithoutCircuitsAndPaddingNeedNoTickAndNoCell() {
        TestPlanes mesh = watched(node -> true);
        mesh.pass(HOUR_MILLIS);
        assertThat(cells).isEmpty();
        assertThat(mesh.ticks).isZero();
    }

    @Test
    void aPaddedLinkChangesItsIdsAlsoWithoutCircuits() {
        TestPlanes mesh = watched(node -> true);
        mesh.guard(1);
        mesh.pass(600_000);
        assertThat(mesh.plane(0).figures().linkCycles()).isEqualTo(11);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 61_000, -HOUR_MILLIS})
    void aRestingLinkCatchesUpWithItsFirstCircuitAndRestsAfterItsLast(long aheadMillis) {
        TestPlanes mesh = watched(node -> false);
        mesh.moveClock(1, aheadMillis);
        for (int handle = 1; handle <= 2; handle++) {
            long before = mesh.plane(0).figures().linkCycles();
            mesh.build(handle, 1, 2, 3);
            mesh.pass(250);
            assertThat(mesh.plane(0).figures().linkCycles()).isEqualTo(before + 1);
            mesh.pass(180_000);
            assertThat(mesh.plane(0).figures().linkCycles()).isEqualTo(before + 4);
            mesh.openStream(handle, handle);
            assertThat(mesh.of(0, ForwardingEffect.StreamConnected.class)).hasSize(handle);

            mesh.put(0, new ForwardingInput.DestroyOrigin(handle, "done"));
            mesh.run();
            cells.clear();
            mesh.pass(600_000);
            mesh.ticks = 0;
            mesh.pass(HOUR_MILLIS);
            assertThat(cells).isEmpty();
            assertThat(mesh.ticks).isZero();
        }
        for (int node = 0; node < 4; node++) {
            assertThat(mesh.of(node, ForwardingEffect.Refused.class)).isEmpty();
        }
    }

    /** As nodes of earlier releases do. */
    @Test
    void aRestingLinkAnswersAPeerThatNeverRests() {
        TestPlanes mesh = watched(node -> node == 1);
        mesh.inject(0, 1, ControlBody.linkPaddingCell(new ControlBody.LinkPadding(1_500, 9_500)));
        mesh.pass(600_000);
        assertThat(mesh.plane(1).figures().linkCycles()).isEqualTo(11);
        new Bystander(mesh, 1).livesOn();
        assertThat(mesh.of(1, ForwardingEffect.Refused.class)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({", false, true", ", true, false", "true, true, true", "false, false, false"})
    void aClosedMeshPadsOnlyForAMemberThatAsks(@Nullable Boolean setting, boolean closed, boolean padded) {
        PaddingWish others = PaddingWish.of(null, closed);
        TestPlanes mesh = TestPlanes.wishing(PaddingWish.of(setting, closed), others, others, others);
        mesh.guard(1);
        mesh.pass(600_000);
        assertThat(mesh.plane(0).figures().paddingSent() > 0).isEqualTo(padded);
        assertThat(mesh.plane(1).figures().paddingSent() > 0).isEqualTo(padded);
    }

    @Test
    void paddingThatIsOffIsOffBothWaysWhateverPeersWish() {
        TestPlanes mesh = watched(node -> node != 0);
        mesh.inject(1, 0, ControlBody.linkPaddingCell(new ControlBody.LinkPadding(2_000, 3_000)));
        mesh.guard(1);
        mesh.inject(1, 2, ControlBody.linkPaddingCell(new ControlBody.LinkPadding(2_000, 3_000)));
        mesh.pass(60_000);
        assertThat(mesh.plane(0).figures().paddingSent()).isZero();
        assertThat(mesh.plane(0).figures().paddingHeard()).isZero();
        assertThat(mesh.plane(1).figures().paddingHeard()).isPositive();
    }

    @Test
    void routingHearsOfACircuitsUseWhenItHasChanged() {
        TestPlanes mesh = watched(node -> false);
        mesh.build(1, 1, 2);
        mesh.pass(20_000);
        mesh.openStream(5, 1);
        mesh.pass(5_000);
        assertThat(mesh.of(0, ForwardingEffect.CircuitUse.class))
                .extracting(ForwardingEffect.CircuitUse::openStreams)
                .as("the idle circuit, the stream's opening, and its confirmation")
                .containsExactly(0, 1, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leavingOutIdleTicksChangesNoCellAndNoTime(boolean pads) {
        long all = ticksUntilEverythingTimedOut(pads, false);
        List<String> expected = List.copyOf(cells);
        cells.clear();
        assertThat(ticksUntilEverythingTimedOut(pads, true)).isLessThan(all / (pads ? 5 : 40));
        assertThat(cells).containsExactlyInAnyOrderElementsOf(expected);
    }

    private long ticksUntilEverythingTimedOut(boolean pads, boolean skips) {
        TestPlanes mesh = watched(node -> pads);
        mesh.skipsIdleTicks = skips;
        mesh.build(1, 1, 2, 3);
        mesh.pass(130_000);
        mesh.tamper = (from, to, cell) -> Cell.circuitId(cell) == 0;
        mesh.openStream(5, 1);
        mesh.pass(9_000);
        assertThat(mesh.of(0, ForwardingEffect.StreamEnded.class)).hasSize(1);
        mesh.put(0, new ForwardingInput.CreateOrigin(2, mesh.ids.get(2), new byte[] {1}));
        mesh.pass(GatewayLimits.defaults().extendTimeoutMillis() + 1_000L);
        assertThat(mesh.of(0, ForwardingEffect.CircuitClosed.class)).hasSize(1);
        mesh.pass(300_000);
        assertThat(mesh.of(0, ForwardingEffect.CircuitClosed.class))
                .extracting(ForwardingEffect.CircuitClosed::end)
                .containsExactly(CircuitEnd.TIMEOUT, CircuitEnd.CYCLE_TIMEOUT);
        assertThat(mesh.plane(3).relayedCircuits()).isZero();
        return mesh.ticks;
    }

    @Test
    void paddingStaysWithTheGuardThroughOtherLegsAndFollowsToANewOne() {
        TestPlanes mesh = watched(node -> true);
        for (int leg = 0; leg < 30; leg++) {
            mesh.guard(1 + leg % 3);
        }
        assertThat(padded(mesh)).containsExactly(0, 1);
        for (int circuit = 0; circuit < 10; circuit++) {
            mesh.guard(2);
        }
        assertThat(padded(mesh)).containsExactly(0, 2);
    }

    private static Set<Integer> padded(TestPlanes mesh) {
        Set<Integer> senders = new TreeSet<>();
        mesh.watch = (from, to, cell) -> senders.add(mesh.ids.indexOf(from));
        mesh.pass(60_000);
        return senders;
    }
}
