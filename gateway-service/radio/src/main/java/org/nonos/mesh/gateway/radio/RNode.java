package org.nonos.mesh.gateway.radio;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * A LoRa modem with the RNode firmware, whose commands are those of its {@code Framing.h}. It repeats each setting that it has taken,
 * and is ready once it has repeated all, its own lock on the hour's airtime among them.
 */
public final class RNode implements Modem, Modem.Sending {

    private static final int FREQUENCY = 0x01;
    private static final int BANDWIDTH = 0x02;
    private static final int POWER = 0x03;
    private static final int SPREADING_FACTOR = 0x04;
    private static final int CODING_RATE = 0x05;
    private static final int RADIO_STATE = 0x06;
    private static final int HOURLY_AIRTIME = 0x0c;
    private static final int RESET = 0x55;

    /** In the place of a value, asks for the present one. */
    private static final byte QUERY = (byte) 0xff;

    /** The firmware's preamble has so many symbols, or lasts so long, whichever is more. */
    private static final int PREAMBLE_SYMBOLS = 18;

    private static final long PREAMBLE_MICROS = 24_000;

    /** Radio chips round the frequency. */
    private static final int FREQUENCY_STEP_HERTZ = 100;

    private record Setting(int command, String name, int bytes, long value) {

        byte[] frame() {
            byte[] number = new ByteWriter(Long.BYTES).i64(value).toArray();
            return Kiss.frame(command, Arrays.copyOfRange(number, Long.BYTES - bytes, Long.BYTES));
        }

        /** Less power or airtime than was asked for is lawful; an airtime of 0 means no lock. */
        boolean isMetBy(long told) {
            return switch (command) {
                case FREQUENCY -> Math.abs(told - value) <= FREQUENCY_STEP_HERTZ;
                case POWER -> told <= value;
                case HOURLY_AIRTIME -> told > 0 && told <= value;
                default -> told == value;
            };
        }
    }

    private final List<Setting> settings;
    private final Map<Integer, Long> told = new HashMap<>();
    private final int spreadingFactor;
    private final int bandwidthHertz;
    private Kiss framing = new Kiss();

    public RNode(Region region, int spreadingFactor, int powerDbm) {
        this.spreadingFactor = spreadingFactor;
        this.bandwidthHertz = region.bandwidthHertz;
        this.settings = List.of(
                new Setting(FREQUENCY, "frequency", 4, region.frequencyHertz),
                new Setting(BANDWIDTH, "bandwidth", 4, bandwidthHertz),
                new Setting(POWER, "power", 1, Math.min(powerDbm, region.mostPowerDbm)),
                new Setting(SPREADING_FACTOR, "spreading factor", 1, spreadingFactor),
                new Setting(CODING_RATE, "coding rate", 1, 5),
                new Setting(HOURLY_AIRTIME, "airtime limit", 2, 10L * Math.max(1, region.airtimePermille)),
                new Setting(RADIO_STATE, "switching on", 1, 1));
    }

    @Override
    public void opened() {
        told.clear();
        framing = new Kiss();
    }

    @Override
    public byte[] setup() {
        ByteWriter out = new ByteWriter();
        settings.forEach(setting -> out.bytes(setting.frame()));
        return out.toArray();
    }

    /** After 6.5 seconds without a byte from its host, the firmware hangs up and stops its radio ({@code Remote.h}). */
    @Override
    public byte[] keepAlive() {
        return Kiss.frame(RADIO_STATE, new byte[] {QUERY});
    }

    @Override
    public String trouble() {
        if (told.isEmpty()) {
            return "no modem with the RNode firmware answers";
        }
        return settings.stream()
                .filter(it -> !it.isMetBy(told.getOrDefault(it.command, Long.MAX_VALUE)))
                .findFirst()
                .map(it -> "the modem has not confirmed the " + it.name)
                .orElse("");
    }

    @Override
    public List<byte[]> read(byte[] bytes) {
        List<byte[]> frames = new ArrayList<>();
        for (byte[] frame : framing.feed(bytes)) {
            int command = frame[0] & 0xff;
            byte[] payload = Arrays.copyOfRange(frame, 1, frame.length);
            if (command == Kiss.DATA) {
                frames.add(payload);
            } else if (command == RESET) {
                told.clear();
            } else if (settings.stream().anyMatch(it -> it.command == command && it.bytes == payload.length)) {
                told.put(command, new BigInteger(1, payload).longValue());
            }
        }
        return frames;
    }

    @Override
    public int frameBytes() {
        return AirFrame.LORA_BYTES;
    }

    /** The firmware adds one byte. */
    @Override
    public long airMicros(int frameBytes) {
        long lasting = Math.ceilDiv(PREAMBLE_MICROS, AirTime.symbolMicros(spreadingFactor, bandwidthHertz));
        return AirTime.loraMicros(
                frameBytes + 1, spreadingFactor, bandwidthHertz, (int) Math.max(PREAMBLE_SYMBOLS, lasting));
    }

    @Override
    public byte[] wrap(byte[] frame) {
        return Kiss.frame(Kiss.DATA, frame);
    }
}
