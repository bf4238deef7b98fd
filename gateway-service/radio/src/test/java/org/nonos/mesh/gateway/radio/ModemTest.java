package org.nonos.mesh.gateway.radio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.ByteWriter;

class ModemTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final Map<Integer, Long> EU868 = Map.of(
            EmulatedRNode.FREQUENCY,
            869_525_000L,
            EmulatedRNode.BANDWIDTH,
            125_000L,
            EmulatedRNode.POWER,
            14L,
            EmulatedRNode.SPREADING_FACTOR,
            9L,
            EmulatedRNode.CODING_RATE,
            5L);

    @Test
    void kissCarriesEveryByteHoweverTheStreamIsCutAndDropsWhatIsTooLong() {
        byte[] payload = new byte[256];
        IntStream.range(0, 256).forEach(i -> payload[i] = (byte) i);
        Kiss framing = new Kiss();
        assertThat(framing.feed(Kiss.frame(Kiss.DATA, new byte[5_000]))).isEmpty();
        List<byte[]> frames = new ArrayList<>();
        for (byte each : Kiss.frame(Kiss.DATA, payload)) {
            frames.addAll(framing.feed(new byte[] {each}));
        }
        assertThat(frames).containsExactly(new ByteWriter().u8(0).bytes(payload).toArray());
    }

    @Test
    void anRNodeIsReadyOnlyWhileItHasConfirmedTheRegionsLimits() {
        RNode modem = new RNode(Region.EU865, 9, 20);
        String setup = HEX.formatHex(modem.setup());
        // 14 dBm, and 1 % in hundredths of a percent.
        assertThat(setup).contains("c0030ec0", "c00c0064c0");
        modem.read(HEX.parseHex(setup.replace("c00c0064c0", "c00c0000c0")));
        assertThat(modem.trouble()).contains("airtime limit");
        setUp(modem, new EmulatedRNode(Map.of(), 0));
        assertThat(modem.trouble()).isEmpty();
        modem.read(HEX.parseHex("c055f8c0"));
        assertThat(modem.trouble()).isNotEmpty();
    }

    private static void setUp(Modem modem, EmulatedRNode board) {
        board.write(modem.setup());
        modem.read(board.read());
    }

    @Test
    void aBoardInTncModeIsRetuned() {
        RNode modem = new RNode(Region.EU868, 9, 14);
        EmulatedRNode board = new EmulatedRNode(EmulatedRNode.SAVED, 0);
        setUp(modem, board);
        assertThat(modem.trouble()).isEmpty();
        assertThat(board.tuning).containsAllEntriesOf(EU868);
    }

    /** The board may miss any commands, because it is still starting or the line is noisy. */
    @Test
    void noLossOfCommandsLeavesThePortReadyWithOtherSettings() {
        List<byte[]> commands = new Kiss().feed(new RNode(Region.EU868, 9, 14).setup());
        for (int lost = 0; lost < 1 << (2 * commands.size()); lost += 7) {
            RNode modem = new RNode(Region.EU868, 9, 14);
            EmulatedRNode board = new EmulatedRNode(EmulatedRNode.SAVED, 0);
            for (int i = 0; i < 2 * commands.size(); i++) {
                byte[] command = commands.get(i % commands.size());
                if (((lost >> i) & 1) == 0) {
                    board.write(Kiss.frame(command[0], Arrays.copyOfRange(command, 1, command.length)));
                    modem.read(board.read());
                }
            }
            if (modem.trouble().isEmpty()) {
                assertThat(board.tuning).as("lost %x", lost).containsAllEntriesOf(EU868);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBoardThatRestartsWithoutSayingSoIsTunedAgain(boolean tncMode) {
        RNode modem = new RNode(Region.EU868, 9, 14);
        // The frequency alone does not reveal these saved settings.
        Map<Integer, Long> saved = new HashMap<>(EU868);
        saved.put(EmulatedRNode.POWER, 22L);
        EmulatedRNode board = new EmulatedRNode(tncMode ? saved : Map.of(), 0);
        setUp(modem, board);
        board.restart();
        board.write(modem.keepAlive());
        modem.read(board.read());
        assertThat(modem.trouble()).isNotEmpty();
        setUp(modem, board);
        assertThat(modem.trouble()).isEmpty();
        assertThat(board.tuning).containsAllEntriesOf(EU868);
    }

    @Test
    void aBoardWhoseAmplifierExceedsTheChosenPowerOnlyListens() {
        RNode modem = new RNode(Region.EU868, 9, 5);
        setUp(modem, new EmulatedRNode(Map.of(), 11));
        assertThat(modem.trouble()).contains("11 dBm instead of 5", "power-dbm to 11");
        assertThat(modem.setup()).as("the radio stays on").isEmpty();

        for (RNode content : List.of(new RNode(Region.EU868, 9, 11), new RNode(Region.AS923, 9, 14, false))) {
            setUp(content, new EmulatedRNode(Map.of(), 11));
            assertThat(content.trouble()).isEmpty();
        }
    }

    @Test
    void aCallSignGoesIntoAnAx25HeadWhichListenersTakeOff() {
        byte[] frame = {0x4e, 0x11, 1};
        byte[] sent = new KissTnc("N0CALL-7", 1_200).wrap(frame);
        assertThat(HEX.formatHex(sent))
                .isEqualTo("c000" + "9c9e9c9ea640e0" + "9c60868298986f" + "03f0" + "4e1101" + "c0");
        KissTnc listener = new KissTnc("", 1_200);
        assertThat(listener.read(sent)).containsExactly(frame);
        assertThat(listener.read(listener.wrap(frame))).containsExactly(frame);
    }
}
