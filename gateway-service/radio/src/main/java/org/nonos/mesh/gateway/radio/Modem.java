package org.nonos.mesh.gateway.radio;

import java.util.List;

/** What a kind of device wants to be told, and what its bytes mean. One object lives as long as its port. */
public sealed interface Modem permits RNode, KissTnc, SatelliteReceiver {

    /** The line to the device is new. */
    default void opened() {}

    /** What to write every few seconds while it {@link #trouble is not ready}. */
    default byte[] setup() {
        return new byte[0];
    }

    /** What to write every few seconds to check its state, and so that it keeps a TCP connection open; may be empty. */
    default byte[] keepAlive() {
        return new byte[0];
    }

    /** Why nothing may be sent yet; empty when it is ready. */
    default String trouble() {
        return "";
    }

    /** The frames in what the device wrote. */
    List<byte[]> read(byte[] bytes);

    /** A modem that can transmit. */
    interface Sending {
        int frameBytes();

        long airMicros(int frameBytes);

        /** What to write so that it sends the frame. */
        byte[] wrap(byte[] frame);
    }
}
