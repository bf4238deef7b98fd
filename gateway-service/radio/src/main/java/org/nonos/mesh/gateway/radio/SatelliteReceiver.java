package org.nonos.mesh.gateway.radio;

import java.util.Arrays;
import java.util.List;

/** Gives a frame in each datagram, bare or behind the eight bytes that Blockstream Satellite puts before each piece of a file. */
public record SatelliteReceiver() implements Modem {

    private static final int HEAD_BYTES = 8;

    @Override
    public List<byte[]> read(byte[] datagram) {
        boolean headed = datagram.length > HEAD_BYTES && (datagram[0] & 0x7f) == 1;
        return List.of(headed ? Arrays.copyOfRange(datagram, HEAD_BYTES, datagram.length) : datagram);
    }
}
