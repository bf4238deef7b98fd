package org.nonos.mesh.routing.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.core.Core;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.CircuitFare;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingEffect;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.path.Path;

/** Circuits that are lent to someone who may have gone meanwhile. */
class RoutingEffectsTest {

    private final BlockingQueue<RoutingInput> told = new LinkedBlockingQueue<>();
    private final Core<RoutingInput, RoutingEffect> core = (input, nowMillis) -> {
        told.add(input);
        return List.of();
    };
    private final Findings findings = new Findings();
    private final RoutingMetrics metrics = new RoutingMetrics(new SimpleMeterRegistry());
    private final LayerLoop<RoutingInput, RoutingEffect> loop = new LayerLoop<>(
                    "routing",
                    new CoreLoop<>("routing", core, () -> 0, effect -> {}, null, findings, 64),
                    metrics.refusals(),
                    findings,
                    RoutingFindings.OVERLOADED)
            .start();
    private final RoutingEffects effects =
            new RoutingEffects(null, null, null, null, null, metrics, findings, () -> 0, () -> loop);

    @AfterEach
    void close() {
        loop.close();
    }

    @Test
    void aCircuitWhoseAskerHasGoneIsReleased() throws InterruptedException {
        effects.carryOut(new RoutingEffect.Acquired(answer -> false, Decoded.ok(lent(7))));
        assertThat(next()).isEqualTo(new RoutingInput.Release(7, CircuitOutcome.WORKED));
    }

    @Test
    void soIsEveryLegOfASet() throws InterruptedException {
        LentSet set = new LentSet(List.of(lent(7), lent(8)), "2 legs, no relay shared");
        effects.carryOut(new RoutingEffect.AcquiredSet(answer -> false, Decoded.ok(set)));
        assertThat(List.of(next(), next()))
                .containsExactly(
                        new RoutingInput.Release(7, CircuitOutcome.WORKED),
                        new RoutingInput.Release(8, CircuitOutcome.WORKED));
    }

    @Test
    void oneThatArrivesIsNotAndNeitherIsARefusal() throws InterruptedException {
        effects.carryOut(new RoutingEffect.Acquired(answer -> true, Decoded.ok(lent(7))));
        effects.carryOut(new RoutingEffect.Acquired(answer -> false, Decoded.refused("no-path", "no path")));
        loop.tellSurely(new RoutingInput.Tick());
        assertThat(next()).isEqualTo(new RoutingInput.Tick());
    }

    private RoutingInput next() throws InterruptedException {
        return told.poll(10, TimeUnit.SECONDS);
    }

    private static LentCircuit lent(long handle) {
        return new LentCircuit(handle, new Path(List.of(StandInMesh.id(1)), true, "1 hop"), 1, 2, CircuitFare.FREE);
    }
}
