package org.nonos.mesh.rendezvous;

import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;

/** What {@link ClientCore} wants done. */
public sealed interface ClientEffect permits ClientEffect.Concluded, ClientEffect.Prepare, RequestEffect {

    /** A stream on this route will probably be opened soon, so its circuit is worth building now. Nothing is answered. */
    record Prepare(StreamRoute route, CircuitPurpose purpose) implements ClientEffect {}

    /** One for each {@link ClientInput.Connect}. */
    record Concluded(Ask<ConnectResult> to, ConnectResult answer) implements ClientEffect, Answered<ConnectResult> {}
}
