package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.platform.file.PrivateFiles;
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
                    "warning: the next share will read all files again; cannot write " + FileTrouble.sentence(e));
        }
    }

    private static int crc(byte[] bytes, int length) {
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
