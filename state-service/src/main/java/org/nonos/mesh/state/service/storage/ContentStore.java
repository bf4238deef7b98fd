package org.nonos.mesh.state.service.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StoredContent;

/**
 * The content of capsules, one file each: {@code content/ab/abcd…}, named by capsule id, every byte at its place in the
 * capsule. What is written becomes durable with {@link #sync}, many writes at once; which parts of a file are good is
 * for the records to say, and for the hashes, against which everything is checked when it is read. Threads may share
 * one store. Content is refused before it takes the last room, which the node's databases need: see {@link ContentRoom}.
 */
public final class ContentStore {

    private static final String UNFINISHED = ".part";

    private final Path root;
    private final ContentRoom room;
    private final FolderEntries entries;
    private final ChunkChecksums checksums = new ChunkChecksums();

    private ContentStore(Path root, ContentRoom room) {
        this.root = root;
        this.room = room;
        this.entries = new FolderEntries(root);
    }

    /** Opens or creates the folder, and removes drafts that a crash left. */
    public static ContentStore open(Path root) throws IOException {
        Files.createDirectories(root);
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(root, "*" + UNFINISHED)) {
            for (Path draft : drafts) {
                Files.deleteIfExists(draft);
            }
        }
        ContentStore store = new ContentStore(root, ContentRoom.of(root));
        try (Stream<Path> all = Files.walk(root, 2)) {
            for (Path file : all.toList()) {
                if (Bytes32.parseHex(String.valueOf(file.getFileName())) instanceof Decoded.Ok<Bytes32>(Bytes32 id)) {
                    store.room.grown(new StoredContent(
                            id,
                            Files.size(file),
                            Files.getLastModifiedTime(file).toMillis()));
                }
            }
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        return store;
    }

    public void delete(Bytes32 capsuleId) throws IOException {
        Path file = fileOf(capsuleId);
        Files.deleteIfExists(file.resolveSibling(capsuleId.hex() + ContentRecovery.MANIFEST));
        Files.deleteIfExists(file.resolveSibling(capsuleId.hex() + ContentRecovery.PROOF));
        Files.deleteIfExists(file);
        room.deleted(capsuleId);
    }

    public ChunkChecksums checksums() {
        return checksums;
    }

    public ContentRoom room() {
        return room;
    }

    /**
     * Writes some chunks one behind the other.
     *
     * @throws NoRoomException when there is no room for them
     */
    public void write(Bytes32 capsuleId, long offset, List<byte[]> chunks) throws IOException {
        long bytes = bytesOf(chunks);
        room.extend(new StoredContent(capsuleId, offset + bytes, System.currentTimeMillis()));
        write(makeFolder(capsuleId), offset, chunks);
    }

    /** Everything that was written of the capsule before this call is durable when it returns. */
    public void sync(Bytes32 capsuleId) throws IOException {
        DurableFiles.sync(fileOf(capsuleId));
        entries.makeDurable(fileOf(capsuleId));
    }

    /** The bytes there, unchecked; empty when the file does not reach so far. */
    public Optional<byte[]> read(Bytes32 capsuleId, long offset, int length) throws IOException {
        try (FileChannel channel = FileChannel.open(fileOf(capsuleId), StandardOpenOption.READ)) {
            ByteBuffer buffer = ByteBuffer.allocate(length);
            int read = 0;
            while (buffer.hasRemaining() && read >= 0) {
                read = channel.read(buffer, offset + buffer.position());
            }
            return buffer.hasRemaining() ? Optional.empty() : Optional.of(buffer.array());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** A file for content whose capsule id is not known yet, nor its length. */
    public Draft draft() throws IOException {
        return draft(0);
    }

    /**
     * As {@link #draft()}, for a length that is known: its room is kept from others until the draft is closed.
     *
     * @throws NoRoomException at once when there is no room for it
     */
    public Draft draft(long length) throws IOException {
        room.promise(length);
        boolean made = false;
        try {
            Draft draft = new Draft(Files.createTempFile(root, "publish-", UNFINISHED), length);
            made = true;
            return draft;
        } finally {
            if (!made) {
                room.release(length);
            }
        }
    }

    public long freeBytes() {
        return room.freeBytes().orElse(0);
    }

    private static long bytesOf(List<byte[]> chunks) {
        return chunks.stream().mapToLong(chunk -> chunk.length).sum();
    }

    public Path fileOf(Bytes32 capsuleId) {
        return root.resolve(capsuleId.hex().substring(0, 2)).resolve(capsuleId.hex());
    }

    private Path makeFolder(Bytes32 capsuleId) throws IOException {
        Path file = fileOf(capsuleId);
        Path folder = Objects.requireNonNull(file.getParent());
        // Making one that is there costs two exceptions.
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        return file;
    }

    private static void write(Path file, long offset, List<byte[]> chunks) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            long at = offset;
            for (byte[] chunk : chunks) {
                ByteBuffer buffer = ByteBuffer.wrap(chunk);
                while (buffer.hasRemaining()) {
                    at += channel.write(buffer, at);
                }
            }
        }
    }

    /** Content that is being published. */
    public final class Draft implements AutoCloseable {

        private final Path file;
        private final AtomicLong promised;
        private final AtomicLong written = new AtomicLong();

        private Draft(Path file, long length) {
            this.file = file;
            this.promised = new AtomicLong(length);
        }

        /** @throws NoRoomException when there is no room for them */
        public void write(long offset, List<byte[]> chunks) throws IOException {
            long bytes = bytesOf(chunks);
            long kept = Math.min(bytes, promised.getAndUpdate(left -> Math.max(0, left - bytes)));
            // Until they are written the disk does not show that their room is taken.
            try {
                room.promiseForWriting(bytes, kept);
            } catch (NoRoomException e) {
                room.release(kept);
                throw e;
            }
            try {
                ContentStore.write(file, offset, chunks);
            } finally {
                written.addAndGet(bytes);
                room.drafted(bytes);
            }
        }

        /** Notes the hashes of chunks that were written, so that serving them needs no second hash. */
        public void hashed(List<byte[]> chunks, List<Bytes32> hashes) {
            checksums.remember(chunks, hashes);
        }

        public void sync() throws IOException {
            DurableFiles.sync(file);
        }

        /** What was synced becomes the content of this capsule, durably. */
        public void become(Bytes32 capsuleId) throws IOException {
            Path place = makeFolder(capsuleId);
            DurableFiles.rename(file, place);
            room.dropDraft(written.getAndSet(0));
            room.grown(new StoredContent(capsuleId, Files.size(place), System.currentTimeMillis()));
            entries.makeMoveDurable(place);
        }

        /** Gives up the room for the bytes that are not written yet. Later writes claim their own room. */
        public void dropReservation() {
            room.release(promised.getAndSet(0));
        }

        /** Removes what has not become a capsule. */
        @Override
        public void close() throws IOException {
            dropReservation();
            room.dropDraft(written.getAndSet(0));
            Files.deleteIfExists(file);
        }
    }
}
