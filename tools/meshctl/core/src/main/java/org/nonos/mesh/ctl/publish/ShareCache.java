package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * What the last share of a zone consisted of: its content id, and a hash of the name and attributes of each entry, in path order.
 * The node checks the content id, so a cache that is old or lost only costs time.
 *
 * @param base empty if nothing is known
 */
record ShareCache(Optional<Bytes32> base, List<Bytes32> entries) {

    static final ShareCache EMPTY = new ShareCache(Optional.empty(), List.of());

    private static final int MAX_BYTES = 64 << 20;

    /** Raise this number when an unchanged file is to be sent with other bytes, so that every file is read again. No name has this byte. */
    private static final byte RULES = (byte) 0xf8;

    static ShareCache load(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            int end = bytes.length - Integer.BYTES;
            if (end < Bytes32.LENGTH
                    || end % Bytes32.LENGTH != 0
                    || ByteBuffer.wrap(bytes).getInt(end) != crc(bytes, end)) {
                return EMPTY;
            }
            List<Bytes32> hashes = new ArrayList<>();
            for (int at = 0; at < end; at += Bytes32.LENGTH) {
                hashes.add(Bytes32.of(Arrays.copyOfRange(bytes, at, at + Bytes32.LENGTH)));
            }
            return new ShareCache(Optional.of(hashes.removeFirst()), hashes);
        } catch (IOException e) {
            return EMPTY;
        }
    }

    /** Neither atomic nor synced: the checksum tells a torn file. */
    void save(Path file) {
        ByteBuffer bytes = ByteBuffer.allocate((entries.size() + 1) * Bytes32.LENGTH + Integer.BYTES)
                .put(base.orElseThrow().toArray());
        entries.forEach(entry -> bytes.put(entry.toArray()));
        bytes.putInt(crc(bytes.array(), bytes.position()));
        try {
            PrivateFiles.createFolders(Objects.requireNonNull(file.getParent()));
            Files.write(file, bytes.array());
        } catch (IOException e) {
            System.err.println(
                    "warning: the next run will read all files again; cannot write " + FileTrouble.sentence(e));
        }
    }

    /** Hashes a file's name with the attributes that any write to the file changes. */
    static Bytes32 hash(MessageDigest digest, String name, FileVersion file, int options) {
        return hash(
                digest,
                name,
                new ByteWriter()
                        .u32(file.mode())
                        .u8(options)
                        .i64(file.bytes())
                        .i64(nanos(file.changed()))
                        .i64(nanos(file.modified()))
                        .bytes(String.valueOf(file.fileKey()).getBytes(UTF_8)));
    }

    static Bytes32 hash(MessageDigest digest, String name, ByteWriter attributes) {
        digest.update(name.getBytes(UTF_8));
        digest.update(RULES);
        return Bytes32.of(digest.digest(attributes.toArray()));
    }

    private static long nanos(Instant time) {
        return FileTime.from(time).to(TimeUnit.NANOSECONDS);
    }

    private static int crc(byte[] bytes, int length) {
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
