package org.nonos.mesh.state.service.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.kit.store.DiskBudget;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Eviction;
import org.nonos.mesh.state.api.StoredContent;

/**
 * What of the disk capsules may take: all but a reserve, so that the node's databases can go on when capsules have filled
 * it, and but what was promised to content that is on its way. Where the disk does not say what is free, all is allowed.
 */
public final class ContentRoom {

    /** New content waits so long for copies that are in use: longer than a fetched capsule is kept for its client. */
    private static final Duration IN_USE_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration IN_USE_RETRY = Duration.ofMillis(200);

    /** Other programs may take what was evicted, and a file may refuse to go. */
    private static final int MAX_EVICTIONS = 4;

    /** Deletes copies. */
    public interface Evictor {
        /** Returns when files of so many bytes are deleted, or none will be. */
        Eviction evict(long bytes, Optional<Bytes32> wantedFor, List<StoredContent> files);
    }

    private final Supplier<OptionalLong> disk;
    private final long diskBytes;
    private final Map<Bytes32, StoredContent> files = new HashMap<>();

    /** By transfer id: its capsule at full length. */
    private final Map<String, StoredContent> reservations = new HashMap<>();

    /** Held from an eviction until its room is taken. Not the monitor, which whoever deletes needs. */
    private final Object evicting = new Object();

    private volatile long reserveBytes;
    private volatile long quotaBytes;
    private volatile Evictor evictor = (_, _, _) -> Eviction.IMPOSSIBLE;
    private long promisedBytes;

    /** This part of the promised bytes is being written, so no retry could get its room. It may belong to the very upload that asks. */
    private long writingBytes;

    private long usedBytes;

    ContentRoom(Supplier<OptionalLong> disk, long diskBytes) {
        this.disk = disk;
        this.diskBytes = diskBytes;
        this.reserveBytes = DiskBudget.reserveBytes(diskBytes);
    }

    static ContentRoom of(Path folder) throws IOException {
        return new ContentRoom(
                () -> DiskRoom.freeBytes(folder), Files.getFileStore(folder).getTotalSpace());
    }

    /** @param quota 0: none */
    public void limit(long quota, long floorBytes, Evictor evict) {
        quotaBytes = quota;
        reserveBytes = Math.max(reserveBytes, floorBytes);
        evictor = evict;
    }

    public long diskBytes() {
        return diskBytes;
    }

    public long quotaBytes() {
        return quotaBytes;
    }

    /** Those that have a file. */
    public synchronized Set<Bytes32> capsules() {
        return Set.copyOf(files.keySet());
    }

    public synchronized long usedBytes() {
        return usedBytes;
    }

    /** For further content; negative where there is too much already. */
    public synchronized long leftBytes() {
        return Math.min(leftOfQuota(), freeBytes().orElse(Long.MAX_VALUE) - reserveBytes - expectedBytes());
    }

    /**
     * Returns the room that the node announces. Only listed copies reduce it, or it would show when a hidden one comes or goes.
     *
     * @param listed is asked after the files are counted, so that a hidden copy never counts even while it is being deleted
     */
    public long announcedBytes(Supplier<Set<Bytes32>> listed) {
        long leftBytes;
        List<StoredContent> all;
        synchronized (this) {
            leftBytes = Math.min(leftBytes(), Long.MAX_VALUE / 2);
            all = atFullLengthWithout(Optional.empty());
        }
        Set<Bytes32> known = listed.get();
        return leftBytes
                + all.stream()
                        .filter(file -> !known.contains(file.capsuleId()))
                        .mapToLong(StoredContent::bytes)
                        .sum();
    }

    /** What publications and fetches are still going to write. */
    private long expectedBytes() {
        return promisedBytes
                + reservations.values().stream().mapToLong(this::growth).sum();
    }

    private long leftOfQuota() {
        return quotaBytes == 0 ? Long.MAX_VALUE : quotaBytes - usedBytes - expectedBytes();
    }

    /** By how much a capsule's file grows until it has this length. */
    private long growth(StoredContent file) {
        StoredContent known = files.get(file.capsuleId());
        return Math.max(0, file.bytes() - (known == null ? 0 : known.bytes()));
    }

    /**
     * Keeps room for a fetch's capsule until {@link #endReservation}.
     *
     * @return false where the room is taken by copies that are in use
     * @throws NoRoomException where waiting does not help
     */
    public boolean reserve(String transferId, StoredContent whole) throws NoRoomException {
        return claim(() -> growth(whole), Optional.of(whole.capsuleId()), () -> reservations.put(transferId, whole));
    }

    /** Refuses a capsule that would not fit even if every other copy were evicted. It reserves and evicts nothing. */
    public synchronized void requirePossible(Bytes32 capsuleId, long bytes) throws NoRoomException {
        long wanted = growth(new StoredContent(capsuleId, bytes, 0));
        if (wanted - usedBytes - expectedBytes() > leftBytes()) {
            refuseBeyondRoom(wanted);
        }
    }

    public synchronized void endReservation(String transferId) {
        reservations.remove(transferId);
    }

    /** Frees the room that the fetches of a closed core have reserved, and asks that core for no more evictions. */
    public synchronized void forgetCore() {
        reservations.clear();
        evictor = (_, _, _) -> Eviction.IMPOSSIBLE;
    }

