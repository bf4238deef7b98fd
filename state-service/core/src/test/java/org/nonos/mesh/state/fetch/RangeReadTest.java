package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;

class RangeReadTest {
    private final SimulatedMesh mesh = new SimulatedMesh(36, 2);
    private final Node holder = mesh.nodes.get(0);
    private final Node reader = mesh.nodes.get(1);

    private Bytes32 announced(Bytes32 capsule) {
        mesh.linkAll();
        mesh.run(15_000);
        reader.seen.clear();
        return capsule;
    }

    private Reply<Bytes32> open(long read, Bytes32 capsule, int first, int last) {
        return reader.ask(ask -> new StateInput.OpenRange(read, capsule, first, last, ask));
    }

    private List<byte[]> next() {
        return ((Reply.Given<List<byte[]>>) reader.readRange(1)).answer();
    }

    private List<StreamMessage> requests() {
        return reader.seen.stream()
                .filter(StateEffect.SendRequest.class::isInstance)
                .map(sent -> StreamCodec.decode(((StateEffect.SendRequest) sent).message())
                        .asOptional()
                        .orElseThrow())
                .toList();
    }

    @Test
    void oneGenerationOfAGibibyteCostsFourShardsAndNoRoom() {
        // One generation short of its size class, so that a whole fetch would be padded.
        Bytes32 capsule = announced(holder.publishZeros(4_095));
        reader.hasRoom = _ -> false;

        open(1, capsule, 3_000, 3_000);
        assertThat(next()).hasSize(4);
        mesh.run(5_000);

        assertThat(requests())
                .map(request -> ((StreamMessage.GetShard) request).generation())
                .containsExactly(3_000, 3_000, 3_000, 3_000);
        assertThat(reader.disk).isEmpty();
        assertThat(reader.stored(Tables.GENERATION)).isEmpty();
        assertThat(reader.transferCount()).isZero();
    }

    @Test
    void itRunsOneWindowAheadOfItsReaderAndStopsWithIt() {
        open(1, announced(holder.publishZeros(100)), 0, 99);
        next();
        mesh.run(5_000);
        assertThat(requests().stream()
                        .mapToInt(request -> ((StreamMessage.GetShard) request).generation())
                        .max())
                .hasValue(RangeRead.WINDOW_GENERATIONS);

        reader.step(new StateInput.CloseRange(1));
        assertThat(reader.core.idleMillis(reader.host.clocks())).isPositive();
    }

    @Test
    void generationsComeInOrderThoughLegsStallAndBreak() {
        byte[] content = new byte[6_000_000];
        mesh.random.nextBytes(content);
        open(1, announced(holder.publish("random", content)), 2, 22);
        reader.stalled.add(reader.legSessions.getFirst());

        ByteArrayOutputStream read = new ByteArrayOutputStream();
        for (int generation = 2; generation <= 22; generation++) {
            next().forEach(read::writeBytes);
            if (generation == 5) {
                List.copyOf(reader.legSessions).forEach(reader::breakLeg);
            }
        }

        assertThat(read.toByteArray())
                .isEqualTo(Arrays.copyOfRange(content, 8 * ShardLayout.CHUNK_BYTES, content.length));
    }

    @Test
    void withoutAHolderTheReaderIsToldWhy() {
        Bytes32 capsule = announced(holder.publishZeros(1));
        holder.host.kill();
        open(1, capsule, 0, 0);

        assertThat(reader.readRange(1))
                .isEqualTo(Reply.refused(
                        Reply.Why.FETCH_FAILED,
                        "The capsule could not be fetched: no circuit to the destination. Try again later."));
    }

    @Test
    void readsAreLimitedAndOneThatEndsMakesPlace() {
        Bytes32 capsule = announced(holder.publishZeros(1));
        for (int read = 1; read <= RangeReads.MAX_READS; read++) {
            assertThat(open(read, capsule, 0, 0)).isEqualTo(Reply.given(capsule));
        }
        assertThat(open(0, capsule, 0, 0)).isInstanceOf(Reply.Refused.class);

        reader.step(new StateInput.CloseRange(1));
        assertThat(open(0, capsule, 0, 0)).isEqualTo(Reply.given(capsule));
    }
}
