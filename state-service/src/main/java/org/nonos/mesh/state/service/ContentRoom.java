package org.nonos.mesh.state.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.StoredContent;

/**
 * What of the disk capsules may take: all but a reserve, so that the node's databases can go on when capsules have filled
 * it, and but what was promised to content that is on its way. Where the disk does not say what is free, all is allowed.
 */
final class ContentRoom {

    /** The reserve: several times what the logs of the databases grow to between two checkpoints. */
    static final long MOST_RESERVED_BYTES = 64L * 1024 * 1024;

    /** Of a small disk the reserve is this part. */
    private static final int SHARE_RESERVED = 16;

    private final Supplier<OptionalLong> disk;
    private final Map<Bytes32, StoredContent> files = new HashMap<>();
    private volatile long reserveBytes;
    private volatile long quotaBytes;
    private volatile LongConsumer eviction = _ -> {};
    private long promisedBytes;
    private long usedBytes;

    ContentRoom(Supplier<OptionalLong> disk, long diskBytes) {
        this.disk = disk;
        this.reserveBytes = Math.min(MOST_RESERVED_BYTES, diskBytes / SHARE_RESERVED);
    }

    static ContentRoom of(Path folder) throws IOException {
        return new ContentRoom(
                () -> DiskRoom.freeBytes(folder), Files.getFileStore(folder).getTotalSpace());
    }

    /**
     * @param quota 0: none
     * @param evict is asked to delete so many bytes, and returns when it has, or cannot
     */
    void limit(long quota, long floorBytes, LongConsumer evict) {
        quotaBytes = quota;
        reserveBytes = Math.max(reserveBytes, floorBytes);
        eviction = evict;
    }

    long quotaBytes() {
        return quotaBytes;
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    synchronized List<StoredContent> files() {
        return List.copyOf(files.values());
    }

    /** For further content; negative where there is too much already. */
    synchronized long leftBytes() {
        return Math.min(leftOfQuota(), freeBytes().orElse(Long.MAX_VALUE) - reserveBytes - promisedBytes);
    }

    private long leftOfQuota() {
        return quotaBytes == 0 ? Long.MAX_VALUE : quotaBytes - usedBytes - promisedBytes;
    }

    /** By how much a capsule's file grows until it has this length. */
    synchronized long growth(Bytes32 capsuleId, long length) {
        StoredContent known = files.get(capsuleId);
        return Math.max(0, length - (known == null ? 0 : known.bytes()));
    }

    /** Before a file is written up to this length. */
    void extend(StoredContent file) throws NoRoomException {
        makeRoom(() -> growth(file.capsuleId(), file.bytes()));
        synchronized (this) {
            refuseBeyondRoom(growth(file.capsuleId(), file.bytes()));
            grown(file);
        }
    }

    synchronized void grown(StoredContent file) {
        long more = growth(file.capsuleId(), file.bytes());
        if (more > 0) {
            usedBytes += more;
            files.put(file.capsuleId(), file);
        }
    }

    synchronized void deleted(Bytes32 capsuleId) {
        StoredContent gone = files.remove(capsuleId);
        usedBytes -= gone == null ? 0 : gone.bytes();
    }

    /** Promised bytes of a publication are written. */
    synchronized void drafted(long bytes) {
        promisedBytes -= bytes;
        usedBytes += bytes;
    }

    synchronized void dropDraft(long bytes) {
        usedBytes -= bytes;
    }

    OptionalLong freeBytes() {
        return disk.get();
    }

    long reserveBytes() {
        return reserveBytes;
    }

    /** Whether even the smallest capsule is refused. */
    boolean isFull() {
        OptionalLong now = freeBytes();
        return now.isPresent() && now.getAsLong() <= reserveBytes;
    }

    /** @throws NoRoomException when so much does not fit */
    void require(long bytes) throws NoRoomException {
        makeRoom(() -> bytes);
        refuseBeyondRoom(bytes);
    }

    /** Evicts outside the lock, which whoever deletes needs. */
    private void makeRoom(LongSupplier wanted) {
        long missing;
        synchronized (this) {
            missing = wanted.getAsLong() == 0 ? 0 : wanted.getAsLong() - leftBytes();
        }
        if (missing > 0) {
            eviction.accept(missing);
        }
    }

    private synchronized void refuseBeyondRoom(long bytes) throws NoRoomException {
        if (bytes > Math.max(0, leftOfQuota())) {
            throw new NoRoomException(
                    "This takes " + DiskRoom.text(bytes) + ", more than the quota of " + DiskRoom.text(quotaBytes)
                            + " leaves. Remove or unpin capsules, or raise mesh.state.storage.quota-bytes.");
        }
        OptionalLong free = freeBytes();
        if (bytes == 0 || free.isEmpty()) {
            return;
        }
        long missing = bytes - (free.getAsLong() - reserveBytes - promisedBytes);
        if (missing > 0) {
            String others = promisedBytes == 0 ? "" : ", for capsules on their way: " + DiskRoom.text(promisedBytes);
            throw new NoRoomException("The disk is too full: this takes " + DiskRoom.text(bytes) + ", "
                    + DiskRoom.text(missing) + " more than there is room for (free: "
                    + DiskRoom.text(free.getAsLong()) + "; kept for the node's records: " + DiskRoom.text(reserveBytes)
                    + others + "). Free some space and try again.");
        }
    }

    /** Keeps room from others until {@link #release}. */
    void promise(long bytes) throws NoRoomException {
        makeRoom(() -> bytes);
        synchronized (this) {
            refuseBeyondRoom(bytes);
            promisedBytes += bytes;
        }
    }

    synchronized void release(long bytes) {
        promisedBytes -= bytes;
    }
}