    /** Before a file is written up to this length. A reservation does not hold against other programs that fill the disk. */
    void extend(StoredContent file) throws NoRoomException {
        synchronized (this) {
            boolean reserved =
                    reservations.values().stream().anyMatch(it -> it.capsuleId().equals(file.capsuleId()));
            if (reserved && growth(file) <= freeBytes().orElse(Long.MAX_VALUE) - reserveBytes) {
                grown(file);
                return;
            }
        }
        if (!claim(() -> growth(file), Optional.of(file.capsuleId()), () -> grown(file))) {
            throw inUse();
        }
    }

    synchronized void grown(StoredContent file) {
        long more = growth(file);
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
        writingBytes -= bytes;
        usedBytes += bytes;
    }

    synchronized void dropDraft(long bytes) {
        usedBytes -= bytes;
    }

    public OptionalLong freeBytes() {
        return disk.get();
    }

    public long reserveBytes() {
        return reserveBytes;
    }

    /** Whether even the smallest capsule is refused. */
    public boolean isFull() {
        OptionalLong now = freeBytes();
        return now.isPresent() && now.getAsLong() <= reserveBytes;
    }

    /** @throws NoRoomException when so much does not fit */
    public void require(long bytes) throws NoRoomException {
        promise(bytes);
        release(bytes);
    }

    /**
     * Evicts until the bytes fit, and has them taken under the monitor; false where copies that are in use are in the way.
     *
     * @param own the capsule that needs the room, whose eviction would gain nothing
     */
    private boolean claim(LongSupplier bytes, Optional<Bytes32> own, Runnable take) throws NoRoomException {
        synchronized (evicting) {
            Eviction outcome = Eviction.DONE;
            for (int evictions = 0; outcome != Eviction.LATER; evictions++) {
                long missing;
                List<StoredContent> others;
                synchronized (this) {
                    long wanted = bytes.getAsLong();
                    missing = wanted == 0 ? 0 : wanted - leftBytes();
                    if (missing <= 0 || outcome == Eviction.IMPOSSIBLE || evictions == MAX_EVICTIONS) {
                        if (own.isEmpty() && missing > 0 && missing <= promisedBytes - writingBytes) {
                            throw new NoRoomException(
                                    "Other uploads have reserved the remaining room. Try again in a moment.", true);
                        }
                        refuseBeyondRoom(wanted);
                        take.run();
                        return true;
                    }
                    others = atFullLengthWithout(own);
                }
                outcome = evictor.evict(missing, own, others);
            }
            return false;
        }
    }

    private List<StoredContent> atFullLengthWithout(Optional<Bytes32> own) {
        Map<Bytes32, StoredContent> all = new HashMap<>(files);
        reservations.values().forEach(whole -> all.put(whole.capsuleId(), whole));
        own.ifPresent(all::remove);
        return List.copyOf(all.values());
    }

    private static NoRoomException inUse() {
        return new NoRoomException(
                "There is no room while other capsules are fetched, read, served or run. Try again later, or raise mesh.state.storage.quota-bytes.");
    }

    private synchronized void refuseBeyondRoom(long bytes) throws NoRoomException {
        if (bytes > Math.max(0, leftOfQuota())) {
            throw new NoRoomException(
                    "This takes a further " + DiskRoom.text(bytes) + ", more than the quota of "
                            + DiskRoom.text(quotaBytes)
                            + " leaves. Raise mesh.state.storage.quota-bytes, or remove capsules; mesh capsule list shows who keeps each.");
        }
        OptionalLong free = freeBytes();
        if (bytes == 0 || free.isEmpty()) {
            return;
        }
        long expected = expectedBytes();
        long missing = bytes - (free.getAsLong() - reserveBytes - expected);
        if (missing > 0) {
            String others = expected == 0 ? "" : ", for capsules being transferred: " + DiskRoom.text(expected);
            throw new NoRoomException(
                    "The disk is too full: this takes " + DiskRoom.text(bytes) + ", and " + DiskRoom.text(missing)
                            + " must be freed to keep the node's reserve (free: "
                            + DiskRoom.text(free.getAsLong()) + "; kept free: " + DiskRoom.text(reserveBytes)
                            + others
                            + "). Free some space or remove capsules, and try again. mesh.state.storage.free-floor-bytes sets how much is kept free.");
        }
    }

    /** Keeps room from others until {@link #release}. */
    void promise(long bytes) throws NoRoomException {
        promise(bytes, () -> promisedBytes += bytes);
    }

    /** Keeps room for bytes that are written at once and then {@link #drafted}. The part {@code kept} of them is promised already. */
    void promiseForWriting(long bytes, long kept) throws NoRoomException {
        promise(bytes - kept, () -> {
            promisedBytes += bytes - kept;
            writingBytes += bytes - kept;
        });
        synchronized (this) {
            writingBytes += kept;
        }
    }

    private void promise(long bytes, Runnable take) throws NoRoomException {
        long deadline = System.nanoTime() + IN_USE_TIMEOUT.toNanos();
        while (bytes > 0 && !claim(() -> bytes, Optional.empty(), take)) {
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                throw inUse();
            }
            LockSupport.parkNanos(IN_USE_RETRY.toNanos());
        }
    }

    synchronized void release(long bytes) {
        promisedBytes -= bytes;
    }
}
