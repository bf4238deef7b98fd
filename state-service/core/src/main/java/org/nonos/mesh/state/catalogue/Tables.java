package org.nonos.mesh.state.catalogue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferPhase;
import org.nonos.mesh.state.api.TransferProgress;
import org.nonos.mesh.state.api.TransferState;

/** How the state layer's records lie in its store: table names, keys, values. Big-endian, as on the wire. */
public final class Tables {

    /** Maps a capsule id to {@code storedAt i64 | manifest}. This is one of the tables {@link #UNINDEXED}. */
    public static final String MANIFEST = "manifest";

    /** Maps a receipt id to the receipt. This is one of the tables {@link #UNINDEXED}. */
    public static final String RECEIPT = "receipt";

    /** As {@link #MANIFEST}, for {@link PrivateRecords}. */
    public static final String PRIVATE_MANIFEST = "private_manifest";

    /** As {@link #RECEIPT}, for {@link PrivateRecords}. */
    public static final String PRIVATE_RECEIPT = "private_receipt";
    /** Capsule id → its keys, its hint and its source in {@link AccessTable}, each as {@code count u8 | 32 bytes each}. */
    public static final String ACCESS = "access";

    /** Receipt id → an anonymous receipt of this node that has not come back from the mesh. */
    public static final String OUTBOX = "outbox";
    /** Capsule id → the receipt with its attached proof, read when needed. */
    public static final String PROOF = "proof";

    /** Capsule id → {@code binding u8 | receipt}, for the capsules that this node reads or holds. */
    public static final String PRIVATE_PROOF = "private_proof";

    /** Maps the id of each node in {@link UnboundPublishers} to the byte 1. */
    public static final String UNBOUND_PUBLISHER = "unbound_publisher";

    /** Ring root → its members, read when needed. */
    static final String RING = "ring";
    /** Ring root → {@code last cycle in which a receipt needs it i64 | bytes charged i32}. */
    public static final String RING_USE = "ring_use";

    /** Maps {@code capsule id | holder} to the holder record. This is one of the tables {@link #UNINDEXED}. */
    public static final String HOLDER = "holder";

    /** {@code capsule id | generation u32} → the hashes of its shards, 32 bytes each; its chunks are on the disk. */
    public static final String GENERATION = "generation";

    /** Capsule id → the cycle until which this node offers it, u63; 0: not offered yet. */
    public static final String HELD = "held";

    /** Capsule id → one byte: 1 pinned, 2 unlisted, 4 owned only by its claims, 8 the cache's although it is listed, 64 withdrawn by its publisher. */
    public static final String MARK = "mark";

    /** Owner in UTF-8 → {@code listed u8 | count u8 | needed ids | count u8 | spare ids}. */
    public static final String CLAIM = "claim";

    /** Capsule id → {@code number of its last use u63 | stored bytes i64}; the bytes are -1 if they are unknown. */
    public static final String CACHE = "cache";

    /** {@link Manifest#denyHash} → one byte, 1. */
    public static final String DENIED = "denied";

    /**
     * Capsule id → {@code digest 32 | since i64}, for hidden entries. Release 0.4.0 and earlier stored every entry here, so theirs
     * count as hidden until they are reported again.
     */
    public static final String RUNNING = "running";

    /** This table has the form of {@link #RUNNING}, and holds the entries of the tree whose root peers see. */
    public static final String PUBLIC_RUNNING = "public_running";

    /** Maps the id of a running capsule to the end of its lease, i64. */
    public static final String RUNNING_LEASE = "running_lease";

    /** Transfer id in ASCII → see {@link #transfer}. */
    public static final String TRANSFER = "transfer";

    /** "anchor" → {@code cycle u63 | anchor 32}. */
    public static final String CYCLE = "cycle";

    /** {@code cycle u63 | slot u16} → a hash of what this node attested there. */
    public static final String SLOT = "slot";

    /** "records" → {@code since i64}, while content waits whose records were lost. */
    public static final String LOST = "lost";

    /**
     * Public records wait in these tables after a repair, or as an earlier release left them. A start verifies them, and moves them into
     * {@link CatalogueTables}.
     */
    public static final List<String> UNINDEXED = List.of(MANIFEST, RECEIPT, HOLDER);

    /**
     * What {@code StateCore#restore} takes, in this order, because what is held or fetched says which manifests stay. The other tables are
     * read when they are needed.
     */
    public static final List<String> RESTORED = List.of(
            CYCLE,
            HELD,
            CLAIM,
            ACCESS,
            TRANSFER,
            PRIVATE_MANIFEST,
            PRIVATE_RECEIPT,
            RUNNING,
            PUBLIC_RUNNING,
            RUNNING_LEASE,
            LOST,
            MARK,
            CACHE,
            DENIED,
            OUTBOX,
            UNBOUND_PUBLISHER,
            RING_USE,
            MANIFEST,
            RECEIPT,
            HOLDER);

