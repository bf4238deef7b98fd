package org.nonos.mesh.gateway.radio;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * A LoRa modem with the RNode firmware, whose commands are those of its {@code Framing.h}. The modem repeats each setting that it
 * has stored, but that does not prove that it uses the setting: a board with a saved configuration starts in TNC mode with its radio on, and
 * retunes only when the radio starts again. So a setting counts only if the modem has repeated it while the radio was off.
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

    /** In the place of a power, this asks for the present one. A frequency of 0 does the same. */
    private static final byte QUERY = (byte) 0xff;

    private static final byte OFF = 0;
    private static final byte ON = 1;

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

    /** What the node knows about the modem's radio. */
    private enum Phase {
        /** The radio may be running with any settings. */
        UNKNOWN,
        STOPPED,
        /** The radio has started with the stored settings, and the modem has not yet said which power it really uses. */
        STARTED,
        RUNNING
    }

    private final List<Setting> settings;
    private final Map<Integer, Long> told = new HashMap<>();
    private final int spreadingFactor;
    private final int bandwidthHertz;
    private final int powerDbm;
    private final boolean transmits;
    private Kiss framing = new Kiss();
    private Phase phase = Phase.UNKNOWN;
    private boolean answered;

    /** A board with an amplifier cannot go below a certain power, and admits that only while its radio is on. */
    private long realPowerDbm;

    /** Creates the modem of a port that transmits. */
    public RNode(Region region, int spreadingFactor, int powerDbm) {
        this(region, spreadingFactor, powerDbm, true);
    }

    RNode(Region region, int spreadingFactor, int powerDbm, boolean transmits) {
        this.powerDbm = Math.min(powerDbm, region.mostPowerDbm);
        this.transmits = transmits;
        this.spreadingFactor = spreadingFactor;
        this.bandwidthHertz = region.bandwidthHertz;
        this.settings = List.of(
                new Setting(FREQUENCY, "frequency", 4, region.frequencyHertz),
                new Setting(BANDWIDTH, "bandwidth", 4, bandwidthHertz),
                new Setting(POWER, "power", 1, this.powerDbm),
                new Setting(SPREADING_FACTOR, "spreading factor", 1, spreadingFactor),
                new Setting(CODING_RATE, "coding rate", 1, 5),
                new Setting(HOURLY_AIRTIME, "airtime limit", 2, 10L * Math.max(1, region.airtimePermille)));
    }

    @Override
    public void opened() {
        phase = Phase.UNKNOWN;
        answered = false;
        framing = new Kiss();
    }

    @Override
    public byte[] setup() {
        if (phase == Phase.RUNNING && unconfirmed().isEmpty()) {
            // Only the power can be wrong. Another attempt would not lower it, and would interrupt reception.
            return new byte[0];
        }
        ByteWriter out = new ByteWriter().bytes(Kiss.frame(RADIO_STATE, new byte[] {OFF}));
        settings.forEach(setting -> out.bytes(setting.frame()));
        return out.bytes(Kiss.frame(RADIO_STATE, new byte[] {ON}))
                .bytes(Kiss.frame(POWER, new byte[] {QUERY}))
                .toArray();
    }

    /**
     * Asks for the frequency. The answer reveals a board that has restarted without saying so. Over TCP, the firmware also hangs up after
     * 6.5 seconds without a byte from its host ({@code Remote.h}).
     */
    @Override
    public byte[] keepAlive() {
        return Kiss.frame(FREQUENCY, new byte[Integer.BYTES]);
    }

    @Override
    public String trouble() {
        if (!answered) {
            return "no modem with the RNode firmware answers";
        }
        if (phase == Phase.UNKNOWN) {
            return "the modem has not confirmed that it switched its radio off to be tuned";
        }
        Optional<Setting> missing = unconfirmed();
        if (missing.isPresent()) {
            return "the modem has not confirmed the " + missing.get().name;
        }
        if (phase != Phase.RUNNING) {
            return "the modem has not confirmed that its radio is on";
        }
        return transmits && realPowerDbm > powerDbm
                ? "the modem would transmit with " + realPowerDbm + " dBm instead of " + powerDbm
                        + ", so the port only listens; set mesh.gateway.radio.power-dbm to " + realPowerDbm
                        + " if you may use that much"
                : "";
    }

    private Optional<Setting> unconfirmed() {
        return settings.stream().filter(it -> !isConfirmed(it)).findFirst();
    }

    private boolean isConfirmed(Setting setting) {
        return setting.isMetBy(told.getOrDefault(setting.command, Long.MAX_VALUE));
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
                phase = Phase.UNKNOWN;
            } else if (command == RADIO_STATE && payload.length == 1) {
                switched(payload[0] != OFF);
            } else {
                settings.stream()
                        .filter(it -> it.command == command && it.bytes == payload.length)
                        .forEach(it -> reported(it, new BigInteger(1, payload).longValue()));
            }
        }
        return frames;
    }

    /** The firmware reports each start twice. A start that the node has not caused means that the board has loaded its saved settings. */
    private void switched(boolean on) {
        answered = true;
        if (on) {
            phase = phase == Phase.STOPPED || phase == Phase.STARTED ? Phase.STARTED : Phase.UNKNOWN;
        } else if (phase != Phase.STOPPED) {
            told.clear();
            phase = Phase.STOPPED;
        }
    }

    /** While the radio is on, a report can withdraw a confirmation, but cannot give one. */
    private void reported(Setting setting, long value) {
        answered = true;
        if (phase == Phase.STARTED && setting.command == POWER) {
            realPowerDbm = value;
            phase = Phase.RUNNING;
        } else if (phase == Phase.STOPPED || !setting.isMetBy(value)) {
            told.put(setting.command, value);
        }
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
