package org.nonos.mesh.rendezvous;

import org.nonos.mesh.protocol.core.FromAfar;

/** What {@link RelayCore} hears. */
public sealed interface RelayInput
        permits RelayInput.Accepted,
                RelayInput.PassedOn,
                RelayInput.Parted,
                ReachableNodes,
                VerifiedRelays,
                RelayInput.Tick,
                StreamEvent {

    /** Someone has opened a stream to this node's {@link ServiceRequest#SERVICE}. */
    record Accepted(long stream) implements RelayInput, FromAfar {}

    /** What came of {@link RelayEffect.PassOn}. */
    record PassedOn(long client, boolean taken) implements RelayInput {}

    /** Two streams that were joined are over. */
    record Parted(long client) implements RelayInput {}

    /** A few times a second. */
    record Tick() implements RelayInput {}
}