    private static final byte[] ANCHOR_KEY = "anchor".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] RECORDS_KEY = "records".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_FAILURE_BYTES = 512;
    private static final int MAX_TRANSFER_HOLDERS = 64;

    private Tables() {}

    public record StoredManifest(Manifest manifest, long storedAtMillis) {}

    public record ClosedCycle(long cycle, Bytes32 anchor) {}

    static Write privateManifest(StoredManifest stored) {
        return Write.put(
                PRIVATE_MANIFEST,
                stored.manifest().capsuleId().toArray(),
                new ByteWriter()
                        .i64(stored.storedAtMillis())
                        .bytes(stored.manifest().encode())
                        .toArray());
    }

    public static Decoded<StoredManifest> readManifest(byte[] value) {
        ByteReader reader = new ByteReader(value);
        long storedAt = reader.i64();
        byte[] manifest = reader.bytes(reader.remaining());
        return reader.finish(() -> manifest)
                .then(Manifest::decode)
                .then(decoded -> Decoded.ok(new StoredManifest(decoded, storedAt)));
    }

    static Write holder(Holder holder) {
        return Write.put(HOLDER, holderKey(holder), holder.encode());
    }

    private static byte[] holderKey(Holder holder) {
        return new ByteWriter(64)
                .bytes32(holder.capsuleId())
                .bytes32(holder.holder().key())
                .toArray();
    }

    public static Write generation(Bytes32 capsuleId, int generation, List<Bytes32> shardHashes) {
        ByteWriter writer = new ByteWriter(Bytes32.LENGTH * shardHashes.size());
        shardHashes.forEach(writer::bytes32);
        return Write.put(GENERATION, generationKey(capsuleId, generation), writer.toArray());
    }

    public static byte[] generationKey(Bytes32 capsuleId, int generation) {
        return new ByteWriter(36).bytes32(capsuleId).u32(generation).toArray();
    }

    /** A value of {@link #GENERATION}. */
    public static List<Bytes32> readGeneration(byte[] value) {
        ByteReader reader = new ByteReader(value);
        List<Bytes32> hashes = new ArrayList<>(value.length / Bytes32.LENGTH);
        while (reader.remaining() >= Bytes32.LENGTH) {
            hashes.add(reader.bytes32());
        }
        return hashes;
    }

    /** A slot that this node's proof key has used. */
    public record SlotUse(long cycle, int slot, Bytes32 what) {}

    public static Write slot(long cycle, int slot, Bytes32 what) {
        return Write.put(SLOT, slotKey(cycle, slot), what.toArray());
    }

    public static Write noSlot(long cycle, int slot) {
        return Write.delete(SLOT, slotKey(cycle, slot));
    }

    private static byte[] slotKey(long cycle, int slot) {
        return new ByteWriter(10).u63(cycle).u16(slot).toArray();
    }

    public static Decoded<SlotUse> readSlot(byte[] key, byte[] value) {
        ByteReader reader =
                new ByteReader(new ByteWriter(42).bytes(key).bytes(value).toArray());
        SlotUse use = new SlotUse(reader.u63(), reader.u16(), reader.bytes32());
        return reader.finish(() -> use);
    }

    static Write held(Bytes32 capsuleId, long offeredUntilCycle) {
        return Write.put(
                HELD,
                capsuleId.toArray(),
                new ByteWriter(8).u63(offeredUntilCycle).toArray());
    }

    static Write notHeld(Bytes32 capsuleId) {
        return Write.delete(HELD, capsuleId.toArray());
    }

    public static Decoded<Long> readHeld(byte[] value) {
        ByteReader reader = new ByteReader(value);
        long until = reader.u63();
        return reader.finish(() -> until);
    }

    static Write running(Running running) {
        return Write.put(
                runningTable(running),
                running.capsuleId().toArray(),
                new ByteWriter(40)
                        .bytes32(running.digest())
                        .i64(running.sinceMillis())
                        .toArray());
    }

    static Write notRunning(Running running) {
        return Write.delete(runningTable(running), running.capsuleId().toArray());
    }

    static Write lease(Running running) {
        return Write.put(
                RUNNING_LEASE,
                running.capsuleId().toArray(),
                new ByteWriter(8).i64(running.expiresAtMillis()).toArray());
    }

    static Write noLease(Bytes32 capsuleId) {
        return Write.delete(RUNNING_LEASE, capsuleId.toArray());
    }

    public static Decoded<Long> readLease(byte[] value) {
        ByteReader reader = new ByteReader(value);
        long expiresAtMillis = reader.i64();
        return reader.finish(() -> expiresAtMillis);
    }

    private static String runningTable(Running running) {
        return running.hidden() ? RUNNING : PUBLIC_RUNNING;
    }

    public static Decoded<Running> readRunning(String table, Bytes32 capsuleId, byte[] value) {
        ByteReader reader = new ByteReader(value);
        Running running = new Running(capsuleId, reader.bytes32(), reader.i64(), table.equals(RUNNING));
        return reader.finish(() -> running);
    }

    public static Write anchor(ClosedCycle closed) {
        return Write.put(
                CYCLE,
                ANCHOR_KEY,
                new ByteWriter(40).u63(closed.cycle()).bytes32(closed.anchor()).toArray());
    }

    public static Decoded<ClosedCycle> readAnchor(byte[] value) {
        ByteReader reader = new ByteReader(value);
        ClosedCycle closed = new ClosedCycle(reader.u63(), reader.bytes32());
        return reader.finish(() -> closed);
    }

    public static Write recordsLost(long sinceMillis) {
        return Write.put(LOST, RECORDS_KEY, new ByteWriter(8).i64(sinceMillis).toArray());
    }

    public static Write recordsFound() {
        return Write.delete(LOST, RECORDS_KEY);
    }

    /**
     * {@code capsule 32 | legs u8 | profile text | state text | done u63 | total u63 | readable u63 | verified u32 |
     * rebuilt u32 | refused u32 | failure text | started i64 | ended i64 | anonymity text | holders u8, 32 each}. A fetch that is direct or has a base
     * appends {@code direct u8}, and then the base if it has one.
     */
    public static Write transfer(TransferInfo info) {
        List<NodeId> holders =
                info.holders().stream().limit(MAX_TRANSFER_HOLDERS).toList();
        TransferProgress progress = info.progress();
        ByteWriter writer = new ByteWriter()
                .bytes32(info.capsuleId())
                .u8(info.options().legs())
                .text(info.options().profile().name())
                .text(info.state().name())
                .u63(progress.doneBytes())
                .u63(progress.totalBytes())
                .u63(progress.readableBytes())
                .u32(progress.verifiedChunks())
                .u32(progress.rebuiltChunks())
                .u32(progress.refusedShards())
                .text(storable(info.failure()))
                .i64(info.startedAtMillis())
                .i64(info.endedAtMillis())
                .text(storable(info.anonymity()))
                .u8(holders.size());
        holders.forEach(holder -> writer.bytes32(holder.key()));
        if (info.options().direct() || info.options().base().isPresent()) {
            writer.u8(info.options().direct() ? 1 : 0);
            info.options().base().ifPresent(writer::bytes32);
        }
        return Write.put(TRANSFER, info.transferId().getBytes(StandardCharsets.US_ASCII), writer.toArray());
    }

    public static Write noTransfer(String transferId) {
        return Write.delete(TRANSFER, transferId.getBytes(StandardCharsets.US_ASCII));
    }

    public static Decoded<TransferInfo> readTransfer(byte[] key, byte[] value) {
        ByteReader reader = new ByteReader(value);
        Bytes32 capsuleId = reader.bytes32();
        FetchOptions options = new FetchOptions(
                Math.min(reader.u8(), FetchOptions.MAX_LEGS), reader.named(FetchOptions.Profile.values()));
        TransferState state = reader.named(TransferState.values());
        TransferProgress progress = new TransferProgress(
                reader.u63(),
                reader.u63(),
                reader.u63(),
                (int) reader.u32(),
                (int) reader.u32(),
                (int) reader.u32(),
                0,
                0,
                0);
        String failure = reader.text(MAX_FAILURE_BYTES);
        long started = reader.i64();
        long ended = reader.i64();
        String anonymity = reader.text(MAX_FAILURE_BYTES);
        int count = reader.u8();
        List<NodeId> holders = new ArrayList<>();
        for (int i = 0; i < count && !reader.failed(); i++) {
            holders.add(new NodeId(reader.bytes32()));
        }
        boolean direct = reader.remaining() > 0 && reader.flag();
        Optional<Bytes32> base = reader.remaining() > 0 ? Optional.of(reader.bytes32()) : Optional.empty();
        String id = new String(key, StandardCharsets.US_ASCII);
        return reader.finish(() -> new TransferInfo(
                id,
                capsuleId,
                options.withDirect(direct).withBase(base),
                state,
                progress,
                failure,
                FailureCause.OTHER,
                holders,
                started,
                ended,
                anonymity,
                List.of(),
                "",
                TransferPhase.ACTIVE));
    }

    /** Short, and printable, whatever another layer said. */
    private static String storable(String text) {
        String printable = text.replaceAll("\\p{Cntrl}", " ");
        int most = MAX_FAILURE_BYTES / 4;
        return printable.length() <= most ? printable : printable.substring(0, most);
    }
}
