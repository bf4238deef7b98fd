package org.nonos.mesh.rendezvous;

import org.nonos.mesh.onion.circuit.CircuitPurpose;

/** What a core that asks other nodes wants done: it opens streams, and uses them. */
public sealed interface RequestEffect extends HostEffect, ClientEffect permits RequestEffect.Open, StreamEffect {

    /**
     * Opens a stream to a node's {@link ServiceRequest#SERVICE}. What is wanted of the stream meanwhile waits for that.
     *
     * @param stream a number that this core has not used before
     * @param patienceMillis after which the core has no use for it
     * @param purpose decides the rules for the circuit's path
     */
    record Open(long stream, StreamRoute route, long patienceMillis, CircuitPurpose purpose) implements RequestEffect {

        /** Over a general circuit. */
        public Open(long stream, StreamRoute route, long patienceMillis) {
            this(stream, route, patienceMillis, CircuitPurpose.GENERAL);
        }
    }
}
