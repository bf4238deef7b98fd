package org.nonos.mesh.install;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.install.unpack.Unpacking;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Holds the SHA-256 of each file in a capsule's archive. The node computes the digests, so a folder's writer need not read the unchanged files. */
public final class FileDigests {

    private static final int RECORD_BYTES = Long.BYTES + Bytes32.LENGTH;

    /** The digests of this many files fill a message of 14 MB. A larger archive gets none, and is compared byte by byte. */
    private static final int MAX_FILES = 1 << 18;

    private final Map<Long, Bytes32> byPosition = new HashMap<>();

    FileDigests(byte[] encoded) {
        for (ByteBuffer in = ByteBuffer.wrap(encoded); in.remaining() >= RECORD_BYTES; ) {
            long position = in.getLong();
            byte[] digest = new byte[Bytes32.LENGTH];
            in.get(digest);
            byPosition.put(position, Bytes32.of(digest));
        }
    }

    /** Returns the position and the digest of each file. A damaged archive gives no bytes, and unpacking it then names the damage. */
    public static byte[] encode(ArchiveBytes archive) {
        List<ZipMember> files = ZipIndex.read(archive, Unpacking.randomSalt(), ZipLimits.unpacking(archive.length()))
                .asOptional()
                .filter(it -> it.size() <= MAX_FILES)
                .stream()
                .flatMap(ZipIndex::members)
                .filter(it -> !it.isFolder())
                .sorted(Comparator.comparingLong(ZipMember::headerAt))
                .toList();
        ByteBuffer out = ByteBuffer.allocate(files.size() * RECORD_BYTES);
        MessageDigest digest = Hashes.newSha256();
        byte[] block = new byte[64 * 1024];
        for (ZipMember file : files) {
            try (InputStream in = file.openChecked(archive)) {
                for (int got = in.read(block); got >= 0; got = in.read(block)) {
                    digest.update(block, 0, got);
                }
            } catch (IOException _) {
                return new byte[0];
            }
            out.putLong(file.headerAt()).put(digest.digest());
        }
        return out.array();
    }

    Optional<Bytes32> of(ZipMember file) {
        return Optional.ofNullable(byPosition.get(file.headerAt()));
    }
}
