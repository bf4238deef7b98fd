package org.nonos.mesh.rendezvous;

import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;

/** What {@link ClientCore} wants done. */
public sealed interface ClientEffect permits ClientEffect.Concluded, RequestEffect {

    /** One for each {@link ClientInput.Connect}. */
    record Concluded(Ask<ConnectResult> to, ConnectResult answer) implements ClientEffect, Answered<ConnectResult> {}
}
