package org.nonos.mesh.ctl.publish;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Knows where the unchanged files of a folder lie in the capsule that was last uploaded for a label, so that they are neither read nor sent.
 * It is stored as a {@link ShareCache}, in whose entries a file's position and checksum replace the end of the hash.
 */
public final class ReleaseCache {

    private static final int HASH_BYTES = Bytes32.LENGTH - Long.BYTES - Integer.BYTES;

    /** @param offset is where the file's content begins in the capsule */
    record Place(long offset, long crc) {}

    private final Optional<Path> file;
    private final Optional<Bytes32> base;
    private final Map<ByteBuffer, Place> known = new HashMap<>();
    private final Map<String, ByteBuffer> hashes = new HashMap<>();
    private final List<Bytes32> packed = new ArrayList<>();
    private final Instant now = Instant.now();

    private ReleaseCache(Optional<Path> file, ShareCache stored) {
        this.file = file;
        this.base = stored.base();
        for (Bytes32 entry : stored.entries()) {
            ByteBuffer bytes = ByteBuffer.wrap(entry.toArray());
            known.put(
                    bytes.slice(0, HASH_BYTES),
                    new Place(
                            bytes.getLong(HASH_BYTES), Integer.toUnsignedLong(bytes.getInt(HASH_BYTES + Long.BYTES))));
        }
    }

    /** Returns a cache that knows and stores nothing. */
    public static ReleaseCache none() {
        return new ReleaseCache(Optional.empty(), ShareCache.EMPTY);
    }

    /** @param rescan makes the cache ignore what the file holds */
    public static ReleaseCache open(Path file, boolean rescan) {
        return new ReleaseCache(Optional.of(file), rescan ? ShareCache.EMPTY : ShareCache.load(file));
    }

    Optional<Bytes32> base() {
        return base;
    }

    /** Compares the selected files with the cache. The rules count, because they decide whether a private key may be published.
     *
     * @param isCopied tells which files are read from a copy, whose length is not known yet
     */
    void compare(Map<String, FileVersion> files, Predicate<FileVersion> isCopied, PackingRules rules) {
        MessageDigest digest = Hashes.newSha256();
        int options = rules.includeSecrets() ? 1 : 0;
        String includes = String.join("\n", rules.includes()) + "\0";
        if (file.isPresent()) {
            files.forEach((name, version) -> {
                if (!version.isAmbiguousAt(now) && !isCopied.test(version)) {
                    Bytes32 hash = ShareCache.hash(digest, includes + name, version, options);
                    hashes.put(
                            name, ByteBuffer.wrap(hash.toArray(), 0, HASH_BYTES).slice());
                }
            });
        }
    }

    /** Returns the place of a file that has not changed. */
    Optional<Place> placeOf(String name) {
        return Optional.ofNullable(hashes.get(name)).map(known::get);
    }

    /** Notes where a file lies in the capsule that is being packed. */
    void packed(String name, Place place) {
        ByteBuffer hash = hashes.get(name);
        if (hash != null) {
            packed.add(Bytes32.of(ByteBuffer.allocate(Bytes32.LENGTH)
                    .put(hash.duplicate())
                    .putLong(place.offset())
                    .putInt((int) place.crc())
                    .array()));
        }
    }

    /** Remembers the packed files as those of this capsule. */
    public void save(Bytes32 capsuleId) {
        if (!packed.isEmpty()) {
            file.ifPresent(new ShareCache(Optional.of(capsuleId), packed)::save);
        }
    }
}
