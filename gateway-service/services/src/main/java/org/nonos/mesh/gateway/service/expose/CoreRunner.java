package org.nonos.mesh.gateway.service.expose;

import java.util.function.LongSupplier;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.loop.CoreLoop;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.layer.Layer;

/**
 * Runs the cores of onion services, each on a thread of its own, so that what strangers ask does not hold up this node's own.
 *
 * @param clock since 1970
 */
public record CoreRunner(Refusals refusals, Findings findings, LongSupplier clock) {

    /** Streams that strangers open are refused beyond it; all else is bounded by the streams that there are. */
    private static final int INPUTS = 8_192;

    private static final long TICK_MILLIS = 250;

    private static final Finding OVERLOADED = Finding.warning(
            "GATEWAY-OVERLOADED",
            "Requests for onion services arrived faster than the gateway could process them, and"
                    + " some were refused.",
            "If this continues, give the node more processor time or lower mesh.gateway.service-limits.");

    /** @param tick told to the core a few times a second */
    <I, E> LayerLoop<I, E> start(LayerCore<I, E> core, EffectHandler<E> handler, I tick) {
        String name = Layer.GATEWAY.id();
        CoreLoop<I, E> loop = new CoreLoop<>(name, core, clock, handler, null, findings, INPUTS);
        LayerLoop<I, E> layer = new LayerLoop<>(name, loop, refusals, findings, OVERLOADED).start();
        layer.repeat(tick, TICK_MILLIS);
        return layer;
    }
}
