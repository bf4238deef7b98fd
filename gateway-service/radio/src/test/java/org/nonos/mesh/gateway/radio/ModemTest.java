package org.nonos.mesh.gateway.radio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.ByteWriter;

class ModemTest {

    private static final HexFormat HEX = HexFormat.of();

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
        modem.read(modem.setup());
        assertThat(modem.trouble()).isEmpty();
        modem.read(HEX.parseHex("c055f8c0"));
        assertThat(modem.trouble()).isNotEmpty();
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
