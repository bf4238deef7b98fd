package org.nonos.mesh.gateway.radio;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** The framing between a host and its modem (M. Chepponis and P. Karn, "The KISS TNC", 1987). A frame's first byte is its command. */
public final class Kiss {

    public static final int DATA = 0x00;

    private static final int MAX_BYTES = 1_024;
    private static final int END = 0xc0;
    private static final int ESCAPE = 0xdb;
    private static final int ESCAPED_END = 0xdc;
    private static final int ESCAPED_ESCAPE = 0xdd;

    private final byte[] frame = new byte[MAX_BYTES + 1];
    private int length;
    private boolean escaped;

    public static byte[] frame(int command, byte... payload) {
        ByteWriter out = new ByteWriter(payload.length + 16).u8(END).u8(command);
        for (byte each : payload) {
            switch (each & 0xff) {
                case END -> out.u8(ESCAPE).u8(ESCAPED_END);
                case ESCAPE -> out.u8(ESCAPE).u8(ESCAPED_ESCAPE);
                default -> out.u8(each & 0xff);
            }
        }
        return out.u8(END).toArray();
    }

    /** The frames that end in these bytes; longer ones than any modem sends are dropped. */
    public List<byte[]> feed(byte[] bytes) {
        List<byte[]> frames = new ArrayList<>();
        for (byte each : bytes) {
            int value = each & 0xff;
            if (value == END) {
                if (length > 0 && length <= MAX_BYTES) {
                    frames.add(Arrays.copyOf(frame, length));
                }
                length = 0;
            } else if (value != ESCAPE && length <= MAX_BYTES) {
                frame[length++] = (byte) (escaped ? unescaped(value) : value);
            }
            escaped = value == ESCAPE;
        }
        return frames;
    }

    private static int unescaped(int value) {
        return switch (value) {
            case ESCAPED_END -> END;
            case ESCAPED_ESCAPE -> ESCAPE;
            default -> value;
        };
    }
}
