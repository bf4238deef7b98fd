package org.nonos.mesh.state.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** Receipts that lie in the store, held against the same rule in memory. */
class StoredReceiptsTest {

    private static final int MOST = 60;

    private final SimulatedDisk disk = new SimulatedDisk(0);
    private final Random random = new Random(16);
    private WriteBuffer rows;
    private ReceiptTable table;

    private void start() {
        rows = new WriteBuffer(disk);
        ManifestTable manifests = new ManifestTable(1, ProofCycles.ofSeconds(60), rows);
        table = new ReceiptTable(
                new NodeId(Bytes32.ZERO), MOST, manifests, _ -> true, _ -> true, rows, new FakeReceipts());
    }

    private static Bytes32 hash(int number) {
        return Hashes.sha256(ByteBuffer.allocate(4).putInt(number).array());
    }

    @Test
    void whatStaysIsTheFairShareHoweverLateWritesAreCommitted() {
        TreeMap<Bytes32, ReceiptFacts> expected = new TreeMap<>();
        List<Write> late = new ArrayList<>();
        start();
        for (int step = 0; step < 1_000; step++) {
            long cycle = step / 50;
            rows.forgetCommitted();
            table.expire(cycle, MOST);
            expected.values().removeIf(old -> old.expiresCycle() < cycle);
            ReceiptFacts receipt = FakeReceipts.inSlot(
                    hash(step), hash(random.nextInt(1 + random.nextInt(12))), cycle, cycle + random.nextInt(4));
            table.add(receipt, cycle);
            expected.put(receipt.id(), receipt);
            if (expected.size() > MOST) {
                expected.remove(firstOfLargestCapsule(expected.values()).id());
            }
            late.addAll(rows.take());
            if (random.nextInt(30) == 0) {
                disk.write(late);
                late.clear();
                if (random.nextBoolean()) {
                    start();
                }
            }

            assertThat(table.after(Optional.empty(), 2 * MOST)).isEqualTo(List.copyOf(expected.values()));
            assertThat(table.tree().size()).isEqualTo(expected.size());
        }
        table.expire(100, MOST);
        disk.write(late);
        disk.write(rows.take());
        assertThat(disk.rows()).extracting(Write::table).containsExactly("commits");
    }

    private static ReceiptFacts firstOfLargestCapsule(Collection<ReceiptFacts> receipts) {
        return receipts.stream().collect(Collectors.groupingBy(ReceiptFacts::capsuleId)).values().stream()
                .max(Comparator.<List<ReceiptFacts>>comparingInt(List::size)
                        .thenComparing(all -> all.getFirst().capsuleId()))
                .flatMap(all -> all.stream()
                        .min(Comparator.comparingLong(ReceiptFacts::expiresCycle)
                                .thenComparing(ReceiptFacts::id)))
                .orElseThrow();
    }

    @Test
    void aCapsuleKeepsFewReceiptsOutsideTheTree() {
        start();
        IntStream.range(0, 50).forEach(slot -> table.add(FakeReceipts.inSlot(hash(slot), hash(2), 0, 5), 6));

        assertThat(table.size()).isEqualTo(ReceiptTable.MAX_SPARE);
    }

    @Test
    void aReceiptKeepsItsSlotOverARestart() {
        ReceiptFacts receipt = FakeReceipts.inSlot(hash(1), hash(2), 0, 5);
        start();
        table.add(receipt, 0);
        disk.write(rows.take());
        start();
        assertThat(table.get(receipt.id()).encoded()).isEqualTo(receipt.encoded());
        assertThat(table.rivalOf(FakeReceipts.inSlot(hash(1), hash(3), 0, 5))).isEqualTo(receipt);
    }

    @Test
    void aReceiptWhoseRowIsLostStillExpires() {
        ReceiptFacts receipt = FakeReceipts.inSlot(hash(1), hash(2), 0, 5);
        start();
        table.add(receipt, 0);
        disk.write(rows.take());
        disk.write(List.of(Write.delete(CatalogueTables.RECEIPTS, receipt.id().toArray())));
        start();

        assertThat(table.get(receipt.id())).isNull();
        table.expire(6, MOST);
        assertThat(table.size()).isZero();
    }
}
