package org.nonos.mesh.discovery;

import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;

/**
 * A way in which nodes hear of each other. Each works without the others.
 *
 * <p>To add one: a class that puts the nodes it hears of into {@link Contacts}, and its line in
 * the list that {@link DiscoveryCore} begins with.
 */
interface DiscoveryChannel {

    /** The gateway is there, and was not before. */
    default void begin(Clocks now, Effects<DiscoveryEffect> out) {}

    /** Every input is shown to every channel; it takes what is meant for it. */
    void take(DiscoveryInput input, Clocks now, Effects<DiscoveryEffect> out);

    /** Does what is due. Called after each input while the gateway is there. */
    default void work(Clocks now, Effects<DiscoveryEffect> out) {}

    /** When there will be something due without further input, by the steady clock. */
    default long nextMillis(Clocks now) {
        return Long.MAX_VALUE;
    }
}
