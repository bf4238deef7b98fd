package org.nonos.mesh.protocol.air;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** The vectors were computed from docs/spec/air.md by a program that shares no code with the node. */
class AirFrameTest {

    private static final Realm REALM = new Realm("nonos");
    private static final IdentityKey KEY = new IdentityKey(
            HexFormat.of().parseHex("9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60"));
    private static final NodeId HEARD = NodeId.of(HexFormat.of().parseHex("01".repeat(32)));

    private static byte[] vector(String name) throws IOException {
        try (InputStream in = AirFrameTest.class.getResourceAsStream("/vectors/air/" + name + ".hex")) {
            return HexFormat.of()
                    .parseHex(new String(in.readAllBytes(), StandardCharsets.US_ASCII).replaceAll("\\s", ""));
        }
    }

    private static AirBeacon beacon() {
        long sequence = 1_790_000_001;
        return AirBeacon.sign(
                REALM,
                new AirBeacon.Claim(
                        KEY.nodeId(),
                        sequence,
                        1_790_000_000,
                        5,
                        15,
                        10,
                        13,
                        HexFormat.of().parseHex("34".repeat(16)),
                        AirBeacon.digest(sequence, List.of(HEARD)),
                        List.of(new Endpoint("192.0.2.7", 40_511))),
                KEY);
    }

    private static AirSymbol symbol(int number) {
        byte[] object = new byte[4_500];
        for (int i = 0; i < object.length; i++) {
            object[i] = (byte) (i * 7 % 251);
        }
        return AirSymbol.sign(new Fountain(ObjectHead.of(REALM, ObjectKind.CAPSULE, object, 64), object), number, KEY);
    }

    @Test
    void aBeaconWithAnAddressHas155BytesAndIsTheVector() throws IOException {
        assertThat(beacon().encode()).hasSize(155).isEqualTo(vector("beacon"));
        AirBeacon read =
                (AirBeacon) AirFrame.decode(vector("beacon")).asOptional().orElseThrow();
        assertThat(read.isGenuine(REALM)).isTrue();
        assertThat(read.isGenuine(new Realm("other"))).isFalse();
        assertThat(read.claim().mayHear(HEARD)).isTrue();
        assertThat(read.claim().mayHear(KEY.nodeId())).isFalse();
    }

    @Test
    void aSumIsTheVector() throws IOException {
        assertThat(symbol(70_000).encode()).isEqualTo(vector("symbol"));
    }

    @Test
    void noAlteredByteIsBelieved() throws IOException {
        for (byte[] frame : List.of(vector("beacon"), vector("symbol"))) {
            for (int at = 0; at < frame.length; at++) {
                byte[] altered = frame.clone();
                altered[at] ^= 1;
                assertThat(AirFrame.decode(altered).asOptional().filter(read -> switch (read) {
                            case AirBeacon beacon -> beacon.isGenuine(REALM);
                            case AirSymbol symbol -> symbol.isSignedBy(KEY.nodeId());
                        }))
                        .as("byte %d", at)
                        .isEmpty();
            }
        }
    }

    @Test
    void aFileIsReadPastForeignBytesGapsAndATornEnd() {
        ByteWriter file = new ByteWriter()
                .bytes("some header".getBytes(StandardCharsets.US_ASCII))
                .bytes(Arrays.copyOf(beacon().encode(), 200));
        IntStream.of(0, 1, 5, 99).forEach(number -> file.bytes(symbol(number).encode()));
        file.bytes(new byte[7])
                .bytes(symbol(100).encode())
                .bytes(Arrays.copyOf(symbol(101).encode(), 80));
        List<AirFrame> frames = FrameFile.read(file.toArray()).asOptional().orElseThrow();
        assertThat(frames.getFirst().encode()).isEqualTo(beacon().encode());
        assertThat(frames.subList(1, frames.size()))
                .extracting(it -> ((AirSymbol) it).number())
                .containsExactly(0, 1, 5, 99, 100);
    }

    /** A file that was cut, or is damaged, just behind its first symbol. */
    @ParameterizedTest
    @ValueSource(strings = {"a beacon", "a damaged head", "missing bytes"})
    void whatFollowsTheFirstSymbolDoesNotDecideTheLengthOfAll(String between) {
        byte[] second = symbol(1).encode();
        ByteWriter file = new ByteWriter();
        switch (between) {
            case "a beacon" -> file.bytes(symbol(0).encode()).bytes(beacon().encode());
            case "a damaged head" ->
                file.bytes(symbol(0).encode()).u8(0).bytes(Arrays.copyOfRange(second, 1, second.length));
            default -> file.bytes(Arrays.copyOf(symbol(0).encode(), 100)).bytes(second);
        }
        IntStream.range(2, 6).forEach(number -> file.bytes(symbol(number).encode()));

        assertThat(FrameFile.read(file.toArray()).asOptional().orElseThrow())
                .filteredOn(it -> it instanceof AirSymbol symbol && symbol.isSignedBy(KEY.nodeId()))
                .extracting(it -> ((AirSymbol) it).number())
                .contains(2, 3, 4, 5);
    }

    @Test
    void codesThatMailHasWrappedAreRead() {
        String text = (FrameFile.text(beacon()) + "\r\n" + FrameFile.text(symbol(3))).replaceAll(".{76}(?=.)", "$0\r\n")
                + "\r\n" + FrameFile.text(symbol(4)) + "\r\nThanks\r\n";

        assertThat(FrameFile.read(text.getBytes(StandardCharsets.UTF_8))
                        .asOptional()
                        .orElseThrow())
                .extracting(AirFrame::encode)
                .containsExactly(
                        beacon().encode(), symbol(3).encode(), symbol(4).encode());
    }

    @Test
    void theTextsOfCodesAreReadAsScannersAndEditorsSaveThem() {
        String text = "\ufeffQR-Code:" + FrameFile.text(beacon()) + "\r\n\r\n\""
                + FrameFile.text(symbol(3)).toLowerCase(Locale.ROOT) + "\";today\r\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            assertThat(FrameFile.read(text.getBytes(charset)).asOptional().orElseThrow())
                    .extracting(AirFrame::encode)
                    .containsExactly(beacon().encode(), symbol(3).encode());
        }
        assertThat(FrameFile.read("a letter".getBytes(StandardCharsets.UTF_8)).refusalCode())
                .isEqualTo("no-frames");
    }
}
