package org.nonos.mesh.gateway.radio;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Any KISS modem. With a call sign, frames go as UI frames of AX.25 2.2 (§3, §4.3.3.6) to {@code NONOS}; without, as they are. */
public final class KissTnc implements Modem, Modem.Sending {

    static final Pattern CALL_SIGN = Pattern.compile("([A-Z0-9]{3,6})(?:-(1[0-5]|[0-9]))?");

    /** With the AX.25 head and stuffed bits it fits the largest block of FX.25, which corrects errors. */
    private static final int FRAME_BYTES = 200;

    private static final int ADDRESS_BYTES = 7;
    private static final int MOST_ADDRESSES = 10;
    private static final int UI = 0x03;
    private static final int NO_LAYER_3 = 0xf0;

    private final byte[] head;
    private final int bitsPerSecond;
    private Kiss framing = new Kiss();

    /** @param callSign like DL0ABC-7, or empty */
    public KissTnc(String callSign, int bitsPerSecond) {
        this.bitsPerSecond = bitsPerSecond;
        ByteWriter out = new ByteWriter();
        Matcher own = CALL_SIGN.matcher(callSign);
        if (own.matches()) {
            address(out, "NONOS", 0xe0);
            address(out, own.group(1), 0x61 | (own.group(2) == null ? 0 : Integer.parseInt(own.group(2)) << 1));
            out.u8(UI).u8(NO_LAYER_3);
        }
        this.head = out.toArray();
    }

    private static void address(ByteWriter out, String call, int lastByte) {
        String.format("%-6s", call).chars().forEach(letter -> out.u8(letter << 1));
        out.u8(lastByte);
    }

    @Override
    public void opened() {
        framing = new Kiss();
    }

    @Override
    public List<byte[]> read(byte[] bytes) {
        return framing.feed(bytes).stream()
                .filter(frame -> (frame[0] & 0x0f) == Kiss.DATA && frame.length > 1)
                .map(frame -> Arrays.copyOfRange(frame, 1 + headBytes(frame), frame.length))
                .toList();
    }

    /** No AX.25 address begins like a frame of ours. Digipeaters may have added theirs. */
    private static int headBytes(byte[] frame) {
        for (int end = 2 * ADDRESS_BYTES;
                frame[1] != AirFrame.MAGIC && end <= MOST_ADDRESSES * ADDRESS_BYTES && end + 2 < frame.length;
                end += ADDRESS_BYTES) {
            if ((frame[end] & 1) != 0) {
                return end + 2;
            }
        }
        return 0;
    }

    @Override
    public int frameBytes() {
        return FRAME_BYTES;
    }

    @Override
    public long airMicros(int frameBytes) {
        return AirTime.packetMicros(head.length + frameBytes, bitsPerSecond);
    }

    @Override
    public byte[] wrap(byte[] frame) {
        return Kiss.frame(Kiss.DATA, new ByteWriter().bytes(head).bytes(frame).toArray());
    }
}
