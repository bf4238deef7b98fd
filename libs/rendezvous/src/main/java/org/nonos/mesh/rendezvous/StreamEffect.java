package org.nonos.mesh.rendezvous;

import org.nonos.mesh.onion.cell.EndReason;

/**
 * What a core wants done with a stream over the mesh. What is sent on one stream goes in order, and so does what is received;
 * the two do not wait for each other.
 */
public sealed interface StreamEffect extends RelayEffect, RequestEffect {

    long stream();

    /** Sends the bytes as they are. */
    record Send(long stream, byte[] bytes) implements StreamEffect {}

    /** Sends them as a frame: {@code length u16 | bytes}. */
    record SendFrame(long stream, byte[] bytes) implements StreamEffect {}

    /** One byte, which answers a request. */
    record ReceiveAnswer(long stream) implements StreamEffect {}

    /** As {@link ReceiveAnswer}, but OK is reported as soon as the request is on its way. The real answer is skipped. */
    record AssumeOk(long stream) implements StreamEffect {}

    /** @param maxBytes a longer frame breaks the stream before it is read */
    record ReceiveFrame(long stream, int maxBytes) implements StreamEffect {}

    /** Ends this direction after all that was sent. The core has forgotten the stream. */
    record Finish(long stream) implements StreamEffect {}

    /** Ends both directions at once, also while the stream is being opened. The core has forgotten it. */
    record Break(long stream, EndReason reason) implements StreamEffect {}
}
