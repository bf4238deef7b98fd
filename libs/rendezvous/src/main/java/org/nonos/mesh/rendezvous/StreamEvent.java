package org.nonos.mesh.rendezvous;

import org.nonos.mesh.onion.cell.EndReason;

/** What came of a {@link StreamEffect}. */
public sealed interface StreamEvent extends RelayInput, HostInput, ClientInput {

    long stream();

    /** What was to be received. */
    record Received(long stream, byte[] bytes) implements StreamEvent {}

    /**
     * It could not be opened, broke off, or ended before what was to be received. Nothing more is heard of it.
     *
     * @param sentence for the operator
     */
    record Broken(long stream, EndReason reason, String sentence) implements StreamEvent {}
}
