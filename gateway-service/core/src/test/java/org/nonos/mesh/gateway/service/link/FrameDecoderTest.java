package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;

class FrameDecoderTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 6, 7, 4_101, 4_102, 16_384})
    void cellsAndFramesComeOutInOrderWhereverTheStreamIsCut(int pieceBytes) {
        Random random = new Random(1);
        ByteBuf stream = Unpooled.buffer();
        List<byte[]> sent = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            byte[] payload = new byte[i % 3 == 0 ? i : Cell.CELL_BYTES];
            random.nextBytes(payload);
            sent.add(payload);
            FrameBytes.append(stream, i % 3 == 0 ? Layer.GOSSIP.wireNumber() : Layer.CELL_WIRE_NUMBER, 0, payload);
        }
        EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder(Cell.CELL_BYTES, new CellArena(1)));

        while (stream.isReadable()) {
            channel.writeInbound(stream.readBytes(Math.min(pieceBytes, stream.readableBytes())));
        }

        assertThat(channel.inboundMessages())
                .map(each -> each instanceof Frame frame ? frame.payload() : (byte[]) each)
                .containsExactlyElementsOf(sent);
    }
}
