package org.nonos.mesh.benchmarks.state;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** Receipts that are a number and the length of a real one, about 4,096 capsules; all of them verify, at no cost. */
final class NumberedReceipts implements ReceiptChecker {

    private static final int ENCODED_BYTES = 420;
    private static final int SEEDED = 3;
    private static final int CAPSULES = 4_096;

    private final long cycle;

    /** @param cycle in which they were made; they are pending for a thousand more */
    NumberedReceipts(long cycle) {
        this.cycle = cycle;
    }

    ReceiptFacts receipt(int number) {
        byte[] encoded =
                new ByteWriter().u32(number).bytes(new byte[ENCODED_BYTES - 4]).toArray();
        Bytes32 id = Hashes.domain("benchmark-receipt", encoded);
        return new ReceiptFacts(
                id,
                "numbered",
                SEEDED,
                "seeded",
                Hashes.sha256(new ByteWriter(4).u32(number % CAPSULES).toArray()),
                cycle,
                cycle + 1_000,
                Optional.empty(),
                Optional.empty(),
                Bytes32.ZERO,
                encoded);
    }

    @Override
    public Decoded<ReceiptFacts> reread(byte[] encoded) {
        ByteReader reader = new ByteReader(encoded);
        long number = reader.u32();
        return Decoded.ok(receipt((int) number));
    }

    @Override
    public Checked check(byte[] encoded, long currentCycle) {
        return new Checked.Good(reread(encoded).asOptional().orElseThrow());
    }

    @Override
    public List<Checked> checkAll(List<byte[]> encoded, long currentCycle) {
        return encoded.stream().map(one -> check(one, currentCycle)).toList();
    }

    @Override
    public Checked recognise(byte[] encoded, long currentCycle) {
        return check(encoded, currentCycle);
    }

    @Override
    public Optional<DoubleSignal> doubleSignal(byte[] one, byte[] other) {
        return Optional.empty();
    }
}
