package org.nonos.mesh.rendezvous;

/** The answer to {@link ClientInput.Connect}. */
public sealed interface ConnectResult permits ConnectResult.Connected, RequestFailure {

    /** The service has authenticated itself. The core has forgotten the stream: whoever asked uses it or breaks it off. */
    record Connected(long stream, RecordKeys keys, boolean multiplexed) implements ConnectResult {

        public Connected(long stream, RecordKeys keys) {
            this(stream, keys, false);
        }
    }
}
