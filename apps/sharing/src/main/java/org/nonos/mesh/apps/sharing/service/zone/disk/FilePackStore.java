package org.nonos.mesh.apps.sharing.service.zone.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.protocol.wire.Bytes32;

/** One file for each pack, named {@code ZONE-PACK-CHUNKS}. It gets that name only when it is complete and synced. */
public final class FilePackStore implements PackStore {
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{64})-([0-9a-f]{64})-([1-9]\\d{0,4})");

    /** An upload is synced every 64 MiB, so that the last sync does not outlast the sender's timeout. */
    private static final int SYNC_CHUNKS = 1_024;

    /** Free space is checked once in 1 MiB, which is far less than the reserve. */
    private static final int ROOM_CHECK_CHUNKS = 16;

    private final ZoneFolder folder;
    private final PackQuota quota;
    private final Runnable damageSeen;
    private final Map<Bytes32, Map<Bytes32, PackFile>> byZone = new HashMap<>();
    private final AtomicLong storedChunks = new AtomicLong();
    private final AtomicLong drafts = new AtomicLong();

    FilePackStore(Path path, PackQuota quota, Runnable damageSeen) {
        this.quota = quota;
        this.folder = new ZoneFolder(path);
        this.damageSeen = damageSeen;
        folder.recover(NAME)
                .forEach(name -> file(
                                ZoneFolder.hash(name.group(1)),
                                ZoneFolder.hash(name.group(2)),
                                Integer.parseInt(name.group(3)))
                        .markComplete());
    }

    private synchronized PackFile file(Bytes32 zone, Bytes32 pack, int chunks) {
        return byZone.computeIfAbsent(zone, _ -> new HashMap<>())
                .computeIfAbsent(pack, _ -> new PackFile(zone.hex() + "-" + pack.hex() + "-" + chunks, chunks));
    }

    private synchronized Optional<PackFile> find(Bytes32 zone, Bytes32 pack) {
        return Optional.ofNullable(byZone.getOrDefault(zone, Map.of()).get(pack));
    }

    @Override
    public boolean has(Bytes32 zone, Bytes32 pack) {
        return find(zone, pack).filter(it -> it.storedChunks() == it.chunks).isPresent();
    }

    @Override
    public int storedChunks(Bytes32 zone, Bytes32 pack) {
        return find(zone, pack).map(PackFile::storedChunks).orElse(0);
    }

    @Override
    public Optional<PackChunk> read(Bytes32 zone, ChunkId id) {
        return find(zone, id.pack()).filter(it -> id.index() < it.chunks).flatMap(it -> it.read(id.index()));
    }

    @Override
    public void append(Bytes32 zone, ChunkId id, PackChunk chunk, int packChunks) {
        file(zone, id.pack(), packChunks).append(id.index(), chunk);
    }

    @Override
    public Draft newDraft(Bytes32 zone) {
        return new FileDraft(zone);
    }

    @Override
    public void retain(Bytes32 zone, Collection<Bytes32> packs) {
        takeOthers(zone, packs).forEach(PackFile::delete);
    }

    private synchronized List<PackFile> takeOthers(Bytes32 zone, Collection<Bytes32> packs) {
        Map<Bytes32, PackFile> files = byZone.getOrDefault(zone, Map.of());
        List<PackFile> others = List.copyOf(files.keySet()).stream()
                .filter(pack -> !packs.contains(pack))
                .map(files::remove)
                .toList();
        byZone.remove(zone, Map.of());
        return others;
    }

    @Override
    public synchronized Set<Bytes32> zones() {
        return Set.copyOf(byZone.keySet());
    }

    @Override
    public long usedBytes() {
        return storedChunks.get() * PackChunk.BYTES;
    }

    @Override
    public long freeBytes() {
        return Math.min(folder.freeBytes(), quota.freeBytes());
    }

    private void requireRoom(int index) {
        quota.requireRoomForChunk();
        if (index % ROOM_CHECK_CHUNKS == 0 && folder.freeBytes() == 0) {
            throw folder.failure(StoreTrouble.FULL);
        }
    }

    private final class PackFile {
        private final String name;
        private final int chunks;

        /** All of them once it is durable. Damage sets it back to 0, and a new copy is written beside the old one. */
        private volatile int stored;

        /** A chunk of the complete file that could not be read, or -1. The pack counts as missing only while that lasts. */
        private volatile int unreadable = -1;

        private boolean deleted;

        PackFile(String name, int chunks) {
            this.name = name;
            this.chunks = chunks;
        }

        Optional<PackChunk> read(int index) {
            boolean complete = stored == chunks;
            try {
                Optional<PackChunk> chunk = ChunkSlots.read(folder.resolve(name), index);
                if (chunk.isEmpty() && (complete || unreadable >= 0)) {
                    markDamaged();
                }
                return chunk;
            } catch (IOException e) {
                if (complete) {
                    unreadable = index;
                }
                return Optional.empty();
            }
        }

        int storedChunks() {
            if (unreadable >= 0) {
                readAgain();
            }
            return stored;
        }

        private synchronized void readAgain() {
            if (deleted || unreadable < 0) {
                return;
            }
            if (read(unreadable).isPresent()) {
                markComplete();
            } else {
                markMissing();
            }
        }

        synchronized void append(int index, PackChunk chunk) {
            if (deleted || index != stored) {
                return;
            }
            requireRoom(index);
            try (FileChannel file = folder.openToWrite(name + ZoneFolder.PART)) {
                ChunkSlots.write(file, index, chunk);
                if (index + 1 == chunks) {
                    commit(file, name + ZoneFolder.PART);
                } else if ((index + 1) % SYNC_CHUNKS == 0) {
                    DurableFiles.syncContent(file);
                }
                setStored(index + 1);
            } catch (IOException e) {
                throw folder.failure(e);
            }
        }

        void commit(FileChannel file, String written) throws IOException {
            DurableFiles.sync(file);
            DurableFiles.commit(folder.resolve(written), folder.resolve(name));
            markComplete();
        }

        void markComplete() {
            unreadable = -1;
            setStored(chunks);
        }

        private synchronized void markDamaged() {
            unreadable = -1;
            markMissing();
        }

        private synchronized void markMissing() {
            if (stored == chunks) {
                setStored(0);
                damageSeen.run();
            }
        }

        synchronized void delete() {
            deleted = true;
            setStored(0);
            folder.delete(name);
            folder.delete(name + ZoneFolder.PART);
        }

        private synchronized void setStored(int count) {
            storedChunks.addAndGet(count - stored);
            quota.addChunks(count - stored);
            stored = count;
        }
    }

    private final class FileDraft implements Draft {
        private final Bytes32 zone;
        private final String name = drafts.incrementAndGet() + ZoneFolder.PART;
        private final ByteBuffer slot = ByteBuffer.allocate(ChunkSlots.BYTES);
        private @Nullable FileChannel open;
        private int chunks;

        FileDraft(Bytes32 zone) {
            this.zone = zone;
        }

        @Override
        public void append(byte[] content) {
            requireRoom(chunks);
            try {
                quota.addChunks(1);
                ChunkSlots.writeContent(channel(), chunks++, content, slot);
            } catch (IOException e) {
                throw folder.failure(e);
            }
        }

        private FileChannel channel() throws IOException {
            if (open == null) {
                open = folder.openToWrite(name);
            }
            return open;
        }

        @Override
        public Optional<byte[]> read(int index) {
            try {
                return ChunkSlots.read(folder.resolve(name), index)
                        .map(it -> Arrays.copyOfRange(it.bytes(), PackChunk.PROOF_BYTES, PackChunk.BYTES));
            } catch (IOException e) {
                return Optional.empty();
            }
        }

        @Override
        public void flush() {
            try (FileChannel file = FileChannel.open(folder.resolve(name), StandardOpenOption.WRITE)) {
                DurableFiles.syncContent(file);
            } catch (IOException e) {
                // The draft has ended, or the commit meets the same error on its own descriptor.
            }
        }

        @Override
        public void commit(Bytes32 pack, IntFunction<byte[]> proofs) {
            try (FileChannel file = channel()) {
                for (int index = 0; index < chunks; index++) {
                    ChunkSlots.writeProof(file, index, proofs.apply(index));
                }
                file(zone, pack, chunks).commit(file, name);
                releaseQuota();
            } catch (IOException e) {
                throw folder.failure(e);
            }
        }

        @Override
        public void close() {
            releaseQuota();
            try (var _ = open) {
                folder.delete(name);
            } catch (IOException e) {
                throw folder.failure(e);
            }
        }

        private void releaseQuota() {
            quota.addChunks(-chunks);
            chunks = 0;
        }
    }
}
