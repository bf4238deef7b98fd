package org.nonos.mesh.gateway.radio;

/** How long a frame is on the air. */
public final class AirTime {

    /** A transceiver's time to key up and down, as TNCs are usually set. */
    private static final long KEYING_MICROS = 400_000;

    /** Flags, checksum, and the tag and most check bytes of FX.25. */
    private static final int PACKET_OVERHEAD_BYTES = 4 + 8 + 64;

    private static final int FX25_BLOCK_BYTES = 8 + 255;

    private AirTime() {}

    /** Semtech SX1276 data sheet, 4.1.1.7, with coding rate 4/5, explicit header and CRC. */
    public static long loraMicros(int bytes, int spreadingFactor, int bandwidthHertz, int preambleSymbols) {
        long symbolMicros = symbolMicros(spreadingFactor, bandwidthHertz);
        int bitsPerSymbol = symbolMicros > 16_000 ? spreadingFactor - 2 : spreadingFactor;
        int payloadSymbols = 8 + 5 * Math.max(0, Math.ceilDiv(8 * bytes - 4 * spreadingFactor + 44, 4 * bitsPerSymbol));
        return (4L * (preambleSymbols + payloadSymbols) + 17) * symbolMicros / 4;
    }

    static long symbolMicros(int spreadingFactor, int bandwidthHertz) {
        return (1_000_000L << spreadingFactor) / bandwidthHertz;
    }

    /** An upper bound for HDLC, since a TNC does not say what it adds: one stuffed bit for five. */
    static long packetMicros(int bytes, int bitsPerSecond) {
        long bits = 8L * Math.max(FX25_BLOCK_BYTES, bytes * 6 / 5 + PACKET_OVERHEAD_BYTES);
        return KEYING_MICROS + bits * 1_000_000 / bitsPerSecond;
    }
}
