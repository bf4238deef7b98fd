package org.nonos.mesh.gateway.service.radio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.radio.EmulatedRNode;
import org.nonos.mesh.gateway.radio.PortAddress;
import org.nonos.mesh.gateway.radio.RNode;
import org.nonos.mesh.gateway.radio.Region;

class RadioPortTest {

    private final RadioPort port = new RadioPort(
            "lora0",
            new PortAddress(PortAddress.Kind.RNODE, "127.0.0.1", 7_633),
            new RNode(Region.EU868, 9, 14),
            Optional.empty(),
            0);
    private long nowMillis;

    /** Hangs up on a silent host, as the firmware does over TCP. */
    private final class Firmware implements Device {
        private final EmulatedRNode board = new EmulatedRNode(Map.of(), 0);
        private long heardAtMillis;

        @Override
        public byte[] read() throws IOException {
            nowMillis += WAIT_MILLIS;
            if (nowMillis - heardAtMillis >= 6_500) {
                throw new EOFException("hung up at " + nowMillis);
            }
            if (nowMillis >= 60_000) {
                port.stop();
            }
            return board.read();
        }

        @Override
        public void write(byte[] bytes) {
            heardAtMillis = nowMillis;
            board.write(bytes);
        }

        @Override
        public void close() {}
    }

    private record Listener() implements RadioPort.Station {
        @Override
        public void heard(RadioPort port, byte[] frame) {
            throw new AssertionError("nothing was on the air");
        }

        @Override
        public Optional<byte[]> toSend(RadioPort port) {
            return Optional.empty();
        }
    }

    @Test
    void aListenerKeepsItsTcpConnectionToAnRNode() throws IOException {
        port.serve(new Firmware(), new Listener(), () -> nowMillis * 1_000_000);
        assertThat(port.trouble()).isEmpty();
    }
}
