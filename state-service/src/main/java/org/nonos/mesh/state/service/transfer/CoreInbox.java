package org.nonos.mesh.state.service.transfer;

import org.nonos.mesh.state.api.StateInput;

/** The ways into the queue of the state layer's core. */
public interface CoreInbox {

    /** Returns false at once if the queue is full. */
    boolean offer(StateInput input);

    /** Waits for room, and loses nothing. Neither the core's thread nor a thread that reads sockets may call it. */
    void tell(StateInput input);

    /** Neither waits nor loses the input, which may however be overtaken by later ones. */
    void tellLater(StateInput input);
}
