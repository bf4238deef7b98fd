package org.nonos.mesh.gateway.radio;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Behaves as firmware 1.86 does. It keeps the stored settings apart from those that its radio uses. */
public final class EmulatedRNode {

    static final int FREQUENCY = 1;
    static final int BANDWIDTH = 2;
    static final int POWER = 3;
    static final int SPREADING_FACTOR = 4;
    static final int CODING_RATE = 5;
    static final int STATE = 6;

    /** These settings suit the amateur band at 70 cm. */
    static final Map<Integer, Long> SAVED =
            Map.of(FREQUENCY, 433_775_000L, BANDWIDTH, 62_500L, POWER, 22L, SPREADING_FACTOR, 12L, CODING_RATE, 8L);

    private final Map<Integer, Long> saved;
    private final int leastPowerDbm;
    private final Kiss framing = new Kiss();
    private final ByteArrayOutputStream answers = new ByteArrayOutputStream();
    private final Map<Integer, Long> stored = new HashMap<>();

    /** Is empty while the radio is off. */
    Map<Integer, Long> tuning = Map.of();

    /** @param saved any settings put the board into TNC mode */
    public EmulatedRNode(Map<Integer, Long> saved, int leastPowerDbm) {
        this.saved = saved;
        this.leastPowerDbm = leastPowerDbm;
        restart();
        answers.reset();
    }

    /** Only ESP32 boards announce a restart, and this board does not. */
    void restart() {
        stored.clear();
        stored.putAll(saved);
        tuning = Map.of();
        if (!saved.isEmpty()) {
            tune();
            tell(STATE, 1, 1);
        }
    }

    public void write(byte[] bytes) {
        for (byte[] frame : framing.feed(bytes)) {
            int command = frame[0];
            int length = frame.length - 1;
            long value = new BigInteger(1, frame, 1, length).longValue();
            if (command == STATE) {
                switchRadio(value);
                continue;
            }
            if (value != (length == 1 ? 0xff : 0)) {
                stored.put(command, value);
                if (saved.isEmpty() && !tuning.isEmpty()) {
                    tune();
                }
            }
            tell(command, length, stored.getOrDefault(command, 0L));
        }
    }

    private void switchRadio(long value) {
        if (value == 0) {
            tuning = Map.of();
        } else if (value == 1 && tuning.isEmpty()) {
            tune();
        }
        for (int report = 0; report < (value == 1 ? 2 : 1); report++) {
            tell(STATE, 1, tuning.isEmpty() ? 0 : 1);
        }
    }

    private void tune() {
        stored.merge(POWER, (long) leastPowerDbm, Math::max);
        tuning = Map.copyOf(stored);
    }

    private void tell(int command, int length, long value) {
        byte[] number = new ByteWriter().i64(value).toArray();
        answers.writeBytes(Kiss.frame(command, Arrays.copyOfRange(number, Long.BYTES - length, Long.BYTES)));
    }

    public byte[] read() {
        byte[] bytes = answers.toByteArray();
        answers.reset();
        return bytes;
    }
}
