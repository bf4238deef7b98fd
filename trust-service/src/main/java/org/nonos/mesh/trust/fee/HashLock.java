package org.nonos.mesh.trust.fee;

import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * This node's part in one ring: the lock that it holds and the one that it has given. At the debtor who began it, the first is
 * its creditor's, and comes last.
 */
final class HashLock {

    /** Stored by name. */
    enum Stage {
        /** Of another's ring: the lock is passed on. */
        PASSED,
        /** Its lock is paid, and the one that it holds is being claimed. */
        CLAIMING,
        /** Of its own ring: the creditor's lock has not come. */
        BEGUN,
        /** The creditor is being shown the preimage. */
        SHOWING,
        /** It has been; the ring's first node has yet to claim. */
        SHOWN
    }

    final Bytes32 hash;
    final long units;
    final NodeId from;
    final NodeId to;
    final long fromUntilMillis;
    final long toUntilMillis;
    Stage stage;

    /** Zeros while unknown. */
    Bytes32 preimage = Bytes32.ZERO;

    HashLock(Bytes32 hash, long units, NodeId from, NodeId to, long fromUntilMillis, long toUntilMillis, Stage stage) {
        this.hash = hash;
        this.units = units;
        this.from = from;
        this.to = to;
        this.fromUntilMillis = fromUntilMillis;
        this.toUntilMillis = toUntilMillis;
        this.stage = stage;
    }

    static Bytes32 hashOf(Bytes32 preimage) {
        return Hashes.domain("ring-lock", preimage.toArray());
    }

    boolean isOwn() {
        return stage != Stage.PASSED && stage != Stage.CLAIMING;
    }

    /** Whether the accounts have yet to move. */
    boolean isOpen() {
        return stage != Stage.CLAIMING;
    }

    Write row() {
        ByteWriter out = new ByteWriter()
                .u63(units)
                .bytes32(from.key())
                .bytes32(to.key())
                .i64(fromUntilMillis)
                .i64(toUntilMillis)
                .text(stage.name())
                .bytes32(preimage);
        return Write.put(FeeCore.LOCKS, hash.toArray(), out.toArray());
    }

    static Decoded<HashLock> ofRow(byte[] key, byte[] value) {
        ByteReader in = new ByteReader(value);
        HashLock lock = new HashLock(
                new ByteReader(key).bytes32(),
                Sums.units(in),
                new NodeId(in.bytes32()),
                new NodeId(in.bytes32()),
                in.i64(),
                in.i64(),
                in.named(Stage.values()));
        lock.preimage = in.bytes32();
        return in.finish(() -> lock);
    }
}
