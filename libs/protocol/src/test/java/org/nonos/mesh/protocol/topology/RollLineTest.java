package org.nonos.mesh.protocol.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;

class RollLineTest {

    private static final long ISSUED = 30_000_000;
    private static final IdentityKey NODE = new IdentityKey(filled(32, 1));
    private static final RollLine.OnionKeysHash KEYS = RollLine.hashOf(filled(1_216, 7));

    /** The wire form is fixed: a change of one byte here is a change of protocol. */
    @Test
    void theWireFormIsByteForByteWhatTheSpecificationSays() throws IOException {
        byte[] wire = line("198.51.100.7:40512").encode();
        assertThat(wire).hasSize(128);
        assertThat(HexFormat.of().formatHex(Arrays.copyOf(wire, 64)))
                .isEqualTo("01"
                        + NODE.nodeId().key().hex()
                        + "01c9c380"
                        + "0b40"
                        + "01"
                        + "0d"
                        + HexFormat.of().formatHex(KEYS.bytes())
                        + "04" + "c6336407" + "9e40");
        try (var vector = RollLineTest.class.getResourceAsStream("/vectors/topology/roll-line.hex")) {
            assertThat(HexFormat.of().formatHex(wire))
                    .isEqualTo(new String(vector.readAllBytes(), StandardCharsets.US_ASCII).strip());
        }
    }

    @Test
    void decodesWhatItEncodes() {
        for (String place : new String[] {"198.51.100.7:40512", "[2001:db8::7]:1"}) {
            RollLine line = line(place);
            RollLine decoded = RollLine.decode(line.encode()).asOptional().orElseThrow();
            assertThat(decoded).isEqualTo(line).hasToString(line.toString());
            assertThat(decoded.endpoint()).isEqualTo(line.endpoint());
            assertThat(decoded.onionKeys()).isEqualTo(KEYS);
            assertThat(decoded.relays()).isTrue();
            assertThat(decoded.speedClass()).isEqualTo(13);
        }
        assertThat(line("[2001:db8::7]:1").encode()).hasSize(RollLine.MAX_BYTES);
    }

    @Test
    void everyChangedByteAndEveryOtherLengthIsRefused() {
        byte[] wire = line("198.51.100.7:40512").encode();
        for (int i = 0; i < wire.length; i++) {
            byte[] changed = wire.clone();
            changed[i] ^= 1;
            assertThat(RollLine.decode(changed).isOk()).as("byte " + i).isFalse();
            assertThat(RollLine.decode(Arrays.copyOf(wire, i)).isOk())
                    .as("length " + i)
                    .isFalse();
        }
        assertThat(RollLine.decode(Arrays.copyOf(wire, wire.length + 1)).isOk()).isFalse();
    }

    @Test
    void namesAndOpenAddressesAreNotOnTheRoll() {
        assertThatThrownBy(() -> line("node.example.org:40512")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> line("0.0.0.0:40512")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void itHoldsForItsTimeAndNotFromTheFuture() {
        RollLine line = line("198.51.100.7:40512");
        long issued = ISSUED * 60_000;
        assertThat(line.isCurrent(issued - 600_001)).isFalse();
        assertThat(line.isCurrent(issued - 600_000)).isTrue();
        assertThat(line.isCurrent(issued + 2_880 * 60_000L - 1)).isTrue();
        assertThat(line.isCurrent(issued + 2_880 * 60_000L)).isFalse();
    }

    private static RollLine line(String place) {
        Endpoint endpoint = Endpoint.parse(place).asOptional().orElseThrow();
        return RollLine.signed(NODE, new RollLine.Claim(ISSUED, 2_880, true, 13, KEYS, endpoint));
    }

    private static byte[] filled(int length, int value) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    @Test
    void aDoorListHasExactlyItsBytesAndNoneCanBeChanged() {
        IdentityKey key = new IdentityKey(new byte[32]);
        String door = "07".repeat(32);
        DoorList list =
                DoorList.signed(key, 0x0102, List.of(NodeId.of(HexFormat.of().parseHex(door))));

        assertThat(HexFormat.of().formatHex(list.encode()))
                .hasSize(2 * 138)
                .startsWith("02" + HexFormat.of().formatHex(key.nodeId().toArray()) + "000000000000010201" + door);
        assertThat(RollEntry.decode(list.encode()).asOptional()).contains(list);
        for (int at = 0; at < 138; at++) {
            byte[] changed = list.encode();
            changed[at] ^= 1;
            assertThat(RollEntry.decode(changed).isOk()).isFalse();
            assertThat(RollEntry.decode(Arrays.copyOf(list.encode(), at)).isOk())
                    .isFalse();
        }
    }
}
