package org.nonos.mesh.kit.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.layer.Layer;

class FailedCallsTest {

    private long nanos;
    private final FailedCalls calls = new FailedCalls(() -> nanos);

    @Test
    void aListThatTimesOutIsAFindingForAMinute() {
        calls.ended(Layer.TRUST, TrustGrpc.getScoresMethod(), Status.DEADLINE_EXCEEDED);
        calls.ended(Layer.TRUST, TrustGrpc.getRingsMethod(), Status.OK);

        nanos += FailedCalls.REMEMBERED.toNanos() - 1;
        assertThat(calls.finding().orElseThrow().sentence()).contains("Scores of the trust layer timed out");
        nanos++;
        assertThat(calls.finding()).isEmpty();
    }

    @Test
    void whatHasAFindingOfItsOwnOrIsToldToItsCallerDoesNotCount() {
        calls.ended(Layer.TRUST, TrustGrpc.getScoresMethod(), Status.UNAVAILABLE);
        calls.ended(Layer.TRUST, TrustGrpc.getStatusMethod(), Status.DEADLINE_EXCEEDED);
        calls.ended(Layer.TRUST, TrustGrpc.getReportMethod(), Status.DEADLINE_EXCEEDED);
        calls.ended(
                Layer.STATE,
                StateGrpc.getMakeRoomMethod(),
                Status.RESOURCE_EXHAUSTED.withDescription("The disk is full."));

        assertThat(calls.finding()).isEmpty();
    }
}
