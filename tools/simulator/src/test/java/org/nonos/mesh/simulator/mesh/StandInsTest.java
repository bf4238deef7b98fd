package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.onion.relay.OriginLayers;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.onion.relay.RelayHop;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Stand-ins come to the verdicts of what they stand for, and exist only where they are asked for. */
class StandInsTest {

    private static final SignatureDomain DOMAIN = SignatureDomain.values()[0];
    private static final byte[] MESSAGE = {1, 2, 3};

    private final Random random = new Random(11);
    private final IdentityKey key = new IdentityKey(bytes(IdentityKey.SEED_BYTES));

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] changed(byte[] bytes, int at) {
        byte[] changed = bytes.clone();
        changed[at] ^= 1;
        return changed;
    }

    @Test
    void aSignatureIsGoodForItsKeyAndMessageOnlyAndNotForRealNodes() {
        byte[] signature = Cryptography.STAND_IN.within(() -> {
            byte[] made = key.sign(DOMAIN, MESSAGE);
            NodeId other = new IdentityKey(bytes(IdentityKey.SEED_BYTES)).nodeId();
            assertThat(Signatures.verify(key.nodeId(), DOMAIN, MESSAGE, made)).isTrue();
            assertThat(Signatures.verify(other, DOMAIN, MESSAGE, made)).isFalse();
            assertThat(Signatures.verify(key.nodeId(), DOMAIN, changed(MESSAGE, 2), made))
                    .isFalse();
            assertThat(Signatures.verify(key.nodeId(), DOMAIN, MESSAGE, changed(made, 63)))
                    .isFalse();
            return made;
        });
        assertThat(Signatures.verify(key.nodeId(), DOMAIN, MESSAGE, signature)).isFalse();
    }

    @Test
    void aHandshakeGivesBothEndsTheSameKeysAndNoneForAChangedRequest() {
        Cryptography.STAND_IN.within(() -> {
            OnionKeys keys = OnionKeys.of(key.nodeId(), bytes(32));
            CircuitHandshake handshake = new CircuitHandshake(random::nextBytes);
            CircuitHandshake.Pending pending = ok(handshake.begin(key.nodeId(), keys.publicKey(), MESSAGE, MESSAGE));
            byte[] request = pending.request();
            CircuitHandshake.Answer answer = ok(answer(handshake, keys, request));
            assertThat(ok(pending.finish(answer.reply(), 64)).keyMaterial()).isEqualTo(answer.keyMaterial());
            for (int at = 0; at < request.length; at += 17) {
                assertThat(answer(handshake, keys, changed(request, at)).isOk())
                        .as("byte %d", at)
                        .isFalse();
            }
            assertThat(pending.finish(changed(answer.reply(), 40), 64).isOk()).isFalse();
            return keys;
        });
    }

    private static Decoded<CircuitHandshake.Answer> answer(CircuitHandshake handshake, OnionKeys keys, byte[] request) {
        return handshake.answer(request, keys, List.of(MESSAGE), Decoded::ok, 64);
    }

    private static <T> T ok(Decoded<T> decoded) {
        return decoded.asOptional().orElseThrow();
    }

    @Test
    void aCellIsReadAtItsHopAndAtTheOriginAndAChangedOneNowhere() {
        RelayCryptography relays = Cryptography.STAND_IN.relays();
        OriginLayers origin = relays.origin();
        List<RelayHop> hops = List.of(hop(relays, origin), hop(relays, origin), hop(relays, origin));
        for (int i = 0; i < 50; i++) {
            int last = random.nextInt(3);
            byte[] cell = bytes(Cell.CELL_BYTES);
            origin.seal(last, CellCommand.RELAY, cell);
            assertThat(forward(hops, cell)).isEqualTo(last);
            assertThat(hops.get(last).lastRecognisedTag()).isEqualTo(origin.lastSealedTag());

            hops.get(last).originate(CellCommand.RELAY, cell);
            byte[] sent = Arrays.copyOfRange(cell, Cell.BODY_OFFSET, Cell.PAYLOAD_OFFSET);
            for (int hop = last - 1; hop >= 0; hop--) {
                hops.get(hop).backward(CellCommand.RELAY, cell);
            }
            assertThat(origin.open(CellCommand.RELAY, cell)).isEqualTo(last);
            assertThat(origin.lastRecognisedTag()).isEqualTo(sent);
        }
        byte[] cell = bytes(Cell.CELL_BYTES);
        origin.seal(1, CellCommand.RELAY, cell);
        assertThat(forward(hops, changed(cell, Cell.CELL_BYTES - 1))).isEqualTo(3);
        // One was lost on the way to the first hop; the third counts with the origin.
        origin.seal(0, CellCommand.RELAY, cell);
        origin.seal(0, CellCommand.RELAY, cell);
        assertThat(forward(hops, cell)).isEqualTo(3);
    }

    private RelayHop hop(RelayCryptography relays, OriginLayers origin) {
        byte[] seed = bytes(relays.seedBytes());
        origin.addHop(seed);
        return relays.relay(seed);
    }

    /** Which hop can read it; 3 when none can. */
    private static int forward(List<RelayHop> hops, byte[] cell) {
        int hop = 0;
        while (hop < hops.size() && !hops.get(hop).forward(CellCommand.RELAY, cell)) {
            hop++;
        }
        return hop;
    }

    @Test
    void simulatedNodesShareWhatTheyDecodeFromEqualBytesAndRealOnesDoNot() {
        Cryptography.STAND_IN.within(() -> {
            byte[] holder = Holder.sign(Bytes32.ZERO, 1, 2, key).encode();
            Holder read = ok(Holder.decode(holder));

            assertThat(ok(Holder.decode(holder.clone()))).isSameAs(read);
            holder[40] ^= 1;
            assertThat(Holder.decode(holder).refusalCode()).isEqualTo("bad-signature");
            return read;
        });
        byte[] holder = Holder.sign(Bytes32.ZERO, 1, 2, key).encode();
        assertThat(ok(Holder.decode(holder))).isNotSameAs(ok(Holder.decode(holder)));
    }
}
